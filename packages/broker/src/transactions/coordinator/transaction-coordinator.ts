import { errorCodes } from "@chronik/kafka-protocol";
import type { TransactionOptions } from "../../config/index.ts";
import type { CoordinatorDirectory, LedPartition } from "../../coordinator/index.ts";
import { CoordinatorRuntime, partitionOfKey } from "../../coordinator/index.ts";
import { OFFSETS_TOPIC } from "../../metadata/index.ts";
import type { AddPartitionsRequest } from "../../partitions/index.ts";
import type { OutcomeQuery, OutcomeResponse } from "../delivery/ports.ts";
import type { TransactionPorts } from "./ports.ts";
import type { StoredTransaction } from "./stored-transaction.ts";
import { type ListedTransaction, selectTransactions, type TransactionFilters } from "./transaction-filters.ts";
import { transactionKind } from "./transaction-kind.ts";
import type { ProducerIdentity, TransactionMetadata } from "./transaction-metadata.ts";
import { failed, type ProducerResult, type TransactionShard } from "./transaction-shard.ts";
import type { TransactionState } from "./transaction-state.ts";
import type { TransactionResult } from "./transitions.ts";

export interface InitProducerIdRequest {
  readonly transactionalId: string;
  readonly timeoutMs: number;
  /** The producer's current id and epoch, if it is recovering from an error (KIP-360). */
  readonly expected: ProducerIdentity | null;
}

export interface EndTransactionRequest extends ProducerIdentity {
  readonly transactionalId: string;
  readonly result: TransactionResult;
  readonly transactionVersion: number;
}

/**
 * Coordinates the transactions whose `__transaction_state` partition this node leads.
 *
 * The owner reports leadership changes ({@link becameLeader}, {@link resigned}) in metadata log order. Requests get
 * COORDINATOR_LOAD_IN_PROGRESS while their partition is loading, and NOT_COORDINATOR if this node does not lead it.
 *
 * Every request gets exactly one response, possibly before the call returns. Client input never causes a throw.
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
    /** The directory of group coordinators. */
    groups: Pick<CoordinatorDirectory, "partitionCount" | "ensureInternalTopic">;
    /** Returns a topic's partition count, or undefined for an unknown topic. */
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

  /** Starts loading a partition that this node now leads. */
  becameLeader(partition: number, leaderEpoch: number): void {
    this.#runtime.becameLeader(partition, leaderEpoch);
  }

  /** Unloads a partition that this node no longer leads. */
  resigned(partition: number): void {
    this.#runtime.resigned(partition);
  }

  close(): void {
    this.#runtime.close();
  }

  initProducerId(request: InitProducerIdRequest, respond: (response: ProducerResult) => void): void {
    const { transactionalId, timeoutMs, expected } = request;
    if (transactionalId === "") return respond(failed(errorCodes.INVALID_REQUEST));
    if (timeoutMs <= 0 || timeoutMs > this.#options.timeoutMsMax) {
      return respond(failed(errorCodes.INVALID_TRANSACTION_TIMEOUT));
    }
    const shard = this.#runtime.shardOf(transactionalId);
    if (typeof shard === "number") return respond(failed(shard));
    shard.initProducerId(transactionalId, { timeoutMs, expected }, respond);
  }

  /** Adds all partitions or none. Responds with one error code per partition, in order. */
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

  /** Adds the group's partition of `__consumer_offsets` to the transaction. */
  addOffsets(
    request: ProducerIdentity & { readonly transactionalId: string; readonly groupId: string },
    respond: (error: number) => void,
  ): void {
    const partitionCount = this.#groups.partitionCount();
    if (partitionCount === 0) {
      // FindCoordinator would create the topic, but clients send it only after this request.
      this.#groups.ensureInternalTopic();
      return respond(errorCodes.COORDINATOR_LOAD_IN_PROGRESS);
    }
    const partition = partitionOfKey(request.groupId, partitionCount);
    const partitions = [{ topic: OFFSETS_TOPIC, partition }];
    // Clients that use transaction version 2 do not send this request.
    const whole = { ...request, partitions, verifyOnly: false, transactionVersion: 0 };
    this.addPartitions(whole, ([error]) => respond(error!));
  }

  /** Responds with the producer's next id and epoch once the outcome is committed. */
  end(request: EndTransactionRequest, respond: (response: ProducerResult) => void): void {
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

  /** Returns the metadata or an error code. */
  describe(transactionalId: string): TransactionMetadata | number {
    if (transactionalId === "") return errorCodes.INVALID_REQUEST;
    const shard = this.#runtime.shardOf(transactionalId);
    if (typeof shard === "number") return shard;
    return shard.transactions.get(transactionalId) ?? errorCodes.TRANSACTIONAL_ID_NOT_FOUND;
  }

  /** Lists this node's transactions. `errorCode` is COORDINATOR_LOAD_IN_PROGRESS while any partition is loading. */
  list(filters: TransactionFilters): { errorCode: number; transactions: readonly ListedTransaction[] } {
    if (this.#runtime.isLoading) return { errorCode: errorCodes.COORDINATOR_LOAD_IN_PROGRESS, transactions: [] };
    const nowMs = this.#ports.clock.nowMs();
    const transactions = [...this.#runtime.shards()].flatMap((shard) =>
      selectTransactions(shard.transactions, filters, nowMs),
    );
    return { errorCode: errorCodes.NONE, transactions };
  }

  /** Yields the state of each transactional id in the loaded shards. */
  *storedTransactions(): Iterable<TransactionMetadata> {
    for (const shard of this.#runtime.shards()) yield* shard.transactions.values();
  }
}
