/** Client operations, using the terms of Jepsen's Kafka workload where they exist. */
import type { PolledRecord } from "./polled-record.ts";
import { describeShare, type ShareValue } from "./share-operation.ts";

export type { PolledRecord };

/** As in the Produce protocol: −1 is all. */
export type Acks = 0 | 1 | -1;

/** One record handed to a producer. */
export interface SendValue {
  readonly f: "send";
  readonly topic: string;
  readonly partition: number;
  readonly key: string | null;
  /** Unique in the run. */
  readonly value: string;
  readonly acks: Acks;
  /** Whether the topic has `leader.only.acks.enable`. Default false. */
  readonly allowsLeaderOnlyAcks?: boolean;
  readonly idempotent: boolean;
  /**
   * The producer's limit of in-flight batches per partition. Without idempotence, a limit above 1 allows reordering.
   */
  readonly inFlightMax: number;
  /** The acknowledged offset, set on success. Null if the broker does not report one (acks=0). */
  offset?: number | null;
  /** Number of send attempts. */
  attempts?: number;
  /** Name of the enclosing transaction. */
  readonly transaction?: string;
}

/** Returns whether the send is acknowledged only after its commit. */
export function awaitsCommit({ acks, allowsLeaderOnlyAcks = false }: SendValue): boolean {
  return acks === -1 || (acks === 1 && !allowsLeaderOnlyAcks);
}

/**
 * One transaction. It is `ok` if committed and `fail` if it can never commit. With an unknown outcome, it must still be
 * atomic.
 */
export interface TransactionValue {
  readonly f: "transaction";
  readonly transactionalId: string;
  /** Unique in the run. */
  readonly name: string;
  readonly producerId: number;
  readonly producerEpoch: number;
  /** The offset that it commits for a dedicated group, with the transaction's name as metadata. */
  offsets?: { readonly group: string; readonly topic: string; readonly partition: number; readonly offset: number };
}

/** InitProducerId with a transactional id, which fences the previous owner of the id. */
export interface InitProducerValue {
  readonly f: "init-producer";
  readonly transactionalId: string;
  /** Set on success. */
  producerId?: number;
  producerEpoch?: number;
}

/** Records of one partition that a consumer received. Empty polls are not recorded. */
export interface PollValue {
  readonly f: "poll";
  readonly topic: string;
  readonly partition: number;
  /** The consumer's position before the poll. */
  readonly position: number;
  readonly records: readonly PolledRecord[];
  /** The consumer's group, if any. */
  readonly group: string | null;
  readonly node: number;
  /** Read with `isolation.level=read_committed`. Default false. */
  readonly readCommitted?: boolean;
}

/**
 * Why a consumer's position jumped: an explicit start offset (`assigned`), the group's offset (`committed`), the reset
 * policy (`reset`), or log truncation (`truncated`).
 */
export type SeekReason = "assigned" | "committed" | "reset" | "truncated";

export interface SeekValue {
  readonly f: "seek";
  readonly topic: string;
  readonly partition: number;
  readonly offset: number;
  readonly reason: SeekReason;
  readonly group: string | null;
}

/** A group member received partitions for a generation or epoch. */
export interface AssignedValue {
  readonly f: "assigned";
  readonly group: string;
  readonly generation: number;
  readonly member: string;
  readonly topic: string;
  readonly partitions: readonly number[];
  /** With the consumer protocol and in mixed groups, members advance their epochs individually. Default: classic. */
  readonly protocol?: "consumer" | "mixed";
  /** When the member sent the request that returned the assignment. Default: when it arrived. */
  readonly requestedAtMs?: number;
}

/** OffsetCommit of one partition. */
export interface CommitValue {
  readonly f: "commit";
  readonly group: string;
  readonly generation: number;
  readonly member: string;
  readonly topic: string;
  readonly partition: number;
  readonly offset: number;
}

/** OffsetFetch of one partition. */
export interface CommittedValue {
  readonly f: "committed";
  readonly group: string;
  readonly topic: string;
  readonly partition: number;
  /** Generation of the requesting member; null for a non-member that reads while the cluster is healthy. */
  readonly generation: number | null;
  /** Set on success; −1 if the group has no committed offset. */
  offset?: number;
  /** The commit's metadata, set on success. */
  metadata?: string;
}

/** A request that changes a topic. */
export type AdminValue = { readonly topic: string; attempts?: number } & (
  | { readonly f: "create-topic" }
  | { readonly f: "delete-topic" }
  /** `partitions` is the requested partition count. */
  | { readonly f: "grow-topic"; readonly partitions: number }
  /** IncrementalAlterConfigs of one configuration. */
  | { readonly f: "alter-topic"; readonly config: string; readonly value: string }
  /** DeleteRecords of the records below `offset` in one partition. */
  | { readonly f: "delete-records"; readonly partition: number; readonly offset: number }
);

/** A protocol violation that a client detected. */
export interface ReportValue {
  readonly f: "report";
  readonly name: string;
  readonly detail: string;
}

export type OperationValue =
  | SendValue
  | TransactionValue
  | InitProducerValue
  | PollValue
  | SeekValue
  | AssignedValue
  | CommitValue
  | CommittedValue
  | AdminValue
  | ShareValue
  | ReportValue;

/**
 * `fail` means that the operation never takes effect. `info` means that it may have taken effect or may do so later.
 * `open` means that it has not completed.
 */
export type OutcomeType = "open" | "ok" | "fail" | "info";

export interface OperationFrame {
  /** The client. */
  readonly process: string;
  readonly invokedAtMs: number;
  /** Position in the order of all invocations and completions. Breaks ties between equal times. */
  readonly invoked: number;
  type: OutcomeType;
  completedAtMs: number;
  /** Like {@link invoked}; infinite while open, and for `info`, since that may take effect at any later time. */
  completed: number;
  /** The reason if the outcome is not `ok`. */
  error: string | null;
}

export type OperationOf<Value extends OperationValue> = OperationFrame & Value;
export type Operation = OperationFrame & OperationValue;
export type SendOperation = OperationOf<SendValue>;
export type TransactionOperation = OperationOf<TransactionValue>;
export type PollOperation = OperationOf<PollValue>;
export type CommitOperation = OperationOf<CommitValue>;
export type CommittedOperation = OperationOf<CommittedValue>;
export type AssignedOperation = OperationOf<AssignedValue>;

/** Formats an operation as one line. */
export function describe(operation: Operation): string {
  const { process, invokedAtMs, type, completedAtMs, error } = operation;
  const end = type === "open" ? "" : `–${completedAtMs.toFixed(1)}`;
  const why = error === null ? "" : ` (${error})`;
  return `${invokedAtMs.toFixed(1)}${end} ms ${process} ${type} ${what(operation)}${why}`;
}

function what(operation: Operation): string {
  switch (operation.f) {
    case "send": {
      const { topic, partition, value, acks, offset, transaction } = operation;
      const where = offset === undefined ? "" : ` at ${offset}`;
      const part = transaction === undefined ? "" : ` in transaction ${transaction}`;
      return `send ${value} to ${topic}-${partition} acks=${acks}${where}${part}`;
    }
    case "transaction": {
      const { name, producerId, producerEpoch, offsets } = operation;
      const commits = offsets === undefined ? "" : ` with offset ${offsets.offset} of ${offsets.group}`;
      return `transaction ${name} of producer ${producerId} epoch ${producerEpoch}${commits}`;
    }
    case "init-producer": {
      const { transactionalId, producerId, producerEpoch } = operation;
      return `init producer ${transactionalId}: producer ${producerId ?? "?"} epoch ${producerEpoch ?? "?"}`;
    }
    case "poll": {
      const { topic, partition, position, records, node } = operation;
      const first = records[0];
      const last = records.at(-1);
      const range = first === undefined || last === undefined ? "nothing" : `${first.offset}–${last.offset}`;
      return `poll ${topic}-${partition} from ${position} at node ${node}: ${range}`;
    }
    case "seek":
      return `seek ${operation.topic}-${operation.partition} to ${operation.offset}, ${operation.reason}`;
    case "assigned": {
      const { group, generation, member, topic, partitions } = operation;
      return `${group} generation ${generation}: ${member} has ${topic} ${partitions.join() || "nothing"}`;
    }
    case "commit": {
      const { group, topic, partition, offset, generation } = operation;
      return `commit ${group} ${topic}-${partition} at ${offset} in generation ${generation}`;
    }
    case "committed":
      return `committed of ${operation.group} ${operation.topic}-${operation.partition}: ${operation.offset ?? "?"}`;
    case "delete-records":
      return `delete records of ${operation.topic}-${operation.partition} before ${operation.offset}`;
    case "share-fetch":
    case "share-acknowledge":
    case "share-reset":
      return describeShare(operation);
    case "report":
      return `${operation.name}: ${operation.detail}`;
    default:
      return `${operation.f} ${operation.topic}`;
  }
}
