import type { CompressionCodec } from "@chronik/kafka-protocol";
import { partitionOf } from "@chronik/kafka-protocol/internal";
import { ClientError } from "../client-error.ts";
import { type Cluster, withRetries } from "../cluster.ts";
import { findPartitions, type TopicPartition } from "../topics/partitions.ts";
import {
  type BatchEncoder,
  batchEncoder,
  fallbackEncoders,
  type ProducedRecord,
  sizeOf,
  takeBatch,
} from "./produced-batch.ts";
import { isTooLarge, type ProducerId, requestProducerId, type WriteTarget, writeBatch } from "./write-batch.ts";

export interface ProducerOptions {
  readonly topic: string;
  readonly compression: CompressionCodec;
  /** Whether to compress a record that exceeds the topic's size limit, which applies after compression. */
  readonly compressesOversized?: boolean;
}

/** Buffer limit above which `send` applies backpressure. */
const WAITING_BYTES_MAX = 16 * 1024 * 1024;
/**
 * Bytes of keyless records sent to one partition before switching, like Kafka's sticky partitioner. Keeps short inputs
 * in order.
 */
const STICKY_BYTES = 64 * 1024;

/** A partition's send queue. Only one batch is in flight at a time, which preserves order. */
interface PartitionQueue extends WriteTarget {
  waiting: ProducedRecord[];
  sequence: number;
  isSending: boolean;
}

/** An idempotent producer for one topic, with acks=all. */
export class Producer {
  readonly #cluster: Cluster;
  readonly #queues: readonly PartitionQueue[];
  readonly #parts: ProducerParts;
  #acknowledged = 0;
  #waitingBytes = 0;
  #sticky: number;
  #stickyBytes = 0;
  #failure: unknown = null;
  /** Called when a batch is done. */
  #onProgress: () => void = () => {};

  private constructor(cluster: Cluster, parts: ProducerParts) {
    this.#cluster = cluster;
    const idle = { sequence: 0, isSending: false, leader: null };
    this.#queues = parts.partitions.map((partition) => ({ ...partition, ...idle, waiting: [] }));
    this.#parts = parts;
    // Vary the first partition so that many short-lived producers spread their records.
    this.#sticky = parts.producer.producerId % parts.partitions.length;
  }

  get partitionCount(): number {
    return this.#queues.length;
  }

  /** Number of records that the cluster has acknowledged. */
  get acknowledged(): number {
    return this.#acknowledged;
  }

  /**
   * Creates a producer, and the topic too if the cluster creates topics automatically.
   *
   * @throws ClientError
   */
  static async open(cluster: Cluster, options: ProducerOptions): Promise<Producer> {
    const { topic, compression, compressesOversized = false } = options;
    const partitions = await findPartitions(cluster, topic, true);
    const producer = await withRetries(() => requestProducerId(cluster));
    const encoder = batchEncoder(compression);
    return new Producer(cluster, { partitions, producer, encoder, compressesOversized });
  }

  /**
   * Queues records and resolves when the buffer has space. @throws ClientError if a record was not written; later
   * records of its partition are then not written either.
   */
  async send(records: readonly ProducedRecord[]): Promise<void> {
    if (this.#stickyBytes > STICKY_BYTES) {
      this.#sticky = (this.#sticky + 1) % this.#queues.length;
      this.#stickyBytes = 0;
    }
    for (const record of records) {
      this.#queueOf(record).waiting.push(record);
      this.#waitingBytes += sizeOf(record);
    }
    this.#pump();
    await this.#until(() => this.#waitingBytes <= WAITING_BYTES_MAX);
  }

  /**
   * Resolves when everything is acknowledged.
   *
   * @throws ClientError as {@link send} does.
   */
  flush(): Promise<void> {
    this.#pump();
    return this.#until(() => this.#queues.every(({ waiting, isSending }) => waiting.length === 0 && !isSending));
  }

  async #until(holds: () => boolean): Promise<void> {
    for (;;) {
      if (this.#failure === null && holds()) return;
      // Wait for the batches of other partitions, so that `acknowledged` is final when the caller sees the failure.
      if (this.#failure !== null && !this.#queues.some(({ isSending }) => isSending)) throw this.#failure;
      await new Promise<void>((resolve) => {
        this.#onProgress = resolve;
      });
    }
  }

  #queueOf(record: ProducedRecord): PartitionQueue {
    const { partition, key, line } = record;
    if (partition !== null) {
      const queue = this.#queues[partition];
      if (queue !== undefined) return queue;
      const last = this.#queues.length - 1;
      throw new ClientError(
        "REFUSED",
        `line ${line}: partition ${partition} does not exist; the topic has partitions 0 to ${last}`,
      );
    }
    if (key !== null) return this.#queues[partitionOf(key, this.#queues.length)]!;
    this.#stickyBytes += sizeOf(record);
    return this.#queues[this.#sticky]!;
  }

  #pump(): void {
    for (const queue of this.#queues) {
      if (queue.isSending || queue.waiting.length === 0 || this.#failure !== null) continue;
      queue.isSending = true;
      const batch = takeBatch(queue.waiting);
      this.#write(queue, batch).then(
        () => this.#written(queue, batch),
        (error) => {
          queue.isSending = false;
          this.#failure ??= error;
          this.#onProgress();
        },
      );
    }
  }

  #written(queue: PartitionQueue, batch: readonly ProducedRecord[]): void {
    queue.isSending = false;
    for (const record of batch) this.#waitingBytes -= sizeOf(record);
    this.#pump();
    this.#onProgress();
  }

  /** Writes a batch, splitting it in half if it exceeds the topic's size limit. */
  async #write(queue: PartitionQueue, records: readonly ProducedRecord[]): Promise<void> {
    try {
      await this.#writeSmallEnough(queue, records);
      // Sequence numbers wrap to 0 after the largest int32.
      queue.sequence = (queue.sequence + records.length) % 2 ** 31;
      this.#acknowledged += records.length;
    } catch (error) {
      if (!(error instanceof ClientError)) throw error;
      if (isTooLarge(error) && records.length > 1) {
        const half = Math.ceil(records.length / 2);
        await this.#write(queue, records.slice(0, half));
        return this.#write(queue, records.slice(half));
      }
      const first = records[0]!.line;
      const last = records.at(-1)!.line;
      const which = first === last ? `line ${first}` : `some of lines ${first} to ${last} were`;
      // A retriable error leaves open whether the broker has stored the batch.
      const outcome = error.code === "REFUSED" ? "not written" : "not acknowledged";
      throw new ClientError(error.code, `${which} ${outcome}: ${error.message}`, { cause: error });
    }
  }

  /** Writes a batch, and tries stronger compression if it is a single record that the topic rejects as too large. */
  async #writeSmallEnough(queue: PartitionQueue, records: readonly ProducedRecord[]): Promise<number> {
    const { encoder, producer, compressesOversized } = this.#parts;
    const batch = { records, ...producer, baseSequence: queue.sequence };
    if (!compressesOversized || records.length > 1) return writeBatch(this.#cluster, queue, encoder(batch));
    let rejection: unknown;
    for (const each of fallbackEncoders(encoder, records[0]!)) {
      try {
        return await writeBatch(this.#cluster, queue, each(batch));
      } catch (error) {
        if (!isTooLarge(error)) throw error;
        rejection = error;
      }
    }
    throw rejection;
  }
}

interface ProducerParts {
  readonly partitions: readonly TopicPartition[];
  readonly producer: ProducerId;
  readonly encoder: BatchEncoder;
  readonly compressesOversized: boolean;
}
