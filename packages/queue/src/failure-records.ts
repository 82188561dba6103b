/** Builds the records that a worker writes for a failed job: its dead letter, or the copy that is retried. */
import { createHash } from "node:crypto";
import { type ConsumedRecord, ERROR_HEADER_PREFIX, jobKeyOf, type SentRecord } from "@chronik/client";
import type { RecordHeader } from "@chronik/kafka-protocol";
import { RETRY_ID_PREFIX, SCHEDULE_HEADERS } from "@chronik/kafka-protocol/internal";
import { plainMessageOf, publicError } from "./connect.ts";
import { QUEUE_HEADERS } from "./headers.ts";
import { assignedIdOf, hasAmbiguousId, hasOwnBackoff, retryHeader, totalDeliveriesOf } from "./job.ts";

export interface Failure {
  readonly record: ConsumedRecord;
  readonly deliveryCount: number;
  readonly group: string;
  readonly jobId: string;
  /** Number of attempts of all copies, including the one that has failed. */
  readonly attemptCount: number;
  readonly error: Error;
}

const MESSAGE_LENGTH_MAX = 1000;
const STACK_LENGTH_MAX = 4000;
/**
 * Another failure of the original schedules no second copy only while the first one waits. A delivered copy cannot
 * take its place: an unclean election may have lost it, or a reset of the group may replay only the original.
 */
const DEDUP_MS = 0;
const OF_RETRIES = [
  QUEUE_HEADERS.attempts,
  QUEUE_HEADERS.attemptsMade,
  QUEUE_HEADERS.backoff,
  QUEUE_HEADERS.jitter,
  QUEUE_HEADERS.keepOutcome,
  QUEUE_HEADERS.keepIdMs,
  QUEUE_HEADERS.idVersion,
];
/** A copy keeps the deduplication id, so that the worker that finishes it can free that. */
const OF_SCHEDULE: ReadonlySet<string> = new Set(
  Object.values(SCHEDULE_HEADERS).filter((name) => name !== SCHEDULE_HEADERS.dedupId),
);

/** Converts what a handler has thrown to an error. Returns a generic one if reading its properties throws. */
export function toReadableError(thrown: unknown): Error {
  try {
    const error = publicError(thrown);
    stackOf(error, `${error.name}: ${messageOf(error)}`);
    return error;
  } catch {
    return new Error("the handler threw a value whose name, message or stack cannot be read");
  }
}

/** Returns the message and the stack trace of a readable error, at the lengths that are stored. */
export function describeError(error: Error): { readonly message: string; readonly stack: string } {
  const message = truncate(messageOf(error), MESSAGE_LENGTH_MAX);
  return { message, stack: stackOf(error, message) };
}

export function toDeadLetter({ record, group, deliveryCount, error }: Failure): SentRecord {
  const { topic, partition, offset, value } = record;
  const { message, stack } = describeError(error);
  const fields = {
    topic,
    partition,
    offset,
    group,
    "delivery.count": totalDeliveriesOf(record, deliveryCount),
    message,
  };
  // If the record is itself a dead letter, some of its headers describe another queue.
  const omitted: string[] = [
    QUEUE_HEADERS.originalKey,
    SCHEDULE_HEADERS.dedupId,
    // Readers add this to the delivery count, which already includes it.
    ...(hasOwnBackoff(record) ? [] : [QUEUE_HEADERS.attemptsMade]),
    ...(assignedIdOf(record) === null ? [QUEUE_HEADERS.originalId, SCHEDULE_HEADERS.jobId] : []),
    ...OF_RETRIES.filter((name) => retryHeader(record, name) === null),
  ];
  const own = record.headers.filter(({ key }) => !key.startsWith(ERROR_HEADER_PREFIX) && !omitted.includes(key));
  const headers = withHeaders(own, {
    ...Object.fromEntries(Object.entries(fields).map(([name, text]) => [ERROR_HEADER_PREFIX + name, text])),
    [QUEUE_HEADERS.errorStack]: stack,
  });
  return { key: jobKeyOf(record), value, headers };
}

/**
 * Returns a copy that only the failed group runs.
 *
 * @param isCompacted Whether the topic may be compacted. With the job's key, the copy would then supersede newer jobs.
 */
export function toCopy(failure: Failure, isCompacted: boolean): SentRecord {
  const { record, group, jobId, attemptCount } = failure;
  const own = record.headers.filter(({ key }) => !OF_SCHEDULE.has(key) && key !== QUEUE_HEADERS.originalKey);
  const headers = withHeaders(own, {
    [QUEUE_HEADERS.originalId]: jobId,
    ...(hasAmbiguousId(record) && { [QUEUE_HEADERS.customId]: "true" }),
    [QUEUE_HEADERS.attemptsMade]: attemptCount,
    [QUEUE_HEADERS.group]: group,
  });
  const key = jobKeyOf(record);
  if (key === null || !isCompacted) return { key, value: record.value, headers };
  headers.push({ key: QUEUE_HEADERS.originalKey, value: key });
  return { key: Buffer.from(copyIdOf(failure)), value: record.value, headers };
}

/** Adds to a copy the headers that the schedule topic requires. */
export function toScheduledCopy(failure: Failure, copy: SentRecord, delayMs: number): SentRecord {
  const headers = withHeaders(copy.headers, {
    [SCHEDULE_HEADERS.jobId]: copyIdOf(failure),
    [SCHEDULE_HEADERS.dedupMs]: DEDUP_MS,
    [SCHEDULE_HEADERS.delayMs]: delayMs,
  });
  return { ...copy, headers };
}

/** Every delivery of one record to one group yields the same id. */
function copyIdOf({ record: { partition, offset, timestamp }, group }: Failure): string {
  // The timestamp tells apart the records of a topic that was created again. A group id may be too long for a job id.
  const digest = createHash("sha256").update(`${partition}:${offset}:${timestamp}:${group}`).digest("hex");
  return `${RETRY_ID_PREFIX}${digest.slice(0, 32)}`;
}

function stackOf(error: Error, message: string): string {
  const { stack } = error;
  const causeText = causeTextOf(error);
  // A long message would leave no space for the frames.
  const text = String(stack ?? message).replace(String(error.message), () =>
    truncate(String(error.message), MESSAGE_LENGTH_MAX),
  );
  return truncate(text, STACK_LENGTH_MAX - causeText.length) + causeText;
}

/** The message of the cause says why a `fetch()` failed. Its other fields could hold credentials. */
function causeTextOf(error: Error): string {
  try {
    const { cause } = error;
    if (plainMessageOf(cause) === null) return "";
    return `\nCaused by: ${truncate(messageOf(publicError(cause)), MESSAGE_LENGTH_MAX)}`;
  } catch {
    return "\nCaused by a value that cannot be read";
  }
}

/** An `AggregateError`, which Node.js throws if no address of a host accepts a connection, often has no message. */
function messageOf(error: Error): string {
  const { errors } = error as Partial<AggregateError>;
  const parts = Array.isArray(errors) ? errors.map((each) => String(publicError(each).message)) : [];
  return String(error.message) || parts.filter((part) => part !== "").join("; ") || String(error.name);
}

/** Does not split a surrogate pair. */
function truncate(text: string, lengthMax: number): string {
  return text.slice(0, (text.codePointAt(lengthMax - 1) ?? 0) > 0xffff ? lengthMax - 1 : lengthMax);
}

/** Appends headers, and removes earlier ones with their names. */
function withHeaders(headers: readonly RecordHeader[], added: Record<string, string | number>): RecordHeader[] {
  return [
    ...headers.filter(({ key }) => !Object.hasOwn(added, key)),
    ...Object.entries(added).map(([key, text]) => ({ key, value: Buffer.from(String(text)) })),
  ];
}
