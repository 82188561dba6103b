/** Reschedules and cancels delayed jobs, by writing to the queue's schedule topic. */

import { nodeClock } from "@chronik/common";
import type { DecodedRecord, RecordHeader } from "@chronik/kafka-protocol";
import {
  parseDedupJobId,
  parseKeepIdTimes,
  SCHEDULE_HEADERS,
  SCHEDULE_LIMITS,
  UNTIL_FINISHED_MS,
} from "@chronik/kafka-protocol/internal";
import { ClientError } from "../client-error.ts";
import { type Cluster, RETRY_TIMEOUT_MS } from "../cluster.ts";
import { RecordSender, type SentRecord } from "../records/record-sender.ts";
import { unlessUnsupported } from "../unsupported.ts";
import { checkUnambiguous } from "./ambiguous-ids.ts";
import { jobIdIn, textOf } from "./dead-letter-headers.ts";
import { headersOf, isUnnamedId, readStoredJobs, type StoredJob } from "./delayed-jobs.ts";
import { isDenied, unlessDenied } from "./inspection.ts";
import { checkJobId } from "./job-entry.ts";
import { fixedKeepMs, idVersionIn } from "./job-ids.ts";
import { QUEUE_HEADERS, type QueueName, scheduleTopicOf } from "./names.ts";
import { readScheduler } from "./schedules.ts";

/** A delay from now, or a time in milliseconds since the Unix epoch. */
export type DueTime =
  { readonly delayMs: number; readonly atMs?: undefined } | { readonly atMs: number; readonly delayMs?: undefined };

type Letter = Pick<DecodedRecord, "headers" | "timestamp">;

/** How often a job is read again because another client has replaced it meanwhile. */
const ATTEMPTS_MAX = 5;
/** The deduplication id stays, because the worker needs it to free that id. */
const REPLACED_HEADERS: ReadonlySet<string> = new Set(
  Object.values(SCHEDULE_HEADERS).filter((name) => name !== SCHEDULE_HEADERS.dedupId),
);

/** By schedule topic. A sender for each call would leave a producer id in the broker's state each time. */
const senders = new WeakMap<Cluster, Map<string, RecordSender>>();

/**
 * Changes when a delayed job or its retry is due. `{ delayMs: 0 }` runs it now. Returns false if there is no such job.
 * A job that is delivered or canceled meanwhile is not scheduled again.
 *
 * @throws ClientError
 */
export async function rescheduleJob(cluster: Cluster, queue: QueueName, id: string, due: DueTime): Promise<boolean> {
  checkJobId(id);
  const dueHeader = dueHeaderOf(due);
  for (let attempt = 0; attempt < ATTEMPTS_MAX; attempt++) {
    const jobs = await findChangeable(cluster, queue, id, true);
    if (jobs.length === 0) return false;
    if (
      await write(
        cluster,
        queue,
        jobs.map((job) => rescheduleRecord(job, dueHeader)),
      )
    )
      return true;
  }
  throw new ClientError("NOT_NOW", `cannot reschedule job ${id}: another client keeps replacing it`);
}

/**
 * Cancels a job that is delayed or waits for a retry. Returns false if there is none.
 *
 * @throws ClientError
 */
export async function cancelJob(cluster: Cluster, queue: QueueName, id: string): Promise<boolean> {
  return cancel(cluster, queue, id, await findStoredIds(cluster, queue, id));
}

/**
 * Cancels only the retries of a job. Returns false if there are none.
 *
 * @throws ClientError
 */
export async function cancelRetries(cluster: Cluster, queue: QueueName, id: string): Promise<boolean> {
  const retryIds = (await findStoredIds(cluster, queue, id)).filter((storedId) => storedId !== id);
  return cancel(cluster, queue, id, retryIds);
}

/**
 * Frees the ids that dead jobs still hold, if the client may write to the schedule topic. A `jobId` stays taken if
 * its job keeps it for a fixed time.
 *
 * @param includesDeduplication Whether to free deduplication ids too.
 * @throws ClientError
 */
export async function freeIdsOfDeadJobs(
  cluster: Cluster,
  queue: QueueName,
  letters: readonly Letter[],
  includesDeduplication: boolean,
): Promise<void> {
  const records = letters.flatMap(({ headers, timestamp }) => {
    const id = jobIdIn(headers);
    if (id === null) return [];
    if (textOf(headers, QUEUE_HEADERS.keepIdMs) === null) return includesDeduplication ? freeingRecords(id) : [];
    return fixedKeepMs(headers) === null ? deadJobIdReleases(id, { headers, timestamp }) : [];
  });
  // An ordinary topic with the schedule topic's name would accept the records.
  if (records.length === 0 || (await unlessDenied(readScheduler(cluster, queue.topic))) === null) return;
  await unlessDenied(write(cluster, queue, records));
}

/** Returns the records that free the `jobId` of a dead job, unless a later job may have taken it. */
export function deadJobIdReleases(id: string, { headers, timestamp }: Letter): SentRecord[] {
  const { failedMs = 0 } = parseKeepIdTimes(textOf(headers, QUEUE_HEADERS.keepIdMs)) ?? {};
  // Once the time for which the failure keeps the id is over, a later job may hold it.
  const isKept = failedMs > 0 && nodeClock.nowMs() < timestamp + failedMs;
  // The job still holds its id if its worker has not freed it, for example after a crash.
  const version = idVersionIn(headers);
  return [...(version === null ? [] : [jobIdRelease(id, version, 0)]), ...(isKept ? [jobIdRelease(id, null, 0)] : [])];
}

async function cancel(cluster: Cluster, queue: QueueName, id: string, storedIds: readonly string[]): Promise<boolean> {
  // The broker frees an id when its job is canceled, but a retry has an id of its own.
  const releases = storedIds.some((each) => each !== id) ? await findReleases(cluster, queue, id) : [];
  if (!(await write(cluster, queue, storedIds.map(cancelRecord)))) return false;
  await write(cluster, queue, releases);
  return true;
}

/** Returns the records that free the id which a job holds until it has finished. The broker does that too, but later. */
async function findReleases(cluster: Cluster, queue: QueueName, id: string): Promise<SentRecord[]> {
  const releases = freeingRecords(id);
  const read = async () => {
    for await (const job of readStoredJobs(cluster, queue, id, true)) {
      const headers = headersOf(job);
      const version = idVersionIn(headers);
      if (version !== null) releases.push(jobIdRelease(id, version, fixedKeepMs(headers) ?? 0));
    }
  };
  await unlessDenied(read());
  return releases;
}

/** Apache Kafka has no delayed jobs, even if one of its topics is named like a schedule topic. */
async function findStoredIds(cluster: Cluster, queue: QueueName, id: string): Promise<string[]> {
  checkJobId(id);
  const jobs = await unlessUnsupported(findChangeable(cluster, queue, id, false));
  return jobs?.map(({ storedId }) => storedId ?? id) ?? [];
}

async function findChangeable(
  cluster: Cluster,
  queue: QueueName,
  id: string,
  includesRecords: boolean,
): Promise<StoredJob[]> {
  const jobs: StoredJob[] = [];
  for await (const job of readStoredJobs(cluster, queue, id, includesRecords)) {
    // The broker also reports no id for a job whose record is corrupt. Canceling it needs only the id that found it.
    if (job.storedId === null && (isUnnamedId(id) || includesRecords)) {
      const unnamed = `it was scheduled without the header ${SCHEDULE_HEADERS.jobId}`;
      const cause = isUnnamedId(id) ? unnamed : job.heldReason;
      throw new ClientError("REFUSED", `job ${id} cannot be changed, because ${cause}`);
    }
    // It is on its way to the queue, so it is no longer delayed.
    if (job.isSent && job.heldReason === null) continue;
    if (job.isSent) {
      throw new ClientError("REFUSED", `job ${id} cannot be changed, because it has been sent to ${queue.topic}`);
    }
    jobs.push(job);
  }
  // Canceling needs no permission to read the jobs.
  if (jobs.length > 0) await unlessDenied(checkUnambiguous(cluster, queue, id));
  return jobs;
}

/** Returns whether one of the records had an effect. */
async function write(cluster: Cluster, queue: QueueName, records: readonly SentRecord[]): Promise<boolean> {
  return (await writeChanges(cluster, queue, records)).includes(true);
}

/**
 * Writes to the queue's schedule topic, and returns for each record whether it had an effect.
 *
 * @throws ClientError
 */
export async function writeChanges(
  cluster: Cluster,
  { topic }: Pick<QueueName, "topic">,
  records: readonly SentRecord[],
): Promise<boolean[]> {
  try {
    const positions = await Promise.all(records.map((each) => senderOf(cluster, scheduleTopicOf(topic)).send(each)));
    return positions.map(({ isIgnored }) => !isIgnored);
  } catch (cause) {
    if (!(cause instanceof ClientError) || !isDenied(cause)) throw cause;
    // The error names the schedule topic, whichever of the two permissions is missing.
    const message = `${cause.message}; changing a job needs Write on that topic and on topic ${topic}`;
    throw new ClientError(cause.code, message, { cause, kafkaCode: cause.kafkaCode! });
  }
}

function senderOf(cluster: Cluster, topic: string): RecordSender {
  const own = senders.getOrInsertComputed(cluster, () => new Map());
  const options = { createsTopic: false, deadlineMs: RETRY_TIMEOUT_MS };
  return own.getOrInsertComputed(topic, () => new RecordSender(cluster, topic, "none", options));
}

function rescheduleRecord(job: StoredJob, dueHeader: RecordHeader): SentRecord {
  const headers = [
    ...headersOf(job).filter(({ key }) => !REPLACED_HEADERS.has(key)),
    header(SCHEDULE_HEADERS.jobId, job.storedId!),
    dueHeader,
    header(SCHEDULE_HEADERS.dedupMs, job.dedupMs),
    header(SCHEDULE_HEADERS.ifVersion, job.version),
    header(SCHEDULE_HEADERS.report, "true"),
  ];
  return { key: job.key, value: job.value, headers };
}

/** Returns the record that adds a job now unless its id is taken, and holds the id until the job has finished. */
export function holdingRecord(id: string, { key, value, headers }: SentRecord): SentRecord {
  const { jobId, delayMs, dedupMs, report } = SCHEDULE_HEADERS;
  const added = [header(jobId, id), header(delayMs, 0), header(dedupMs, UNTIL_FINISHED_MS), header(report, "true")];
  return { key, value, headers: [...headers.filter(({ key: name }) => !REPLACED_HEADERS.has(name)), ...added] };
}

export function cancelRecord(storedId: string): SentRecord {
  const { jobId, cancel, report } = SCHEDULE_HEADERS;
  return { key: null, value: null, headers: [header(jobId, storedId), header(cancel, "true"), header(report, "true")] };
}

/** Returns no record if the job has no deduplication id. */
export function freeingRecords(id: string): SentRecord[] {
  const dedupId = parseDedupJobId(id)?.dedupId;
  if (dedupId === undefined) return [];
  const record = cancelRecord(id);
  return [{ ...record, headers: [...record.headers, header(SCHEDULE_HEADERS.dedupId, dedupId)] }];
}

/**
 * Returns the record that frees the `jobId` of a delivered job after `keepMs`.
 *
 * @param version The job's `chronik-id-version` header. Without it, only an id that is taken for a time is freed.
 */
export function jobIdRelease(jobId: string, version: string | number | null, keepMs: number): SentRecord {
  const record = cancelRecord(jobId);
  const condition = version === null ? [] : [header(SCHEDULE_HEADERS.ifVersion, version)];
  return { ...record, headers: [...record.headers, header(SCHEDULE_HEADERS.dedupMs, keepMs), ...condition] };
}

/** The broker checks the range of a time, against its own clock. */
function dueHeaderOf({ delayMs, atMs }: DueTime): RecordHeader {
  if ((delayMs === undefined) === (atMs === undefined)) {
    throw new ClientError("REFUSED", "give the new due time as either delayMs or atMs");
  }
  const [field, name, value, max] =
    atMs === undefined
      ? (["delayMs", SCHEDULE_HEADERS.delayMs, delayMs, SCHEDULE_LIMITS.durationMsMax] as const)
      : (["atMs", SCHEDULE_HEADERS.deliverAt, atMs, Number.MAX_SAFE_INTEGER] as const);
  if (Number.isInteger(value) && value >= 0 && value <= max) return header(name, value);
  throw new ClientError("REFUSED", `${field} must be an integer from 0 to ${max}, but is ${String(value)}`);
}

function header(key: string, value: string | number): RecordHeader {
  return { key, value: Buffer.from(String(value)) };
}
