import type { History } from "./history.ts";
import type { Operation, PolledRecord, SendOperation } from "./operation.ts";
import type { SharePartition } from "./share-operation.ts";

/** A partition at the end of a run, after the cluster has healed. */
export interface FinalLog {
  readonly topic: string;
  readonly partition: number;
  /** The log start offset. */
  readonly startOffset: number;
  /** The high watermark. */
  readonly endOffset: number;
  /** All records below the high watermark, by offset. */
  readonly records: readonly PolledRecord[];
}

/** A record of a dead-letter topic. */
export interface DeadLetter {
  readonly topic: string;
  readonly partition: number;
  readonly offset: number;
  readonly deliveryCount: number;
  /** Empty unless the record was copied. */
  readonly value: string;
}

export interface ShareLog extends FinalLog, SharePartition {
  /** Whether the partition was added after the group had begun to consume its topic. Default false. */
  readonly isAdded?: boolean;
}

/** A share group's settings, and its state after it has drained. */
export interface ShareEvidence {
  readonly group: string;
  /** The shortest time that a lock can last, on the fastest clock. */
  readonly lockMsMin: number;
  readonly deliveryLimit: number;
  readonly readCommitted: boolean;
  readonly offsetReset: "earliest" | "latest";
  /** The partitions that exist at the end, as the group's isolation level shows them. */
  readonly logs: readonly ShareLog[];
  /** Null if the group has no dead-letter topic. */
  readonly deadLetters: { readonly copiesRecords: boolean; readonly letters: readonly DeadLetter[] } | null;
}

export interface TopicPartition {
  readonly topic: string;
  readonly partition: number;
}

/** A coordinator's deletion of a committed offset, an empty group or an idle transactional id. */
export interface Expiry {
  readonly kind: "offset" | "group" | "transactionalId";
  /** The group or the transactional id. */
  readonly name: string;
  /** Set for an offset. Each group consumes one topic. */
  readonly partition?: number;
  readonly writtenAtMs: number;
  readonly committedAtMs: number;
}

export interface ExpiryEvidence {
  readonly offsetsMs: number;
  readonly transactionalIdMs: number;
  /** Oldest first. */
  readonly all: readonly Expiry[];
}

/** An election after which new records may reuse the offsets of a partition. */
export interface Loss {
  /** The offset to which groups are rewound. */
  readonly offset: number;
  /** When the first node learned of it. */
  readonly atMs: number;
  /** The last time at which a group coordinator acted without knowing of it. */
  readonly unnoticedUntilMs: number;
}

/** What unclean elections have cost. By default, nothing was lost. */
export interface LossEvidence {
  /** Returns whether the record with this value was lost at the offset, or, without a value, whether any was. */
  readonly isDiscarded?: (where: TopicPartition & { offset: number; value?: string }) => boolean;
  /** Returns whether compaction may have removed the record at the offset because of one that was lost since. */
  readonly isOrphaned?: (where: TopicPartition, offset: number) => boolean;
  /** Returns whether the record's transaction has lost its marker, and the leader could not determine its outcome. */
  readonly isUndecided?: (record: TopicPartition & { value: string }) => boolean;
  /** Oldest first. */
  readonly lossesOf?: (where: TopicPartition) => readonly Loss[];
}

/** Everything that is known about a run. */
export interface Evidence extends LossEvidence {
  readonly history: History;
  /**
   * The final logs of the partitions that clients wrote to. For a missing partition, only the clients' observations are
   * checked.
   */
  readonly logs: readonly FinalLog[];
  /** The same partitions as a read_committed consumer sees them. If omitted, transactions are not checked. */
  readonly committedLogs?: readonly FinalLog[];
  /**
   * Returns whether a later event excuses the loss of a write that did not wait for its commit: a leader change or,
   * for acks 0, a broken connection. Default: always true.
   */
  readonly mayLoseUnreplicated?: (send: SendOperation) => boolean;
  /**
   * Returns the offset below which the leader that wrote `offset` could not recognize a retry: its producer had expired
   * there, or a replica whose log started there had led right after a restart. Default: 0.
   */
  readonly forgottenBelow?: (where: TopicPartition, offset: number) => number;
  /**
   * Returns the first time at which a leader lacked a committed record because of compaction. Replicas compact
   * independently, so the final log may still have it. Default: `Infinity`.
   */
  readonly compactedAtMs?: (where: TopicPartition, offset: number) => number;
  /** The partition count of each topic that exists at the end. Default: not checked. */
  readonly topicsAtEnd?: ReadonlyMap<string, number>;
  /** Whether compaction may remove records. Default false. */
  readonly compacted?: boolean;
  /** The configuration overrides of each topic at the end. Default: not checked. */
  readonly configsAtEnd?: ReadonlyMap<string, ReadonlyMap<string, string>>;
  /** Default: nothing may expire. */
  readonly expiry?: ExpiryEvidence | undefined;
  /** Default: the run has no share group. */
  readonly share?: ShareEvidence | undefined;
}

/** A violated guarantee. */
export interface Anomaly {
  /** Follows Jepsen's Kafka workload if that has an equivalent. Each check documents the names that it reports. */
  readonly name: string;
  readonly detail: string;
  /** The operations that demonstrate it. */
  readonly operations: readonly Operation[];
}
