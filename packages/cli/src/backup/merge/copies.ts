/** What the steps of a merge share: reading a restored copy, and writing its records to the re-created queue. */
import {
  type Cluster,
  EARLIEST,
  findOffsets,
  findPartitions,
  keyOf,
  LATEST,
  POSITION,
  type ProducedRecord,
  Producer,
  QUEUE_HEADERS,
  RETRY_TIMEOUT_MS,
  readRecordPages,
  type SentRecord,
  type TopicPartition,
} from "@chronik/client";
import type { DecodedRecord, RecordHeader } from "@chronik/kafka-protocol";
import { parseDedupJobId } from "@chronik/kafka-protocol/internal";

/** A deleted topic that was restored under the name `name`, because a client has re-created `topic`. */
export interface Copy {
  readonly topic: string;
  readonly name: string;
  readonly deletedAtMs: number;
}

export interface Merge {
  readonly cluster: Cluster;
  readonly queue: string;
  /** The copies of the queue's own topic and of its schedule topic, if they were re-created. */
  readonly jobs: Copy | undefined;
  readonly schedule: Copy | undefined;
  /** The keys in the re-created schedule topic: the jobs and schedules that were written or canceled since. */
  readonly usedKeys: ReadonlySet<string>;
  /** Receives the key of each job or schedule that is not restored for that reason. */
  readonly superseded: Set<string>;
}

export interface Page extends TopicPartition {
  readonly records: readonly DecodedRecord[];
  readonly nextOffset: number;
}

/** Yields the records that a topic has at the call, partition by partition. */
export async function* readTopic(cluster: Cluster, topic: string): AsyncGenerator<Page> {
  const partitions = await findPartitions(cluster, topic);
  const starts = await findOffsets(cluster, partitions, EARLIEST);
  const ends = await findOffsets(cluster, partitions, LATEST);
  for (const key of partitions) {
    const source = { ...key, end: ends.get(keyOf(key))!, timeoutMs: RETRY_TIMEOUT_MS };
    for await (const page of readRecordPages(cluster, source, starts.get(keyOf(key))!, (offset) => offset))
      yield { ...key, ...page };
  }
}

export type Write = (records: readonly (SentRecord & Pick<DecodedRecord, "timestamp" | "offset">)[]) => Promise<void>;

/** Returns a function that resolves when its records are acknowledged. They keep their timestamps. */
export function writerOf(cluster: Cluster, topic: string): Write {
  let producer: Producer | undefined;
  return async (records) => {
    if (records.length === 0) return;
    producer ??= await Producer.open(cluster, { topic, compression: "none", compressesOversized: true });
    await producer.send(
      records.map(({ key, value, headers, timestamp, offset }): ProducedRecord => {
        return { key, value, headers, timestamp, partition: null, line: offset };
      }),
    );
    await producer.flush();
  };
}

/** Returns `restored-<part of the deleted topic's id>:`, which differs for each deletion. */
export function idPrefixOf({ name }: Copy): string {
  return `${name.match(/restored-[\da-f]+/g)!.at(-1)}:`;
}

/**
 * Returns the id that a job has in the re-created queue. Positions, and the ids that release 0.5 gave to deduplicated
 * jobs, are made of offsets that a re-created topic uses again for other jobs. Both kinds of id therefore get a prefix.
 */
export function restoredIdOf({ jobs, schedule }: Merge, id: string): string {
  const origin = POSITION.test(id) ? jobs : parseDedupJobId(id) === null ? undefined : schedule;
  return origin === undefined ? id : idPrefixOf(origin) + id;
}

/** Sets the job's id in its headers, if it changes. */
export function withRestoredId(merge: Merge, headers: readonly RecordHeader[], id: string): readonly RecordHeader[] {
  const restoredId = restoredIdOf(merge, id);
  return restoredId === id ? headers : withHeaders(headers, { [QUEUE_HEADERS.originalId]: restoredId });
}

/** Replaces headers, and removes those whose value is null. */
export function withHeaders(
  headers: readonly RecordHeader[],
  values: Readonly<Record<string, string | number | null>>,
): RecordHeader[] {
  const added = Object.entries(values).flatMap(([key, value]) =>
    value === null ? [] : [{ key, value: Buffer.from(String(value)) }],
  );
  return [...headers.filter(({ key }) => !Object.hasOwn(values, key)), ...added];
}
