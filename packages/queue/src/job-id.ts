/**
 * Which ids a job may have, and how long they are taken: until the job has finished, and then for the queue's window or
 * for the time that BullMQ's `removeOnComplete` and `removeOnFail` set.
 */
import { type ConsumedRecord, fixedKeepMs, isGeneratedId, jobIdRelease, type SentRecord } from "@chronik/client";
import type { RecordHeader } from "@chronik/kafka-protocol";
import {
  parseKeepIdTimes,
  SCHEDULE_HEADERS,
  SCHEDULE_LIMITS,
  UNTIL_FINISHED_MS,
} from "@chronik/kafka-protocol/internal";
import { checkId, invalid, isRecord } from "./arguments.ts";
import { header, QUEUE_HEADERS } from "./headers.ts";
import { retryHeader } from "./job.ts";
import { checkOptionNames } from "./option-names.ts";
import type { JobOptions, RemovalOption } from "./types.ts";

const CHOICES =
  "true to free the id at once, { age: seconds } to keep it that long, or false to keep it for deduplicationWindow";

/** Checks the id that the caller has chosen for a new job. @throws TypeError */
export function checkOwnJobId(value: unknown): string {
  const id = checkId("jobId", value);
  if (!isGeneratedId(id)) return id;
  const problem = `jobId ${JSON.stringify(id)} has the form of an id that the queue generates`;
  throw new TypeError(`${problem}, so it could name two jobs; add a prefix, as in ${JSON.stringify(`job-${id}`)}`);
}

/**
 * Returns the headers that say how long a `jobId` is taken.
 *
 * @param windowMs The queue's `deduplicationWindow`.
 * @throws TypeError
 */
export function jobIdHeaders({ removeOnComplete, removeOnFail }: JobOptions, windowMs: number): RecordHeader[] {
  const completedMs = keepMsOf("removeOnComplete", removeOnComplete) ?? windowMs;
  // Zero also means that the dead job is removed, which a window of zero must not imply.
  const failedMs = keepMsOf("removeOnFail", removeOnFail) ?? Math.max(1, windowMs);
  return [
    header(SCHEDULE_HEADERS.dedupMs, UNTIL_FINISHED_MS),
    header(QUEUE_HEADERS.keepIdMs, `${completedMs},${failedMs}`),
  ];
}

/** Returns the record that frees the `jobId` of a finished job, or null if the job does not hold it until then. */
export function toJobIdRelease(record: ConsumedRecord, jobId: string, hasFailed: boolean): SentRecord | null {
  const version = retryHeader(record, QUEUE_HEADERS.idVersion);
  const { completedMs = 0, failedMs = 0 } = parseKeepIdTimes(retryHeader(record, QUEUE_HEADERS.keepIdMs)) ?? {};
  // A job that was redriven without taking its id has no version, and changes only an id that is taken for a time.
  if (version === null && failedMs === 0) return null;
  return jobIdRelease(jobId, version, hasFailed ? failedMs : completedMs);
}

/** Whether the broker keeps the job's id as long as its worker would, so that the worker needs no permission. */
export function canLeaveIdToBroker(record: ConsumedRecord): boolean {
  return fixedKeepMs(record.headers) !== null;
}

/** Returns null if BullMQ would keep the job without a limit. */
function keepMsOf(name: string, option: RemovalOption | undefined): number | null {
  if (option === undefined || option === null || option === false) return null;
  if (option === true) return 0;
  const limits = typeof option === "number" ? { count: option } : option;
  if (!isRecord(limits)) throw invalid(name, CHOICES, option);
  checkOptionNames(name, limits, ["age", "count", "limit"]);
  const { age, count = -1 } = limits as { readonly age?: number; readonly count?: number };
  if (!Number.isFinite(count)) throw invalid(`the count of ${name}`, "a number", count);
  if (count === 0) return 0;
  if (age !== undefined) {
    if (typeof age === "number" && age >= 0) return Math.min(Math.ceil(age * 1000), SCHEDULE_LIMITS.durationMsMax);
    throw invalid(`${name}.age`, "a number of seconds", age);
  }
  if (count < 0) return null;
  const problem = `${name} cannot keep a jobId taken for a count of later jobs (${count})`;
  throw new TypeError(`${problem}; for a job with a jobId, pass ${CHOICES}`);
}
