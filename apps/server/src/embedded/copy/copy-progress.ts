import { formatBytes } from "@chronik/diagnostics";
import { errorCodes, type FetchResponse, type MetadataResponse, readBatchHeader } from "@chronik/kafka-protocol";

/** Follows a copy by the responses of its source. */
export class CopyProgress {
  /** Why the copy cannot succeed. */
  failure: string | null = null;
  /**
   * When records last arrived that the source already had at the beginning, by `performance.now()`. Later records do
   * not count, because a busy partition would hide that another one has stalled.
   */
  advancedAtMs: number = Number.NEGATIVE_INFINITY;
  /** The partitions in which an open transaction holds back such records. */
  readonly blocked: Set<string> = new Set();
  readonly #bytesMax: number;
  /** By the source's topic id. */
  readonly #names = new Map<string, string>();
  /** The first high watermark of each partition. */
  readonly #ends = new Map<string, number>();
  readonly #bytesByTopic = new Map<string, number>();
  #bytes = 0;

  constructor(bytesMax: number) {
    this.#bytesMax = bytesMax;
  }

  addTopics({ topics }: MetadataResponse): void {
    for (const { topicId, name } of topics) if (name !== null) this.#names.set(topicId, name);
  }

  addRecords({ responses }: FetchResponse): void {
    for (const { topicId, partitions } of responses) {
      const topic = this.#names.get(topicId) ?? topicId;
      for (const fetched of partitions) {
        if (fetched.errorCode === errorCodes.NONE) this.#addPartition(topic, fetched);
        if (fetched.errorCode !== errorCodes.TOPIC_AUTHORIZATION_FAILED) continue;
        this.failure ??= `cannot read topic ${topic}; grant Read on it at the source`;
      }
    }
    if (this.#bytes > this.#bytesMax) this.failure ??= this.#describeExcess();
  }

  #addPartition(topic: string, fetched: FetchResponse["responses"][number]["partitions"][number]): void {
    const { partitionIndex, highWatermark, lastStableOffset, records } = fetched;
    const partition = `${topic}-${partitionIndex}`;
    const end = this.#ends.getOrInsert(partition, highWatermark);
    if (lastStableOffset < end && !records?.length) this.blocked.add(partition);
    else this.blocked.delete(partition);
    if (!records?.length) return;
    this.#bytes += records.length;
    this.#bytesByTopic.set(topic, (this.#bytesByTopic.get(topic) ?? 0) + records.length);
    const first = readBatchHeader(records, 0);
    if (first.ok && first.header.baseOffset < end) this.advancedAtMs = performance.now();
  }

  #describeExcess(): string {
    const [largest] = [...this.#bytesByTopic].reduce((one, other) => (other[1] > one[1] ? other : one));
    return (
      `the records exceed ${formatBytes(this.#bytesMax)}, and topic ${largest} has the largest share so far; ` +
      "set from.since to a later time (compacted topics are copied whole), copy fewer topics, or raise from.maxBytes"
    );
  }
}
