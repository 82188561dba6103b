/** Finds the remaining dead letters of a queue in a topic that other queues may share. */
import { type DecodedRecord, errorCodes, metadata } from "@chronik/kafka-protocol";
import {
  countRemaining,
  DEAD_LETTER_TOPIC,
  defaultDeadLetterTopic,
  mergeRanges,
  type RedriveProgress,
  redriveGroupId,
} from "@chronik/kafka-protocol/internal";
import { ClientError } from "../client-error.ts";
import type { Cluster } from "../cluster.ts";
import { EARLIEST, LATEST } from "../topics/offsets.ts";
import { findPartitions, keyOf, type TopicPartition, topicExists } from "../topics/partitions.ts";
import { isFailureOf } from "./dead-letter-headers.ts";
import { INSPECTION_TIMEOUT_MS, readSoon } from "./inspection.ts";
import { readHistories } from "./log-history.ts";
import type { QueueName } from "./names.ts";
import { hasNoOffsetsTopic } from "./offsets-topic.ts";
import type { PartialRead } from "./partial-read.ts";
import { isDeclared, readGroupConfigs } from "./queue-configs.ts";
import { readOffsets } from "./queue-state.ts";
import { type PageSource, readRecordPages } from "./record-pages.ts";
import { type ProgressKey, readProgress } from "./redrive-progress.ts";

const ID = /^dead-(\d{1,9})-(\d{1,15})$/;

/** One partition of a queue's dead-letter topic, as it was when it was opened. */
export interface DeadLetterLog extends ProgressKey, PageSource {
  readonly queue: QueueName;
  /** Includes the offsets that retention has deleted. */
  readonly progress: RedriveProgress;
}

/** A few megabytes of the log, or one larger batch. */
export interface DeadLetterPage {
  /** The queue's remaining dead letters. */
  readonly letters: readonly DecodedRecord[];
  /** Whether there were also records that do not belong to the queue. */
  readonly isShared: boolean;
  readonly nextOffset: number;
}

/**
 * Opens the available partitions. Returns null if the group has no dead-letter topic, and no partitions if that
 * topic does not exist.
 *
 * @param timeoutMs How long a failing read is retried, now and later.
 * @throws ClientError, also if no partition is available.
 */
export async function openDeadLetterLogs(
  cluster: Cluster,
  queue: QueueName,
  partitions: PartialRead,
  timeoutMs: number = INSPECTION_TIMEOUT_MS,
): Promise<DeadLetterLog[] | null> {
  const keys = await findDeadLetterPartitions(cluster, queue, timeoutMs);
  if (keys === null) return null;
  const open = (some: readonly TopicPartition[], openingMs: number) => openLogs(cluster, queue, some, openingMs);
  return (await partitions.readAll(cluster, keys, open, timeoutMs)).flat().map((log) => ({ ...log, timeoutMs }));
}

/**
 * Returns the partitions that {@link openDeadLetterLogs} opens.
 *
 * @throws ClientError
 */
export async function findDeadLetterPartitions(
  cluster: Cluster,
  queue: QueueName,
  timeoutMs: number = INSPECTION_TIMEOUT_MS,
): Promise<TopicPartition[] | null> {
  const topic = await findDeadLetterTopic(cluster, queue, timeoutMs);
  if (topic === null) return null;
  return (await topicExists(cluster, topic)) ? findPartitions(cluster, topic) : [];
}

/**
 * Opens some partitions of the queue's dead-letter topic.
 *
 * @throws ClientError
 */
export async function openLogs(
  cluster: Cluster,
  queue: QueueName,
  partitions: readonly TopicPartition[],
  timeoutMs: number = INSPECTION_TIMEOUT_MS,
): Promise<DeadLetterLog[]> {
  if (partitions.length === 0) return [];
  const { topic } = partitions[0]!;
  const groupId = redriveGroupId(queue.topic, queue.group);
  const open = async () => {
    // The history comes first, so that a loss during the other reads counts as a later one.
    const histories = await readHistories(cluster, partitions);
    const [starts, ends, stored] = await Promise.all([
      readOffsets(cluster, partitions, { timestamp: EARLIEST, isolation: "read_uncommitted" }),
      readOffsets(cluster, partitions, { timestamp: LATEST, isolation: "read_committed" }),
      hasNoOffsetsTopic(cluster).then((isEmpty) => (isEmpty ? [] : readProgress(cluster, groupId, histories))),
    ]);
    return partitions.map((key, index) => {
      const progress = mergeRanges([[0, starts.get(keyOf(key))!], ...(stored[index] ?? [])]);
      return { ...key, groupId, history: histories[index]!, queue, end: ends.get(keyOf(key))!, progress, timeoutMs };
    });
  };
  return readSoon(`topic ${topic} and group ${groupId}`, open, timeoutMs);
}

/** A group that does not set the topic at all uses the default one, if that exists. An empty name means none. */
export async function findDeadLetterTopic(
  cluster: Cluster,
  queue: QueueName,
  timeoutMs: number = INSPECTION_TIMEOUT_MS,
): Promise<string | null> {
  const configs = await readGroupConfigs(cluster, queue.group, timeoutMs);
  const own = configs.find(({ name }) => name === DEAD_LETTER_TOPIC);
  if (own !== undefined) return own.value || null;
  const topic = defaultDeadLetterTopic(queue.topic);
  const lookUp = async () => {
    const { errorCode } = (await cluster.describe([topic])).topics[0]!;
    if (errorCode === errorCodes.UNKNOWN_TOPIC_OR_PARTITION || errorCode === errorCodes.INVALID_TOPIC_EXCEPTION)
      return null;
    // A denial hides whether the topic exists. The broker writes to it only for a declared queue.
    if (errorCode === errorCodes.TOPIC_AUTHORIZATION_FAILED && !(await isDeclared(cluster, queue, configs)))
      return null;
    cluster.checkResponse(metadata, `topic ${topic}`, { errorCode });
    return topic;
  };
  return readSoon(`topic ${topic}`, lookUp, timeoutMs);
}

/**
 * Yields the remaining dead letters in offset order. Only one page is in memory at a time.
 *
 * @throws ClientError
 */
export async function* readPages(cluster: Cluster, log: DeadLetterLog, from = 0): AsyncGenerator<DeadLetterPage> {
  const { queue, progress } = log;
  const skip = (offset: number) => progress.find((range) => range[0] <= offset && offset < range[1])?.[1] ?? offset;
  for await (const { records, nextOffset } of readRecordPages(cluster, log, from, skip)) {
    const own = records.filter(({ headers }) => isFailureOf(headers, queue.topic, queue.group));
    const letters = own.filter((record) => isRemaining(progress, record.offset));
    yield { letters, isShared: own.length < records.length, nextOffset };
  }
}

export function isRemaining(progress: RedriveProgress, offset: number): boolean {
  return countRemaining(progress, [offset, offset + 1]) === 1;
}

/** The form differs from `partition:offset`, which is the id of a job that has no other. */
export function idOf({ partition }: DeadLetterLog, { offset }: DecodedRecord): string {
  return `dead-${partition}-${offset}`;
}

export function isDeadLetterId(id: string): boolean {
  return ID.test(id);
}

/** Returns null if the id does not have the form of a dead letter's. */
export function parseId(id: string): { readonly partition: number; readonly offset: number } | null {
  const match = ID.exec(id);
  return match && { partition: Number(match[1]), offset: Number(match[2]) };
}

/** @throws ClientError */
export function checkLimit(limit: number): void {
  if (limit === Number.POSITIVE_INFINITY || (Number.isInteger(limit) && limit >= 1)) return;
  throw new ClientError("REFUSED", `limit must be a positive integer, but is ${String(limit)}`);
}
