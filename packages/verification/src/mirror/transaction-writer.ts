import { endTxn, errorCodes, initProducerId, txnOffsetCommit } from "@chronik/kafka-protocol";
import type { Task } from "@chronik/wal/internal";
import { type BatchOptions, type TextRecord, textBatch } from "./records.ts";
import { type GroupOffset, retry, type TaskClient, type TopicPartition } from "./task-client.ts";

/** A transactional producer of `transaction.version` 2. After any failure, {@link init} aborts what is open. */
export class TransactionWriter {
  readonly #client: TaskClient;
  readonly #sequences = new Map<string, number>();
  #identity: { readonly transactionalId: string; readonly producerId: number; readonly producerEpoch: number };

  constructor(client: TaskClient, transactionalId: string) {
    this.#client = client;
    this.#identity = { transactionalId, producerId: -1, producerEpoch: -1 };
  }

  /** Retries until it succeeds. */
  *init(transactionTimeoutMs = 600_000): Task {
    yield* retry(() => this.#tryInit(transactionTimeoutMs));
  }

  /** Returns the end offset of the records, or undefined after a failure. */
  *send(
    at: TopicPartition,
    records: readonly TextRecord[],
    nowMs: number,
    options: BatchOptions = {},
  ): Task<number | undefined> {
    const key = `${at.topic}-${at.partition}`;
    const baseSequence = this.#sequences.get(key) ?? 0;
    const batch = textBatch(records, nowMs, { ...options, ...this.#identity, baseSequence, transactional: true });
    const { errorCode, baseOffset } = yield* this.#client.produce(at, batch, this.#identity.transactionalId);
    this.#sequences.set(key, baseSequence + records.length);
    return errorCode === errorCodes.NONE ? baseOffset + records.length : undefined;
  }

  *sendOffset(groupId: string, { topic, partition, offset, metadata = "" }: GroupOffset): Task<boolean> {
    const partitions = [{ partitionIndex: partition, committedOffset: offset, committedMetadata: metadata }];
    const body = { ...this.#identity, groupId, topics: [{ name: topic, partitions }] };
    const response = yield* this.#client.request(yield* this.#client.coordinatorOf(groupId), txnOffsetCommit, body, 5);
    return response?.topics[0]?.partitions[0]?.errorCode === errorCodes.NONE;
  }

  *end(result: "commit" | "abort"): Task<boolean> {
    const body = { ...this.#identity, committed: result === "commit" };
    return this.#adopt(yield* this.#client.request(yield* this.#coordinator(), endTxn, body, 5));
  }

  *#tryInit(transactionTimeoutMs: number): Task<true | undefined> {
    const body = { transactionalId: this.#identity.transactionalId, transactionTimeoutMs };
    return this.#adopt(yield* this.#client.request(yield* this.#coordinator(), initProducerId, body, 4)) || undefined;
  }

  #coordinator(): Task<number | undefined> {
    return this.#client.coordinatorOf(this.#identity.transactionalId, "transaction");
  }

  #adopt(response: { errorCode: number; producerId: number; producerEpoch: number } | undefined): boolean {
    if (response?.errorCode !== errorCodes.NONE) return false;
    this.#identity = { ...this.#identity, producerId: response.producerId, producerEpoch: response.producerEpoch };
    this.#sequences.clear();
    return true;
  }
}
