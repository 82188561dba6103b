/** Converts the arguments of a call to a record. Every function throws a `TypeError` for an invalid one. */
import { randomUUID } from "node:crypto";
import { types } from "node:util";
import type { SentRecord } from "@chronik/client";
import type { RecordHeader } from "@chronik/kafka-protocol";
import { SCHEDULE_HEADERS, SCHEDULE_LIMITS } from "@chronik/kafka-protocol/internal";
import { checkDuration, checkId, checkText, invalid, isRecord } from "./arguments.ts";
import { checkDeduplicationId, parseDeduplication } from "./deduplication.ts";
import { header, QUEUE_HEADERS, RESERVED_HEADERS } from "./headers.ts";
import { checkOwnJobId, jobIdHeaders } from "./job-id.ts";
import { attemptsOf, backoffOf, checkRunAt, delayOf } from "./job-options.ts";
import { checkOptionNames } from "./option-names.ts";
import type { DefaultJobOptions, JobOptions, ScheduleRule } from "./types.ts";

/** A record to write. */
export interface JobRecord extends SentRecord {
  /** The job id, schedule id or deduplication id if the record goes to the schedule topic, and otherwise null. */
  readonly scheduledId: string | null;
  /** The id that the caller has chosen for a new job. */
  readonly jobId?: string | undefined;
  /** The option or method for which the schedule topic must exist, if any. */
  readonly schedulingFeature: string | null;
  /** Whether the job replaces a delayed holder of its deduplication id. */
  readonly isReplacing?: boolean;
  /** Set if the job keeps its outcome. */
  readonly runId?: string;
}

/** The parts of a record that reach the worker. */
interface Content {
  readonly key: Uint8Array | null;
  readonly headers: RecordHeader[];
  readonly bytes: Uint8Array;
}

/** The run id of a job whose id the broker makes unique. A job that replaces it is the same run. */
const ONLY_RUN = "only";
const REPORT_IGNORED = header(SCHEDULE_HEADERS.report, "true");
/** Approximate heap usage of a waiting record and of each of its headers, without their bytes. */
const RECORD_OVERHEAD_BYTES = 896;
const HEADER_OVERHEAD_BYTES = 160;

/** Applies the defaults to the options that are undefined. Headers are merged. */
export function withDefaults(options: JobOptions, defaults: DefaultJobOptions | undefined): JobOptions {
  if (defaults === undefined) return options;
  const { jobId, deduplication, runAt, name = defaults.name, key = defaults.key, headers = {} } = options;
  const { attempts = defaults.attempts, backoff = defaults.backoff, keepOutcome = defaults.keepOutcome } = options;
  const { delay = runAt === undefined ? defaults.delay : undefined } = options;
  const { removeOnComplete = defaults.removeOnComplete, removeOnFail = defaults.removeOnFail } = options;
  const merged = isRecord(headers) ? { ...defaults.headers, ...headers } : headers;
  return {
    jobId,
    deduplication,
    runAt,
    name,
    key,
    attempts,
    backoff,
    delay,
    keepOutcome,
    removeOnComplete,
    removeOnFail,
    headers: merged,
  };
}

/** @param dedupMs The queue's `deduplicationWindow`. */
export function jobRecord(value: string | Uint8Array, options: JobOptions, dedupMs: number): JobRecord {
  if (!keepsOutcome(options)) return toJobRecord(contentOf(value, options, null), options, dedupMs);
  const runId = options.deduplication ? ONLY_RUN : randomUUID();
  const record = toJobRecord(contentOf(value, options, runId), options, dedupMs);
  return { ...record, runId };
}

function toJobRecord({ key, headers, bytes }: Content, options: JobOptions, dedupMs: number): JobRecord {
  const { jobId, deduplication = null, runAt } = options;
  const delay = delayOf(options.delay);
  const due = dueHeader(options);
  if (deduplication !== null) {
    if (jobId !== undefined) throw new TypeError("pass either jobId or deduplication, not both");
    const { id: scheduledId, headers: own } = parseDeduplication(deduplication);
    headers.push(due ?? header(SCHEDULE_HEADERS.delayMs, 0), ...own, REPORT_IGNORED);
    const kind = { isReplacing: deduplication.replace === true } as const;
    return { key, value: bytes, headers, scheduledId, schedulingFeature: "deduplication", ...kind };
  }
  if (jobId === undefined && (due === null || delay === 0)) {
    // The worker writes each retry to the schedule topic. Without a delay, it can also release the job.
    const schedulingFeature = backoffOf(options.backoff)?.delay ? "the backoff of a job" : null;
    return { key, value: bytes, headers, scheduledId: null, schedulingFeature };
  }
  const scheduledId = jobId === undefined ? randomUUID() : checkOwnJobId(jobId);
  headers.push(due ?? header(SCHEDULE_HEADERS.delayMs, 0), header(SCHEDULE_HEADERS.jobId, scheduledId));
  if (jobId !== undefined) headers.push(...jobIdHeaders(options, dedupMs), REPORT_IGNORED);
  const schedulingFeature = runAt !== undefined ? "runAt" : delay ? "delay" : "jobId";
  return { key, value: bytes, headers, scheduledId, jobId, schedulingFeature };
}

export function scheduleRecord(
  id: string,
  rule: ScheduleRule,
  value: string | Uint8Array,
  options: JobOptions,
): JobRecord {
  const scheduledId = checkId("the id of a schedule", id);
  const repetition = ruleHeaders(rule);
  const { key, headers, bytes } = contentOf(value, options, keepsOutcome(options) ? ONLY_RUN : null);
  const start = dueHeader(options);
  headers.push(header(SCHEDULE_HEADERS.scheduleId, scheduledId), ...repetition, ...(start === null ? [] : [start]));
  return { key, value: bytes, headers, scheduledId, schedulingFeature: "upsertSchedule()" };
}

/** Returns the record that removes a waiting job or a schedule. */
export function cancelRecord(kind: "jobId" | "scheduleId", id: string): JobRecord {
  const scheduledId = checkId(kind === "jobId" ? "the id of a job" : "the id of a schedule", id);
  const headers = [
    header(SCHEDULE_HEADERS[kind], scheduledId),
    header(SCHEDULE_HEADERS.cancel, "true"),
    REPORT_IGNORED,
  ];
  const schedulingFeature = kind === "jobId" ? "cancel()" : "removeSchedule()";
  return { key: null, value: null, headers, scheduledId, schedulingFeature };
}

/** Returns the record that frees a deduplication id, whichever job holds it. */
export function freeingRecord(id: string | number): JobRecord {
  const scheduledId = checkDeduplicationId(id);
  const { dedupId, cancel } = SCHEDULE_HEADERS;
  const headers = [header(dedupId, scheduledId), header(cancel, "true"), REPORT_IGNORED];
  const schedulingFeature = "removeDeduplicationKey()";
  return { key: null, value: null, headers, scheduledId, schedulingFeature };
}

/** Returns the approximate memory that a record uses while it waits for the cluster. */
export function memoryOf({ key, value, headers }: JobRecord): number {
  let bytes = (key?.length ?? 0) + (value?.length ?? 0) + RECORD_OVERHEAD_BYTES;
  for (const each of headers) bytes += each.key.length + (each.value?.length ?? 0) + HEADER_OVERHEAD_BYTES;
  return bytes;
}

function keepsOutcome({ keepOutcome = false }: JobOptions): boolean {
  if (typeof keepOutcome === "boolean") return keepOutcome;
  throw invalid("keepOutcome", "true or false", keepOutcome);
}

function contentOf(
  value: string | Uint8Array,
  { key = null, headers: own, name = null, attempts, backoff }: JobOptions,
  runId: string | null,
): Content {
  const headers = own === undefined ? [] : ownHeaders(own);
  if (name !== null) headers.push(header(QUEUE_HEADERS.name, checkText("name", name)));
  if (attempts !== undefined) headers.push(header(QUEUE_HEADERS.attempts, attemptsOf(attempts)));
  const policy = backoffOf(backoff);
  if (policy !== undefined)
    headers.push(header(QUEUE_HEADERS.backoff, JSON.stringify({ ...policy, jitter: undefined })));
  if (policy?.jitter) headers.push(header(QUEUE_HEADERS.jitter, policy.jitter));
  if (runId !== null) headers.push(header(QUEUE_HEADERS.keepOutcome, runId));
  if (value === undefined) throw new TypeError("the serialized data is undefined; for a job without data, pass null");
  const bytes = toBytes("the serialized data", value);
  return { key: key === null ? null : toBytes("the key", key), headers, bytes };
}

function ownHeaders(headers: NonNullable<JobOptions["headers"]>): RecordHeader[] {
  if (!isRecord(headers)) throw invalid("headers", 'an object such as { "trace-id": "1" }', headers);
  return Object.entries(headers).map(([key, value]) => {
    if (!RESERVED_HEADERS.has(key)) return { key, value: toBytes(`header ${key}`, value) };
    throw new TypeError(`header ${key} is reserved; use an option such as delay, jobId, name or attempts instead`);
  });
}

function dueHeader(options: JobOptions): RecordHeader | null {
  const { runAt } = options;
  const delay = delayOf(options.delay);
  if (delay !== undefined && runAt !== undefined) throw new TypeError("pass either delay or runAt, not both");
  if (delay !== undefined) return header(SCHEDULE_HEADERS.delayMs, checkDuration("delay", delay));
  return runAt === undefined ? null : header(SCHEDULE_HEADERS.deliverAt, checkRunAt(runAt));
}

/** The broker checks the syntax of the expression and the time zone. */
function ruleHeaders(rule: ScheduleRule): RecordHeader[] {
  const forms = '{ cron: "0 9 * * *", tz? } or { every: milliseconds }';
  if (!isRecord(rule)) throw invalid("the rule of a schedule", forms, rule);
  checkOptionNames("the rule of a schedule", rule, ["cron", "tz", "every"]);
  // `getSchedules` returns null for the fields that a schedule does not use.
  const cron = rule.cron ?? undefined;
  const tz = rule.tz ?? undefined;
  const every = rule.every ?? undefined;
  if (every !== undefined && cron === undefined && tz === undefined) {
    return [header(SCHEDULE_HEADERS.everyMs, checkDuration("every", every, SCHEDULE_LIMITS.everyMsMin))];
  }
  if (cron === undefined || every !== undefined) throw new TypeError(`the rule of a schedule must be either ${forms}`);
  const zone = tz === undefined ? [] : [header(SCHEDULE_HEADERS.timezone, checkText("tz", tz))];
  return [header(SCHEDULE_HEADERS.cron, checkText("cron", cron)), ...zone];
}

/** Copies bytes, so that the caller can reuse them while the job waits to be sent. */
function toBytes(what: string, value: string | Uint8Array): Uint8Array {
  if (typeof value === "string" || types.isUint8Array(value)) return Buffer.from(value);
  throw invalid(what, "a string or a Uint8Array", value);
}
