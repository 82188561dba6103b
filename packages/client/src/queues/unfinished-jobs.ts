/** Lists waiting and active jobs: the leader reports their offsets, and their records are fetched. */

import type { DecodedRecord, RecordHeader, ResponseOf } from "@chronik/kafka-protocol";
import { errorCodes } from "@chronik/kafka-protocol";
import { listUnfinishedJobs, SCHEDULE_HEADERS, UNFINISHED_STATES } from "@chronik/kafka-protocol/internal";
import type { Cluster } from "../cluster.ts";
import type { IsolationLevel } from "../topics/isolation.ts";
import { findLeaders, findPartitions, keyOf, type TopicPartition } from "../topics/partitions.ts";
import { requireSupport } from "../unsupported.ts";
import { countOf, ERROR_HEADER_PREFIX, textOf } from "./dead-letter-headers.ts";
import { INSPECTION_TIMEOUT_MS, readSoon, unlessDenied } from "./inspection.ts";
import { type JobEntry, toJobEntry } from "./job-entry.ts";
import type { PageBuilder, PagePosition } from "./job-page.ts";
import { QUEUE_HEADERS, type QueueName } from "./names.ts";
import { readGroupConfigs, valueIn } from "./queue-configs.ts";
import { readRecordPages } from "./record-pages.ts";

export type Unfinished = ResponseOf<typeof listUnfinishedJobs>;
export type Range = Unfinished["ranges"][number];

export interface Source extends TopicPartition {
  readonly group: string;
  readonly isolation: IsolationLevel;
}

export const POSITION: RegExp = /^(\d{1,9}):(\d{1,15})$/;
const FAILED_TOPIC = `${ERROR_HEADER_PREFIX}topic`;

/**
 * Fills a page, partition by partition. Returns the position of the next page, or null.
 *
 * @throws ClientError
 */
export async function fillWithUnfinishedJobs(
  cluster: Cluster,
  queue: QueueName,
  state: "waiting" | "active",
  page: PageBuilder,
  [firstPartition, firstOffset]: PagePosition = [0, 0],
): Promise<PagePosition | null> {
  const fillFrom = async (source: Source): Promise<PagePosition | null> => {
    const { partition } = source;
    const ranges = (await readRanges(cluster, source)).filter((range) => stateOf(range) === state);
    const from = partition === firstPartition ? firstOffset : 0;
    for await (const { jobs, nextOffset } of readJobs(cluster, source, ranges, from)) {
      for (const { record, range } of jobs) {
        if (page.isFull) return [partition, record.offset];
        page.add(toEntry(source, record, range));
      }
      if (page.isOverdue) return [partition, nextOffset];
    }
    return null;
  };
  const sources = (await findSources(cluster, queue)).slice(firstPartition);
  await page.partitions.findOnline(cluster, sources);
  for (const source of sources) {
    if (source.partition > firstPartition && page.isOverdue) return [source.partition, 0];
    const next = await page.partitions.read(source, () => fillFrom(source));
    if (next !== null) return next;
  }
  return null;
}

/** The records are read as the group reads them: by default, without those of aborted transactions. */
export async function findSources(cluster: Cluster, { topic, group }: QueueName): Promise<Source[]> {
  const [partitions, configs] = await Promise.all([
    findPartitions(cluster, topic),
    unlessDenied(readGroupConfigs(cluster, group)),
  ]);
  const isCommitted = valueIn(configs, "share.isolation.level")?.trim().toLowerCase() !== "read_uncommitted";
  return partitions.map((key) => ({ ...key, group, isolation: isCommitted ? "read_committed" : "read_uncommitted" }));
}

/**
 * Returns the offsets that the group has not finished in a partition.
 *
 * @throws ClientError
 */
export async function readRanges(cluster: Cluster, source: TopicPartition & QueueName): Promise<readonly Range[]> {
  return (await readUnfinished(cluster, source)).ranges;
}

/** Like {@link readRanges}, but returns the leader's whole response. */
export function readUnfinished(cluster: Cluster, source: TopicPartition & QueueName): Promise<Unfinished> {
  const { topic, partition, group: groupId } = source;
  const reading = readSoon(`the jobs of ${keyOf(source)}`, async () => {
    const [leader] = (await findLeaders(cluster, [source])).keys();
    const response = await cluster.request(leader!, listUnfinishedJobs, { topic, partition, groupId });
    const isOfGroup = response.errorCode === errorCodes.GROUP_AUTHORIZATION_FAILED;
    cluster.checkResponse(listUnfinishedJobs, isOfGroup ? `group ${groupId}` : source, response);
    return response;
  });
  return requireSupport(`read the waiting and active jobs of ${topic}`, reading);
}

/**
 * Yields the records in the ranges, except for the retries of other groups. The jobs after an open transaction will run
 * once it ends, so from its first record on, all records count as jobs, even uncommitted ones.
 */
export async function* readJobs(
  cluster: Cluster,
  source: Source,
  ranges: readonly Range[],
  from: number,
): AsyncGenerator<{ jobs: { record: DecodedRecord; range: Range }[]; nextOffset: number }> {
  const { topic, group } = source;
  const end = (ranges.at(-1)?.lastOffset ?? -1) + 1;
  const skip = (offset: number) => Math.max(offset, rangeFrom(ranges, offset)?.firstOffset ?? end);
  const log = { ...source, end, timeoutMs: INSPECTION_TIMEOUT_MS, passesOpenTransactions: true };
  const pages = readRecordPages(cluster, log, from, skip);
  for await (const { records, nextOffset } of pages) {
    const jobs = records
      .map((record) => ({ record, range: rangeFrom(ranges, record.offset)! }))
      .filter(({ record, range }) => range.firstOffset <= record.offset)
      .filter(({ record }) => (textOf(retryHeadersIn(record.headers, topic), QUEUE_HEADERS.group) ?? group) === group);
    yield { jobs, nextOffset };
  }
}

/** Returns the first range that ends at or after an offset. */
export function rangeFrom<Each extends Pick<Range, "lastOffset">>(
  ranges: readonly Each[],
  offset: number,
): Each | undefined {
  let [low, high] = [0, ranges.length];
  while (low < high) {
    const middle = (low + high) >>> 1;
    if (ranges[middle]!.lastOffset < offset) low = middle + 1;
    else high = middle;
  }
  return ranges[low];
}

/** As in the counts, a rejected job is waiting until its dead letter has been written. */
function stateOf({ state }: Range): "waiting" | "active" {
  return state === UNFINISHED_STATES.active ? "active" : "waiting";
}

/** Derives the id as a worker does. */
export function idOf({ topic, partition }: TopicPartition, { headers, offset }: DecodedRecord): string {
  const originalId = textOf(headers, QUEUE_HEADERS.originalId);
  const isPosition = POSITION.test(originalId ?? "") && textOf(headers, QUEUE_HEADERS.customId) === null;
  const assignedId = isPosition
    ? textOf(retryHeadersIn(headers, topic), QUEUE_HEADERS.originalId)
    : (originalId ?? textOf(headers, SCHEDULE_HEADERS.jobId));
  return assignedId ?? `${partition}:${offset}`;
}

/** Counts interrupted deliveries as attempts, unlike a worker, because the leader does not report how they ended. */
export function toEntry(source: Source, record: DecodedRecord, range: Range): JobEntry {
  const ofRetries = retryHeadersIn(record.headers, source.topic);
  const state = stateOf(range);
  const endedDeliveries = Math.max(0, range.deliveryCount - (state === "active" ? 1 : 0));
  const attemptsMade = (countOf(ofRetries, QUEUE_HEADERS.attemptsMade) ?? 0) + endedDeliveries;
  return toJobEntry(record, { state, id: idOf(source, record), time: record.timestamp, attemptsMade });
}

/**
 * Returns the headers that can say which group runs the job, and how often it ran. If the record is a dead letter of
 * another topic, those before its error headers describe that other queue.
 */
function retryHeadersIn(headers: readonly RecordHeader[], topic: string): readonly RecordHeader[] {
  const index = headers.findLastIndex(({ key }) => key === FAILED_TOPIC);
  return index < 0 || textOf(headers, FAILED_TOPIC) === topic ? headers : headers.slice(index);
}
