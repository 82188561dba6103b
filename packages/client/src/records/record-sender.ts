import { nodeClock } from "@chronik/common";
import { type CompressionCodec, errorCodes, ZERO_UUID } from "@chronik/kafka-protocol";
import { partitionOf } from "@chronik/kafka-protocol/internal";
import type { ClientError } from "../client-error.ts";
import { type Cluster, isRetriableError } from "../cluster.ts";
import { awaitPartitions } from "../topics/partitions.ts";
import { PartitionSender, type SenderContext } from "./partition-sender.ts";
import { batchEncoder, type ProducedRecord } from "./produced-batch.ts";
import { type BufferedRecord, type RecordHolder, type RecordPosition, SendBuffer } from "./send-buffer.ts";
import { DELIVERY_MS_MAX, type ProducerId, requestProducerId } from "./write-batch.ts";

export type SentRecord = Pick<ProducedRecord, "key" | "value" | "headers">;

export interface RecordSenderOptions {
  /** Maximum total size of the records that wait for an acknowledgement. Default 32 MiB. */
  readonly bufferBytes?: number | undefined;
  /** Time after which `send` fails, including the time in the buffer and all retries. Default 60 s. */
  readonly deadlineMs?: number | undefined;
  /** Whether the cluster may create the topic automatically if it is missing. Default true. */
  readonly createsTopic?: boolean | undefined;
  /**
   * Awaited if the topic is missing, before the cluster may create it automatically. An error that is not retriable
   * fails the waiting records.
   */
  readonly onMissingTopic?: (() => Promise<void>) | undefined;
  /**
   * Awaited after each lookup, with errors as for `onMissingTopic`. The sender writes only to the topic id that this
   * function has last accepted, and so never to a topic that has replaced it unnoticed.
   */
  readonly checkTopicId?: ((topicId: string) => Promise<void>) | undefined;
}

interface Layout {
  /** `ZERO_UUID` if it is unknown. */
  readonly topicId: string;
  readonly count: number;
  /** The partitions that have a leader. */
  readonly online: readonly number[];
}

const BUFFER_BYTES = 32 * 1024 * 1024;
const PARTITIONS_AGE_MS_MAX = 30_000;
/** Applies instead after a failure, and while a partition is offline. */
const SUSPECT_AGE_MS_MAX = 1000;
const LOOKUP_RETRY_MS = 250;

/**
 * A long-lived idempotent producer for one topic, with acks=all. Unlike `Producer`, which writes one input and stops at
 * the first failure, it reports the outcome of each record and stays usable.
 */
export class RecordSender {
  readonly #topic: string;
  readonly #createsTopic: boolean;
  readonly #onMissingTopic: RecordSenderOptions["onMissingTopic"];
  readonly #checkTopicId: RecordSenderOptions["checkTopicId"];
  /** `ZERO_UUID` without `checkTopicId`. */
  #acceptedTopicId: string = ZERO_UUID;
  /** With either callback, the permanent error of the last lookup. It also fails the records that have a partition. */
  #rejection: { readonly error: unknown } | null = null;
  readonly #context: SenderContext;
  readonly #partitions: PartitionSender[] = [];
  /** The records that wait for the layout. */
  readonly #lookup: RecordHolder = { waiting: new Set(), lastFailure: null };
  /** Null until the topic is found. An outdated layout stays in use while it is refreshed. */
  #layout: Layout | null = null;
  #lookedUpAtMs = 0;
  #isLookingUp = false;
  #producer: ProducerId | null = null;
  #nextProducer: Promise<ProducerId> | null = null;
  /** Number of records without a key so far. They are spread evenly over the online partitions. */
  #keyless = Math.floor(Math.random() * 1024);

  constructor(cluster: Cluster, topic: string, compression: CompressionCodec, options: RecordSenderOptions = {}) {
    const { bufferBytes = BUFFER_BYTES, deadlineMs = DELIVERY_MS_MAX, createsTopic = true } = options;
    this.#topic = topic;
    this.#createsTopic = createsTopic;
    this.#onMissingTopic = options.onMissingTopic;
    this.#checkTopicId = options.checkTopicId;
    this.#context = {
      cluster,
      buffer: new SendBuffer(topic, bufferBytes, deadlineMs),
      encoder: batchEncoder(compression),
      producerId: (used) => this.#producerId(used),
      topicId: () => {
        if (this.#rejection !== null) throw this.#rejection.error;
        return this.#acceptedTopicId;
      },
      // The topic may have been deleted, or the partition may have lost its leader.
      onFailure: () => this.#refreshLayout(SUSPECT_AGE_MS_MAX),
      isOnline: (partition) => this.#layout?.online.includes(partition) ?? true,
      isMissing: (partition) => this.#layout !== null && partition >= this.#layout.count,
      reroute: (entry, from) => this.#reroute(entry, from),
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
      const isComplete = this.#layout?.online.length === this.#layout?.count;
      this.#refreshLayout(isComplete ? PARTITIONS_AGE_MS_MAX : SUSPECT_AGE_MS_MAX);
    });
  }

  #route(entry: BufferedRecord): void {
    if (this.#layout === null) return void this.#lookup.waiting.add(entry);
    const partition = this.#choosePartition(entry.record.key, this.#layout);
    this.#partitions[partition] ??= new PartitionSender(this.#context, { topic: this.#topic, partition });
    this.#partitions[partition].add(entry);
  }

  #choosePartition(key: Uint8Array | null, { count, online }: Layout): number {
    if (key !== null) return partitionOf(key, count);
    const turn = this.#keyless++;
    return online.length === 0 ? turn % count : online[turn % online.length]!;
  }

  /** A record with a key waits for the partition that its key selects. */
  #reroute(entry: BufferedRecord, from: number): boolean {
    const { count, online } = this.#layout!;
    const { key } = entry.record;
    const moves = from >= count || (key === null && online.length > 0);
    if (moves) this.#route(entry);
    return moves;
  }

  #refreshLayout(ageMsMax: number): void {
    const isFresh = this.#layout !== null && nodeClock.monotonicMs() < this.#lookedUpAtMs + ageMsMax;
    if (!isFresh && !this.#isLookingUp) void this.#lookUp();
  }

  /** Updates the layout, and retries for as long as records wait for it. Never rejects. */
  async #lookUp(): Promise<void> {
    const lookup = this.#lookup;
    this.#isLookingUp = true;
    do {
      try {
        const layout = await this.#readLayout();
        if (this.#checkTopicId !== undefined) {
          await this.#checkTopicId(layout.topicId);
          this.#acceptedTopicId = layout.topicId;
        }
        if (!isOlder(layout, this.#layout)) this.#layout = layout;
        this.#rejection = null;
        lookup.lastFailure = null;
        for (const entry of lookup.waiting) this.#route(entry);
        lookup.waiting.clear();
      } catch (error) {
        if (isRetriableError(error)) lookup.lastFailure = error as ClientError;
        else {
          this.#layout = null;
          if (this.#onMissingTopic ?? this.#checkTopicId) this.#rejection = { error };
          for (const entry of lookup.waiting) this.#context.buffer.reject(entry, error);
        }
        if (lookup.waiting.size > 0) await new Promise((resolve) => setTimeout(resolve, LOOKUP_RETRY_MS));
      }
    } while (lookup.waiting.size > 0);
    this.#lookedUpAtMs = nodeClock.monotonicMs();
    this.#isLookingUp = false;
  }

  async #readLayout(): Promise<Layout> {
    const { cluster } = this.#context;
    const creating = this.#createsTopic && this.#onMissingTopic === undefined;
    const [topic] = (await cluster.describe([this.#topic], creating)).topics;
    if (topic?.errorCode === errorCodes.NONE && topic.partitions.length > 0) {
      const online = topic.partitions.flatMap(({ leaderId, partitionIndex }) => (leaderId < 0 ? [] : partitionIndex));
      return { topicId: topic.topicId, count: topic.partitions.length, online };
    }
    if (topic?.errorCode === errorCodes.UNKNOWN_TOPIC_OR_PARTITION) await this.#onMissingTopic?.();
    // Waits for a new topic, or explains the error.
    const partitions = await awaitPartitions(cluster, this.#topic, this.#createsTopic);
    if (this.#checkTopicId !== undefined) return this.#readLayout();
    return { topicId: ZERO_UUID, count: partitions.length, online: partitions.map(({ partition }) => partition) };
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

/** A topic never loses partitions, so fewer of them under the same id come from a node whose metadata lags. */
function isOlder(layout: Layout, known: Layout | null): boolean {
  return layout.topicId !== ZERO_UUID && layout.topicId === known?.topicId && layout.count < known.count;
}
