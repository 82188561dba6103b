/** Creates, writes and reads the topics of the workloads. */
import { setTimeout as sleep } from "node:timers/promises";
import type { CompressionCodec } from "@chronik/kafka-protocol";
import {
  addTopics,
  type Cluster,
  EARLIEST,
  findOffsets,
  type IsolationLevel,
  keyOf,
  LATEST,
  PartitionReader,
  Producer,
  withRetries,
} from "../../../../packages/client/src/index.ts";
import { until } from "../expect.ts";
import type { Target } from "./workload.ts";

export interface TextRecord {
  readonly offset: number;
  readonly timestamp: number;
  readonly key: string | null;
  readonly value: string | null;
  readonly headers: Readonly<Record<string, string | null>>;
}

const CODECS: readonly CompressionCodec[] = ["none", "gzip", "snappy", "lz4", "zstd"];
const BATCH_RECORDS = 10;
const SEGMENT_MS = 30;
/** Records are a millisecond apart, and segments roll by their timestamps, so this does not depend on the clock. */
export const SEGMENT_RECORDS_MAX = SEGMENT_MS + BATCH_RECORDS;

const toText = (bytes: Uint8Array | null) => bytes && Buffer.from(bytes).toString();
const toBytes = (text: string | null) => (text === null ? null : Buffer.from(text));

export async function createTopic(client: Cluster, name: string, configs: Record<string, string> = {}, partitions = 1) {
  const settings = Object.entries(configs).map(([setting, value]) => ({ name: setting, value }));
  const [result] = await addTopics(client, [{ name, partitions, configs: settings }]);
  if (result!.error !== null) throw result!.error;
}

/** Returns the first offset from a timestamp on, or one of Kafka's special offsets such as `LATEST`. */
export async function offsetAt(client: Cluster, topic: string, timestamp: number, isolation?: IsolationLevel) {
  const partition = { topic, partition: 0 };
  return (await withRetries(() => findOffsets(client, [partition], timestamp, isolation))).get(keyOf(partition))!;
}

/** Reads all of a topic's first partition. */
export async function readLog(
  { client, signal }: Target,
  topic: string,
  isolation: IsolationLevel = "read_uncommitted",
) {
  const offset = await offsetAt(client, topic, EARLIEST);
  const position = { topic, partition: 0, offset, end: await offsetAt(client, topic, LATEST, isolation) };
  const reader = new PartitionReader(client, [position], { isolation, onNote: console.log });
  const records: TextRecord[] = [];
  await until(signal, `the records of ${topic}`, async () => {
    for (const { offset, timestamp, key, value, headers } of await reader.next()) {
      const named = Object.fromEntries(headers.map((header) => [header.key, toText(header.value)]));
      records.push({ offset, timestamp, key: toText(key), value: toText(value), headers: named });
    }
    return reader.isDone;
  });
  return records;
}

/** The only writer of a partition with small segments. It has an idempotent producer for each codec, used in turn. */
export class LogWriter {
  /** The acknowledged records, by offset. */
  readonly written: TextRecord[] = [];
  readonly #producers: Producer[];
  /** In the past, because retention does not move a record whose timestamp is still to come. */
  readonly #firstTimestamp = Date.now() - 3_600_000;
  #batchCount = 0;

  private constructor(producers: Producer[]) {
    this.#producers = producers;
  }

  static async create(client: Cluster, topic: string, configs: Record<string, string> = {}): Promise<LogWriter> {
    await createTopic(client, topic, { "segment.ms": `${SEGMENT_MS}`, ...configs });
    return new LogWriter(await Promise.all(CODECS.map((compression) => Producer.open(client, { topic, compression }))));
  }

  /** Writes one batch. */
  async append(contentAt: (offset: number) => Pick<TextRecord, "key" | "value">): Promise<void> {
    // Earlier releases roll a segment by the timestamps, and later ones by the time that has passed.
    if (this.#batchCount % Math.ceil(SEGMENT_MS / BATCH_RECORDS) === 0) await sleep(SEGMENT_MS + 2);
    const records = Array.from({ length: BATCH_RECORDS }, (_, index) => {
      const offset = this.written.length + index;
      return { offset, timestamp: this.#firstTimestamp + offset, ...contentAt(offset), headers: { n: `${offset}` } };
    });
    const producer = this.#producers[this.#batchCount++ % CODECS.length]!;
    await producer.send(
      records.map(({ offset, timestamp, key, value, headers }) => ({
        timestamp,
        key: toBytes(key),
        value: toBytes(value),
        headers: [{ key: "n", value: toBytes(headers.n) }],
        partition: 0,
        line: offset,
      })),
    );
    await producer.flush();
    this.written.push(...records);
  }
}
