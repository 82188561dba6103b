import { nodeClock } from "@chronik/common";
import type { CompressionCodec } from "@chronik/kafka-protocol";
import { partitionOf } from "@chronik/kafka-protocol/internal";
import type { ClientError } from "../client-error.ts";
import { type Cluster, isRetriableError } from "../cluster.ts";
import { awaitPartitions } from "../topics/partitions.ts";
import { PartitionSender, type SenderContext } from "./partition-sender.ts";
import { batchEncoder, type ProducedRecord } from "./produced-batch.ts";
import { type BufferedRecord, type RecordPosition, SendBuffer } from "./send-buffer.ts";
import { DELIVERY_MS_MAX, type ProducerId, requestProducerId } from "./write-batch.ts";

export type SentRecord = Pick<ProducedRecord, "key" | "value" | "headers">;

export interface RecordSenderOptions {
  /** Maximum total size of the records that wait for an acknowledgement. Default 32 MiB. */
  readonly bufferBytes?: number | undefined;
  /** Time after which `send` fails, including the time in the buffer and all retries. Default 60 s. */
  readonly deadlineMs?: number | undefined;
  /** Whether the cluster may create the topic automatically if it is missing. Default true. */
  readonly createsTopic?: boolean | undefined;
}

const BUFFER_BYTES = 32 * 1024 * 1024;
const PARTITIONS_AGE_MS_MAX = 30_000;
const LOOKUP_RETRY_MS = 250;

/**
 * A long-lived idempotent producer for one topic, with acks=all. Unlike `Producer`, which writes one input and stops at
 * the first failure, it reports the outcome of each record and stays usable.
 */
export class RecordSender {
  readonly #topic: string;
  readonly #createsTopic: boolean;
  readonly #context: SenderContext;
  readonly #partitions: PartitionSender[] = [];
  /** The records that wait for the partition count. */
  readonly #lookup = { waiting: [] as BufferedRecord[], lastFailure: null as ClientError | null };
  /** Null until the topic is found. An outdated count stays in use while it is refreshed. */
  #partitionCount: number | null = null;
  #countedAtMs = 0;
  #isCounting = false;
  #producer: ProducerId | null = null;
  #nextProducer: Promise<ProducerId> | null = null;
  /** Number of records without a key so far. They are spread evenly over the partitions. */
  #keyless = Math.floor(Math.random() * 1024);

  constructor(cluster: Cluster, topic: string, compression: CompressionCodec, options: RecordSenderOptions = {}) {
    const { bufferBytes = BUFFER_BYTES, deadlineMs = DELIVERY_MS_MAX, createsTopic = true } = options;
    this.#topic = topic;
    this.#createsTopic = createsTopic;
    this.#context = {
      cluster,
      buffer: new SendBuffer(topic, bufferBytes, deadlineMs),
      encoder: () => batchEncoder(compression),
      producerId: (used) => this.#producerId(used),
      // The topic may have been deleted.
      onFailure: () => this.#refreshCount(1000),
    };
  }

  /**
   * Writes a record. Concurrent calls share batches.
   *
   * @throws ClientError. If it is retriable, the record may have been written, unless `isBufferFull` is true for it.
   */
  send({ key, value, headers }: SentRecord): Promise<RecordPosition> {
    return new Promise((resolve, reject) => {
      const record = { key, value, headers, timestamp: nodeClock.nowMs(), partition: null, line: 0 };
      this.#route(this.#context.buffer.add(record, { holder: this.#lookup, resolve, reject }));
      this.#refreshCount(PARTITIONS_AGE_MS_MAX);
    });
  }

  #route(entry: BufferedRecord): void {
    const count = this.#partitionCount;
    if (count === null) return void this.#lookup.waiting.push(entry);
    const { key } = entry.record;
    const partition = key === null ? this.#keyless++ % count : partitionOf(key, count);
    this.#partitions[partition] ??= new PartitionSender(this.#context, { topic: this.#topic, partition });
    this.#partitions[partition].add(entry);
  }

  #refreshCount(ageMsMax: number): void {
    const isFresh = this.#partitionCount !== null && nodeClock.monotonicMs() < this.#countedAtMs + ageMsMax;
    if (!isFresh && !this.#isCounting) void this.#count();
  }

  /** Looks up the partition count, and retries for as long as records wait for it. Never rejects. */
  async #count(): Promise<void> {
    const { cluster, buffer } = this.#context;
    const lookup = this.#lookup;
    this.#isCounting = true;
    do {
      try {
        this.#partitionCount = (await awaitPartitions(cluster, this.#topic, this.#createsTopic)).length;
        lookup.lastFailure = null;
        for (const entry of lookup.waiting.splice(0)) this.#route(entry);
      } catch (error) {
        if (isRetriableError(error)) lookup.lastFailure = error as ClientError;
        else {
          this.#partitionCount = null;
          for (const entry of lookup.waiting) buffer.reject(entry, error);
        }
        lookup.waiting = lookup.waiting.filter((entry) => buffer.has(entry));
        if (lookup.waiting.length > 0) await new Promise((resolve) => setTimeout(resolve, LOOKUP_RETRY_MS));
      }
    } while (lookup.waiting.length > 0);
    this.#countedAtMs = nodeClock.monotonicMs();
    this.#isCounting = false;
  }

  /** Sequence numbers are per partition, so the partitions share the newest id until one of them has used it up. */
  async #producerId(used: ProducerId | null): Promise<ProducerId> {
    if (this.#producer !== null && this.#producer !== used) return this.#producer;
    this.#nextProducer ??= requestProducerId(this.#context.cluster).finally(() => {
      this.#nextProducer = null;
    });
    this.#producer = await this.#nextProducer;
    return this.#producer;
  }
}
