import { errorCodes } from "@chronik/kafka-protocol";
import { ClientError } from "../client-error.ts";
import { type Cluster, withRetries } from "../cluster.ts";
import type { TopicPartition } from "../topics/partitions.ts";
import type { BatchEncoder } from "./produced-batch.ts";
import type { BufferedRecord, RecordHolder, SendBuffer } from "./send-buffer.ts";
import { BatchWrite, isTooLarge, type ProducerId, type WriteTarget } from "./write-batch.ts";

/** What the partitions of one sender share. */
export interface SenderContext {
  readonly cluster: Cluster;
  readonly buffer: SendBuffer;
  readonly encoder: BatchEncoder;
  /** Returns a producer id other than `used`, without retries. */
  producerId(used: ProducerId | null): Promise<ProducerId>;
  /**
   * Returns the id of the topic to write to, or `ZERO_UUID` for any topic with the name.
   *
   * @throws If the topic is missing or replaced, and the sender may not continue.
   */
  topicId(): string;
  /** Called after each retriable failure. */
  onFailure(): void;
  /** Whether a partition existed and had a leader at the last lookup. */
  isOnline(partition: number): boolean;
  /** Whether the last lookup found the topic without this partition. */
  isMissing(partition: number): boolean;
  /** Hands an unwritten record of an offline partition to another one, if possible. Returns whether it did. */
  reroute(entry: BufferedRecord, from: number): boolean;
}

/** Small, because a share consumer downloads a whole batch even if it acquires only one of its records. */
const BATCH_BYTES_MAX = 16 * 1024;
/** The broker has not written the batch, and no longer knows the producer's sequence number. */
const SEQUENCE_LOST: ReadonlySet<number | null> = new Set([
  errorCodes.UNKNOWN_PRODUCER_ID,
  errorCodes.OUT_OF_ORDER_SEQUENCE_NUMBER,
]);

/** Writes the buffered records of one partition. Only one batch is in flight at a time, which preserves order. */
export class PartitionSender implements RecordHolder {
  readonly waiting = new Set<BufferedRecord>();
  lastFailure: ClientError | null = null;
  readonly #context: SenderContext;
  readonly #target: WriteTarget;
  #isSending = false;
  #producer: ProducerId | null = null;
  /** Null if the next sequence number is unknown, so that the next batch needs another producer id. */
  #sequence: number | null = null;

  constructor(context: SenderContext, partition: TopicPartition) {
    this.#context = context;
    this.#target = { ...partition, leader: null };
  }

  add(entry: BufferedRecord): void {
    entry.holder = this;
    this.waiting.add(entry);
    if (this.#isSending) return;
    this.#isSending = true;
    // Lets the other records of this turn join the batch.
    queueMicrotask(() => void this.#drain());
  }

  async #drain(): Promise<void> {
    while (this.waiting.size > 0) await this.#deliver(this.#takeBatch());
    this.#isSending = false;
  }

  #takeBatch(): BufferedRecord[] {
    const batch: BufferedRecord[] = [];
    let bytes = 0;
    for (const entry of this.waiting) {
      bytes += entry.bytes;
      if (bytes > BATCH_BYTES_MAX && batch.length > 0) break;
      batch.push(entry);
      this.waiting.delete(entry);
    }
    return batch;
  }

  /** If the partition is offline, offers the records that are certainly not written to the other partitions. */
  #reroute(unwritten: readonly BufferedRecord[]): void {
    const { partition } = this.#target;
    if (this.#context.isOnline(partition)) return;
    for (const entry of [...unwritten, ...this.waiting]) {
      if (this.#context.reroute(entry, partition)) this.waiting.delete(entry);
    }
  }

  /** Writes records as one batch, and retries until all of them are settled or have expired. Never rejects. */
  async #deliver(all: readonly BufferedRecord[]): Promise<void> {
    const { buffer } = this.#context;
    const isWaiting = (entry: BufferedRecord) => entry.holder === this && buffer.has(entry);
    let entries = all;
    let write = null as BatchWrite | null;
    const attempt = async () => {
      // Once the broker may have the batch, it must be repeated unchanged. Until then, records can expire or move.
      this.#reroute(write?.mayBeWritten ? [] : entries.filter(isWaiting));
      if (!write?.mayBeWritten) {
        // Before the next step, whose failure would also fail the records that have moved.
        entries = entries.filter(isWaiting);
        if (entries.length > 0 && this.#sequence === null) await this.#startSequence();
        entries = entries.filter(isWaiting);
        if (entries.length === 0) return;
        write = this.#encode(entries);
      } else if (this.#context.isMissing(this.#target.partition)) {
        // No retry can succeed. Nor may the records move: if the deleted topic has them, a restore brings them back.
        const { topic, partition } = this.#target;
        throw new ClientError("REFUSED", `topic ${topic} was deleted, and the new one has no partition ${partition}`);
      }
      const { baseOffset, reports } = await write.attempt(this.#context.topicId());
      this.#sequence = (this.#sequence! + entries.length) % 2 ** 31;
      this.lastFailure = null;
      const { partition } = this.#target;
      for (const [index, entry] of entries.entries()) {
        const offset = baseOffset < 0 ? -1 : baseOffset + index;
        buffer.resolve(entry, { partition, offset, isIgnored: false, ...reports.get(index) });
      }
    };
    const isRetriable = (error: unknown) => {
      if (!(error instanceof ClientError)) return false;
      if (SEQUENCE_LOST.has(error.kafkaCode) && this.#sequence !== 0) [this.#sequence, write] = [null, null];
      else if (error.code === "REFUSED" || write?.isOversized(error)) return false;
      this.lastFailure = error;
      this.#context.onFailure();
      return entries.some(isWaiting);
    };
    try {
      if (all.some(isWaiting)) await withRetries(attempt, { timeoutMs: Number.POSITIVE_INFINITY, isRetriable });
    } catch (error) {
      if (write?.mayBeWritten) this.#sequence = null;
      await this.#handleRejection(entries, error, write);
    }
  }

  async #startSequence(): Promise<void> {
    this.#producer = await this.#context.producerId(this.#producer);
    this.#sequence = 0;
  }

  #encode(entries: readonly BufferedRecord[]): BatchWrite {
    const records = entries.map(({ record }) => record);
    const encoded = this.#context.encoder({ records, ...this.#producer!, baseSequence: this.#sequence! });
    return new BatchWrite(this.#context.cluster, this.#target, encoded);
  }

  /** Fails the records that caused an error, and sends the others again in order. */
  async #handleRejection(entries: readonly BufferedRecord[], error: unknown, write: BatchWrite | null): Promise<void> {
    const { buffer } = this.#context;
    const failAll = (failure: unknown) => {
      for (const entry of entries) buffer.reject(entry, failure);
    };
    if (write === null || !(error instanceof ClientError)) return failAll(error);
    // These two depend only on the batch, so the broker has rejected every earlier attempt too.
    const isInvalid = isTooLarge(error) || error.kafkaCode === errorCodes.INVALID_RECORD;
    if (!isInvalid && (write.mayBeWritten || error.kafkaCode !== errorCodes.POLICY_VIOLATION)) {
      return failAll(write.explain(error));
    }
    const offenders = [...write.recordErrors].filter(([index]) => entries[index] !== undefined);
    for (const [index, own] of offenders) buffer.reject(entries[index]!, own);
    if (offenders.length > 0) return this.#deliver(entries);
    if (entries.length === 1) return failAll(error);
    const half = Math.ceil(entries.length / 2);
    await this.#deliver(entries.slice(0, half));
    await this.#deliver(entries.slice(half));
  }
}
