import { errorCodes } from "@chronik/kafka-protocol";
import type { TransactionOptions } from "../../config/broker-options.ts";
import { OFFSETS_TOPIC } from "../../metadata/internal-topics.ts";
import type { AddPartitionsRequest, OutcomeQuery, OutcomeResponse } from "../delivery/ports.ts";
import { CoordinatorRuntime } from "../runtime/coordinator-runtime.ts";
import { partitionOfKey } from "../runtime/partition-of-key.ts";
import type { CoordinatorDirectory, LedPartition } from "../runtime/ports.ts";
import type { TransactionPorts } from "./ports.ts";
import type { StoredTransaction } from "./stored-transaction.ts";
import { type ListedTransaction, selectTransactions, type TransactionFilters } from "./transaction-filters.ts";
import { transactionKind } from "./transaction-kind.ts";
import type { ProducerIdentity, TransactionMetadata } from "./transaction-metadata.ts";
import { failed, type ProducerAnswer, type TransactionShard } from "./transaction-shard.ts";
import type { TransactionState } from "./transaction-state.ts";
import type { TransactionResult } from "./transitions.ts";

export interface InitProducerIdRequest {
  readonly transactionalId: string;
  readonly timeoutMs: number;
  /** What the producer has, where it wants to go on with it after an error (KIP-360). */
  readonly expected: ProducerIdentity | null;
}

export interface EndTransactionRequest extends ProducerIdentity {
  readonly transactionalId: string;
  readonly result: TransactionResult;
  readonly transactionVersion: number;
}

/**
 * The transactions that this node coordinates: those whose partition of `__transaction_state` it leads, and no others.
 *
 * The owner tells it of leadership ({@link becameLeader}, {@link resigned}), in the order of the metadata log. While a partition is being loaded its ids are
 * answered COORDINATOR_LOAD_IN_PROGRESS; all others, NOT_COORDINATOR.
 *
 * Every request gets its answer exactly once, before the call returns or later; none throws for what a client sends.
 */
export class TransactionCoordinator {
  readonly #runtime: CoordinatorRuntime<StoredTransaction, TransactionState, TransactionShard>;
  readonly #ports: TransactionPorts;
  readonly #options: TransactionOptions;
  readonly #partitionCount: (topic: string) => number | undefined;
  readonly #groups: Pick<CoordinatorDirectory, "partitionCount" | "ensureInternalTopic">;

  constructor(options: {
    ports: TransactionPorts;
    directory: Pick<CoordinatorDirectory, "partitionCount">;
    /** Of the groups' coordinators. */
    groups: Pick<CoordinatorDirectory, "partitionCount" | "ensureInternalTopic">;
    /** Of any topic; undefined where there is none of that name. */
    partitionCount: (topic: string) => number | undefined;
    options: TransactionOptions;
  }) {
    const { ports, directory } = options;
    this.#ports = ports;
    this.#options = options.options;
    this.#partitionCount = options.partitionCount;
    this.#groups = options.groups;
    this.#runtime = new CoordinatorRuntime({ kind: transactionKind(ports, options.options), ports, directory });
  }

  /** This node leads the partition from now on, in this epoch. */
  becameLeader(partition: number, leaderEpoch: number): void {
    this.#runtime.becameLeader(partition, leaderEpoch);
  }

  /** This node does not lead the partition any more. */
  resigned(partition: number): void {
    this.#runtime.resigned(partition);
  }

  /** The node stops. */
  close(): void {
    this.#runtime.close();
  }

  initProducerId(request: InitProducerIdRequest, respond: (answer: ProducerAnswer) => void): void {
    const { transactionalId, timeoutMs, expected } = request;
    if (transactionalId === "") return respond(failed(errorCodes.INVALID_REQUEST));
    if (timeoutMs <= 0 || timeoutMs > this.#options.timeoutMsMax) {
      return respond(failed(errorCodes.INVALID_TRANSACTION_TIMEOUT));
    }
    const shard = this.#runtime.shardOf(transactionalId);
    if (typeof shard === "number") return respond(failed(shard));
    const transactionVersion = this.#ports.transactionVersion();
    shard.initProducerId(transactionalId, { timeoutMs, expected, transactionVersion }, respond);
  }

  /** One error for each partition, in their order. Either all of them are added, or none. */
  addPartitions(request: AddPartitionsRequest, respond: (errors: readonly number[]) => void): void {
    const { transactionalId, partitions } = request;
    const all = (error: number) => partitions.map(() => error);
    if (transactionalId === "") return respond(all(errorCodes.INVALID_REQUEST));
    const exists = partitions.map(({ topic, partition }) => {
      return partition >= 0 && partition < (this.#partitionCount(topic) ?? 0);
    });
    if (exists.includes(false)) {
      const { OPERATION_NOT_ATTEMPTED, UNKNOWN_TOPIC_OR_PARTITION } = errorCodes;
      return respond(exists.map((one) => (one ? OPERATION_NOT_ATTEMPTED : UNKNOWN_TOPIC_OR_PARTITION)));
    }
    const shard = this.#runtime.shardOf(transactionalId);
    if (typeof shard === "number") respond(all(shard));
    else if (request.verifyOnly) shard.verifyPartitions(transactionalId, request, respond);
    else shard.addPartitions(transactionalId, request, (error) => respond(all(error)));
  }

  /** The partition of `__consumer_offsets` that holds the group's offsets. */
  addOffsets(
    request: ProducerIdentity & { readonly transactionalId: string; readonly groupId: string },
    respond: (error: number) => void,
  ): void {
    const partitionCount = this.#groups.partitionCount();
    if (partitionCount === 0) {
      // Clients look for the group's coordinator, which makes it, only after this request.
      this.#groups.ensureInternalTopic();
      return respond(errorCodes.COORDINATOR_LOAD_IN_PROGRESS);
    }
    const partition = partitionOfKey(request.groupId, partitionCount);
    const partitions = [{ topic: OFFSETS_TOPIC, partition }];
    // Who has transactions of version 2 has no need of this request.
    const whole = { ...request, partitions, verifyOnly: false, transactionVersion: 0 };
    this.addPartitions(whole, ([error]) => respond(error!));
  }

  /** Answers with what the producer goes on with, once it is sure how the transaction ends. */
  end(request: EndTransactionRequest, respond: (answer: ProducerAnswer) => void): void {
    const { transactionalId } = request;
    if (transactionalId === "") return respond(failed(errorCodes.INVALID_REQUEST));
    const shard = this.#runtime.shardOf(transactionalId);
    if (typeof shard === "number") respond(failed(shard));
    else shard.end(transactionalId, request, respond);
  }

  /** Looks up how a transaction ended, in one partition of `__transaction_state`. */
  outcomeOf({ partition, leaderEpoch }: LedPartition, query: OutcomeQuery): OutcomeResponse {
    const shard = this.#runtime.shard(partition);
    return typeof shard === "number" ? "unavailable" : shard.outcomeOf(leaderEpoch, query);
  }

  /** An error code where there is nothing to describe. */
  describe(transactionalId: string): TransactionMetadata | number {
    if (transactionalId === "") return errorCodes.INVALID_REQUEST;
    const shard = this.#runtime.shardOf(transactionalId);
    if (typeof shard === "number") return shard;
    return shard.transactions.get(transactionalId) ?? errorCodes.TRANSACTIONAL_ID_NOT_FOUND;
  }

  /** Those of this node. `errorCode` is COORDINATOR_LOAD_IN_PROGRESS while there may be more. */
  list(filters: TransactionFilters): { errorCode: number; transactions: readonly ListedTransaction[] } {
    if (this.#runtime.isLoading) return { errorCode: errorCodes.COORDINATOR_LOAD_IN_PROGRESS, transactions: [] };
    const nowMs = this.#ports.clock.nowMs();
    const transactions = [...this.#runtime.shards()].flatMap((shard) =>
      selectTransactions(shard.transactions, filters, nowMs),
    );
    return { errorCode: errorCodes.NONE, transactions };
  }
}
