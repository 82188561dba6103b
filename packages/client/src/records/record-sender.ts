import { nodeClock } from "@chronik/common";
import { type CompressionCodec, errorCodes } from "@chronik/kafka-protocol";
import { ClientError } from "../client-error.ts";
import type { Cluster } from "../cluster.ts";
import { findPartitions } from "../topics/partitions.ts";
import { partitionOf } from "./partitioner.ts";
import { type BatchEncoder, batchEncoder, type ProducedRecord, sizeOf } from "./produced-batch.ts";
import { isTooLarge, newProducerId, type ProducerId, type WriteTarget, writeBatch } from "./write-batch.ts";

export type SentRecord = Pick<ProducedRecord, "key" | "value" | "headers">;

export interface RecordPosition {
  readonly partition: number;
  /** -1 if the broker confirmed a retry without repeating the offset. */
  readonly offset: number;
}

interface Entry {
  readonly record: ProducedRecord;
  readonly resolve: (position: RecordPosition) => void;
  readonly reject: (error: unknown) => void;
}

/** A partition's send queue. Only one batch is in flight at a time, which preserves order. */
interface PartitionQueue extends WriteTarget {
  readonly waiting: Entry[];
  isSending: boolean;
  /** Null before the first batch, and after a failure, which leaves the next sequence number unknown. */
  producer: ProducerId | null;
  sequence: number;
}

/** Small, because a share consumer downloads a whole batch even if it acquires only one of its records. */
const BATCH_BYTES_MAX = 16 * 1024;
const PARTITIONS_AGE_MS_MAX = 30_000;
/** The broker has not written the batch, and no longer knows the producer's sequence number. */
const SEQUENCE_LOST: ReadonlySet<number | null> = new Set([
  errorCodes.UNKNOWN_PRODUCER_ID,
  errorCodes.OUT_OF_ORDER_SEQUENCE_NUMBER,
]);

/**
 * A long-lived idempotent producer for one topic, with acks=all. Unlike `Producer`, which writes one input and stops at
 * the first failure, it reports the outcome of each record and stays usable.
 */
export class RecordSender {
  readonly #cluster: Cluster;
  readonly #topic: string;
  readonly #compression: CompressionCodec;
  readonly #queues: PartitionQueue[] = [];
  #encoder: BatchEncoder | null = null;
  #producer: Promise<ProducerId> | null = null;
  #partitionCount: Promise<number> | null = null;
  #countedAtMs = 0;
  /** Number of records without a key so far. They are spread evenly over the partitions. */
  #keyless = Math.floor(Math.random() * 1024);

  constructor(cluster: Cluster, topic: string, compression: CompressionCodec) {
    this.#cluster = cluster;
    this.#topic = topic;
    this.#compression = compression;
  }

  /**
   * Writes a record. Concurrent calls share batches.
   *
   * @throws ClientError. If it is retriable, the record may have been written.
   */
  async send({ key, value, headers }: SentRecord): Promise<RecordPosition> {
    const record = { key, value, headers, timestamp: nodeClock.nowMs(), partition: null, line: 0 };
    const count = await this.#countPartitions();
    const partition = key === null ? this.#keyless++ % count : partitionOf(key, count);
    const topic = this.#topic;
    this.#queues[partition] ??= {
      topic,
      partition,
      leader: null,
      waiting: [],
      isSending: false,
      producer: null,
      sequence: 0,
    };
    const queue = this.#queues[partition];
    return new Promise((resolve, reject) => {
      queue.waiting.push({ record, resolve, reject });
      if (queue.isSending) return;
      queue.isSending = true;
      // Lets the other records of this turn join the batch.
      queueMicrotask(() => void this.#drain(queue));
    });
  }

  #countPartitions(): Promise<number> {
    if (this.#partitionCount !== null && nodeClock.monotonicMs() < this.#countedAtMs + PARTITIONS_AGE_MS_MAX) {
      return this.#partitionCount;
    }
    // Callers must not overtake each other, so the lookup does not age while it is in flight.
    this.#countedAtMs = Number.POSITIVE_INFINITY;
    this.#partitionCount = findPartitions(this.#cluster, this.#topic, true).then(
      ({ length }) => {
        this.#countedAtMs = nodeClock.monotonicMs();
        return length;
      },
      (error) => {
        this.#partitionCount = null;
        throw error;
      },
    );
    return this.#partitionCount;
  }

  async #drain(queue: PartitionQueue): Promise<void> {
    const { waiting } = queue;
    while (waiting.length > 0) {
      let count = 1;
      for (let bytes = sizeOf(waiting[0]!.record); count < waiting.length; count++) {
        bytes += sizeOf(waiting[count]!.record);
        if (bytes > BATCH_BYTES_MAX) break;
      }
      await this.#deliver(queue, waiting.splice(0, count));
    }
    queue.isSending = false;
  }

  /** Writes a batch and settles its entries. Never rejects. */
  async #deliver(queue: PartitionQueue, entries: readonly Entry[]): Promise<void> {
    const records = entries.map(({ record }) => record);
    try {
      const base = await this.#write(queue, records).catch((error) => {
        if (!(error instanceof ClientError && SEQUENCE_LOST.has(error.kafkaCode))) throw error;
        return this.#write(queue, records);
      });
      for (const [index, { resolve }] of entries.entries()) {
        resolve({ partition: queue.partition, offset: base < 0 ? -1 : base + index });
      }
    } catch (error) {
      if (isTooLarge(error) && entries.length > 1) {
        const half = Math.ceil(entries.length / 2);
        await this.#deliver(queue, entries.slice(0, half));
        return this.#deliver(queue, entries.slice(half));
      }
      // After an outage, the waiting batches would each take another full timeout to fail.
      const isOutage = error instanceof ClientError && error.code !== "REFUSED";
      if (isOutage) this.#countedAtMs = Number.NEGATIVE_INFINITY;
      for (const { reject } of isOutage ? [...entries, ...queue.waiting.splice(0)] : entries) reject(error);
    }
  }

  async #write(queue: PartitionQueue, records: readonly ProducedRecord[]): Promise<number> {
    try {
      this.#encoder ??= await batchEncoder(this.#compression);
      if (queue.producer === null) {
        this.#producer ??= newProducerId(this.#cluster);
        queue.producer = await this.#producer;
        queue.sequence = 0;
      }
      const encoded = this.#encoder({ records, ...queue.producer, baseSequence: queue.sequence });
      const baseOffset = await writeBatch(this.#cluster, queue, encoded);
      queue.sequence = (queue.sequence + records.length) % 2 ** 31;
      return baseOffset;
    } catch (error) {
      queue.producer = null;
      this.#producer = null;
      throw error;
    }
  }
}
