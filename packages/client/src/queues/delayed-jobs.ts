/** Lists and finds the jobs that wait in a queue's schedule topic. A page or a lookup takes two round trips. */

import { isUtf8 } from "node:buffer";
import {
  errorCodes,
  fetch,
  metadata,
  type RecordHeader,
  type RequestInputOf,
  type ResponseOf,
} from "@chronik/kafka-protocol";
import { DELAYED_JOBS_PER_PAGE_MAX, listDelayedJobs, RETRY_ID_PREFIX } from "@chronik/kafka-protocol/internal";
import { ClientError } from "../client-error.ts";
import type { Cluster } from "../cluster.ts";
import { findPartitions } from "../topics/partitions.ts";
import { requireSupport } from "../unsupported.ts";
import { countOf, textOf } from "./dead-letter-headers.ts";
import { readSoon } from "./inspection.ts";
import { checkJobId, type JobEntry, toJobEntry } from "./job-entry.ts";
import type { PageBuilder, PagePosition } from "./job-page.ts";
import { NO_SCHEDULE_TOPIC, QUEUE_HEADERS, type QueueName, scheduleTopicOf } from "./names.ts";

export type StoredJob = ResponseOf<typeof listDelayedJobs>["jobs"][number];
export type Query = Pick<RequestInputOf<typeof listDelayedJobs>, "jobId" | "includesRecords" | "limit">;

export interface StoredPage {
  readonly jobs: readonly StoredJob[];
  readonly next: PagePosition | null;
}

/** A job that was scheduled without an id is shown with its due time and its version, by which it can be found. */
const UNNAMED_ID = /^unnamed:(\d{1,15}):(\d{1,15})$/;
/** Keeps the search short if few jobs are missing from a page, and the retries of other groups come next. */
const REQUEST_JOBS_MIN = 100;

/**
 * Fills a page in the order of due times. Returns the position of the next page, or null.
 *
 * @throws ClientError
 */
export async function fillWithDelayedJobs(
  cluster: Cluster,
  queue: QueueName,
  page: PageBuilder,
  from: PagePosition | undefined,
): Promise<PagePosition | null> {
  for (let after = from; ;) {
    // The additional job shows whether another page follows.
    const limit = Math.min(Math.max(page.jobsLeft + 1, REQUEST_JOBS_MIN), DELAYED_JOBS_PER_PAGE_MAX);
    const { jobs, next } = await readStoredPage(cluster, queue, { limit }, after);
    for (const job of jobs) {
      if (page.isFull) return after!;
      page.add(toEntry(job));
      after = [job.dueMs, job.version];
    }
    if (next === null || page.isFull || page.isOverdue) return next;
    after = next;
  }
}

/**
 * Returns the delayed job with this id, or the retry of that job. Of several, it returns the one that is due first.
 *
 * @throws ClientError
 */
export async function findDelayedJob(cluster: Cluster, queue: QueueName, id: string): Promise<JobEntry | null> {
  for await (const job of readStoredJobs(cluster, queue, id, true)) return toEntry(job);
  return null;
}

/**
 * Returns whether the id belongs to a job that every group will receive, unlike a retry.
 *
 * @throws ClientError
 */
export async function isDelayedForAllGroups(cluster: Cluster, queue: QueueName, id: string): Promise<boolean> {
  checkJobId(id);
  for await (const { group } of readStoredJobs(cluster, queue, id, false)) if (group === null) return true;
  return false;
}

/**
 * Yields the delayed job with this id, and this group's retries of that job.
 *
 * @throws ClientError
 */
export async function* readStoredJobs(
  cluster: Cluster,
  queue: QueueName,
  jobId: string,
  includesRecords: boolean,
): AsyncGenerator<StoredJob> {
  const unnamed = UNNAMED_ID.exec(jobId);
  if (unnamed !== null) {
    const before = [Number(unnamed[1]), Number(unnamed[2]) - 1] as const;
    const { jobs } = await readStoredPage(cluster, queue, { includesRecords, limit: 1 }, before);
    yield* jobs.filter((job) => job.storedId === null && unnamedIdOf(job) === jobId);
  }
  let after: PagePosition | undefined;
  do {
    const { jobs, next } = await readStoredPage(cluster, queue, { jobId, includesRecords }, after);
    yield* jobs;
    after = next ?? undefined;
  } while (after !== undefined);
}

export function isUnnamedId(id: string): boolean {
  return UNNAMED_ID.test(id);
}

export function headersOf(job: Pick<StoredJob, "headers">): RecordHeader[] {
  return job.headers.map(({ name, value }) => ({
    key: Buffer.from(name).toString(),
    ...(!isUtf8(name) && { keyBytes: name }),
    value,
  }));
}

/** Leaves out the retries of other groups. */
export function readStoredPage(
  cluster: Cluster,
  queue: QueueName,
  query: Query,
  [afterDueMs, afterVersion]: PagePosition = [-1, -1],
): Promise<StoredPage> {
  const topic = scheduleTopicOf(queue.topic);
  const reading = readSoon(`topic ${topic}`, async (): Promise<StoredPage> => {
    const leader = await findScheduleLeader(cluster, queue.topic);
    if (leader === null) return { jobs: [], next: null };
    const response = await cluster.request(leader, listDelayedJobs, { topic, ...query, afterDueMs, afterVersion });
    if (response.errorCode === errorCodes.TOPIC_AUTHORIZATION_FAILED) {
      // The metadata has shown that the client may describe both topics, so it lacks Read on the queue's.
      throw cluster.responseError(fetch, `topic ${queue.topic}`, response.errorCode);
    }
    cluster.checkResponse(listDelayedJobs, `topic ${topic}`, response);
    const { jobs, nextDueMs, nextVersion } = response;
    const own = jobs.filter(({ group }) => group === null || group === queue.group);
    return { jobs: own, next: nextDueMs < 0 ? null : [nextDueMs, nextVersion] };
  });
  return requireSupport(`read the delayed jobs of ${queue.topic}`, reading);
}

/** Returns null if the queue has no schedule topic. */
async function findScheduleLeader(cluster: Cluster, queueTopic: string): Promise<number | null> {
  const topic = scheduleTopicOf(queueTopic);
  // The metadata is not cached, because a node that is cut off still responds as the leader, with the jobs that it had.
  const { topics, mayBeOutdated } = await cluster.describe([queueTopic, topic]);
  if (mayBeOutdated) throw new ClientError("NOT_NOW", "no reachable node knows a controller; run chronik status");
  const [target, scheduled] = [queueTopic, topic].map((wanted) => topics.find(({ name }) => name === wanted)!);
  // Waits for a new topic, or explains the error.
  if (target!.errorCode !== errorCodes.NONE) await findPartitions(cluster, queueTopic);
  if (NO_SCHEDULE_TOPIC.has(scheduled!.errorCode)) return null;
  cluster.checkResponse(metadata, `topic ${topic}`, scheduled!);
  const leader = scheduled!.partitions.find(({ partitionIndex }) => partitionIndex === 0)?.leaderId ?? -1;
  if (leader < 0) throw cluster.metadataError(`${topic}-0 has no leader: is a node down?`);
  return leader;
}

function toEntry(job: StoredJob): JobEntry {
  const { storedId, key, value, dueMs, writtenAtMs, principal, heldReason } = job;
  const headers = headersOf(job);
  const originalId = storedId?.startsWith(RETRY_ID_PREFIX) ? textOf(headers, QUEUE_HEADERS.originalId) : null;
  const id = originalId ?? storedId ?? unnamedIdOf(job);
  const attemptsMade = countOf(headers, QUEUE_HEADERS.attemptsMade) ?? 0;
  return toJobEntry(
    { key, value, headers },
    { state: "delayed", id, time: writtenAtMs, attemptsMade, dueAtMs: dueMs, principal, heldReason },
  );
}

function unnamedIdOf({ dueMs, version }: StoredJob): string {
  return `unnamed:${dueMs}:${version}`;
}
