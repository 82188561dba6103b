/** Finds the remaining dead letters of a queue in a topic that other queues may share. */
import {
  countRemaining,
  DEAD_LETTER_TOPIC,
  mergeRanges,
  type RedriveProgress,
  redriveGroupId,
} from "@chronik/kafka-protocol/internal";
import { ClientError } from "../client-error.ts";
import { type Cluster, withRetries } from "../cluster.ts";
import { readConfigs } from "../configs/configs.ts";
import { type ConsumedRecord, PartitionReader } from "../records/partition-reader.ts";
import { EARLIEST, findOffsets, LATEST } from "../topics/offsets.ts";
import { findPartitions, keyOf, topicExists } from "../topics/partitions.ts";
import { isFailureOf } from "./dead-letter-headers.ts";
import { hasNoOffsetsTopic } from "./offsets-topic.ts";
import { type ProgressKey, readProgress } from "./redrive-progress.ts";

/** A queue is a topic and the share group that works on it. */
export interface QueueName {
  readonly topic: string;
  readonly group: string;
}

/** One partition of a queue's dead-letter topic, as it was when it was opened. */
export interface DeadLetterLog extends ProgressKey {
  readonly queue: QueueName;
  readonly end: number;
  /** Includes the offsets that retention has deleted. */
  readonly progress: RedriveProgress;
}

/** The result of one fetch. */
export interface DeadLetterPage {
  /** The queue's remaining dead letters. */
  readonly letters: readonly ConsumedRecord[];
  /** Whether there were also records that do not belong to the queue. */
  readonly isShared: boolean;
  readonly nextOffset: number;
}

/**
 * Returns no partitions if the group has no dead-letter topic, or if that topic does not exist.
 *
 * @throws ClientError
 */
export async function openDeadLetterLogs(cluster: Cluster, queue: QueueName): Promise<DeadLetterLog[]> {
  const configs = await withRetries(() => readConfigs(cluster, { type: "group", name: queue.group }));
  const topic = configs.find(({ name }) => name === DEAD_LETTER_TOPIC)?.value;
  if (!topic || !(await topicExists(cluster, topic))) return [];
  const groupId = redriveGroupId(queue.topic, queue.group);
  const keys = (await findPartitions(cluster, topic)).map((partition) => ({ ...partition, groupId }));
  const [starts, ends, stored] = await Promise.all([
    findOffsets(cluster, keys, EARLIEST),
    findOffsets(cluster, keys, LATEST, "read_committed"),
    withRetries(() => hasNoOffsetsTopic(cluster)).then((isEmpty) => (isEmpty ? [] : readProgress(cluster, keys))),
  ]);
  return keys.map((key, index) => {
    const progress = mergeRanges([[0, starts.get(keyOf(key))!], ...(stored[index] ?? [])]);
    return { ...key, queue, end: ends.get(keyOf(key))!, progress };
  });
}

/**
 * Yields the remaining dead letters in offset order. Only one page is in memory at a time.
 *
 * @throws ClientError
 */
export async function* readPages(cluster: Cluster, log: DeadLetterLog, from = 0): AsyncGenerator<DeadLetterPage> {
  const { topic, partition, end, queue, progress } = log;
  const position = { topic, partition, offset: from, end };
  // Dead letters that retention deletes meanwhile are skipped, which needs no note.
  const reader = new PartitionReader(cluster, [position], { isolation: "read_committed", onNote: () => {} });
  for (;;) {
    const { offset } = position;
    position.offset = progress.find((range) => range[0] <= offset && offset < range[1])?.[1] ?? offset;
    if (reader.isDone) return;
    const records = await reader.next();
    const own = records.filter(({ headers }) => isFailureOf(headers, queue.topic, queue.group));
    const letters = own.filter((record) => isRemaining(progress, record.offset));
    yield { letters, isShared: own.length < records.length, nextOffset: position.offset };
  }
}

export function isRemaining(progress: RedriveProgress, offset: number): boolean {
  return countRemaining(progress, [offset, offset + 1]) === 1;
}

export function idOf({ partition, offset }: ConsumedRecord): string {
  return `${partition}:${offset}`;
}

/** @throws ClientError */
export function checkLimit(limit: number): void {
  if (limit === Number.POSITIVE_INFINITY || (Number.isInteger(limit) && limit >= 1)) return;
  throw new ClientError("REFUSED", `limit must be a positive integer, but is ${String(limit)}`);
}
