/** The headers of a dead letter: Kafka's (KIP-1191), and those that a queue's worker adds. */
import { randomUUID } from "node:crypto";
import type { DecodedRecord, RecordHeader } from "@chronik/kafka-protocol";
import { SCHEDULE_HEADERS } from "@chronik/kafka-protocol/internal";
import type { SentRecord } from "../records/record-sender.ts";
import { QUEUE_HEADERS } from "./names.ts";

/** The prefix of the headers with which Kafka describes a dead letter. */
export const ERROR_HEADER_PREFIX = "__dlq.errors.";
const FAILURE_HEADERS: ReadonlySet<string> = new Set([
  QUEUE_HEADERS.errorStack,
  QUEUE_HEADERS.attemptsMade,
  QUEUE_HEADERS.group,
  QUEUE_HEADERS.redriveId,
  QUEUE_HEADERS.originalKey,
]);
/**
 * The headers that request scheduling. A job can have them if it was added before its topic had a schedule topic. They
 * are removed when it is sent back, because the topic would now reject it.
 */
export const REQUEST_HEADERS: ReadonlySet<string> = new Set([
  QUEUE_HEADERS.idVersion,
  SCHEDULE_HEADERS.delayMs,
  SCHEDULE_HEADERS.deliverAt,
  SCHEDULE_HEADERS.cron,
  SCHEDULE_HEADERS.everyMs,
  SCHEDULE_HEADERS.cancel,
]);

/** Which job failed, why and how often. A field is null if the dead letter lacks its header. */
export interface Failure {
  /** The id under which workers ran the job. */
  readonly jobId: string | null;
  readonly name: string | null;
  readonly error: string | null;
  /** Only a dead letter that a worker wrote has a stack trace. */
  readonly stack: string | null;
  readonly attempts: number | null;
}

/** Returns whether a record of a dead-letter topic is a job of this topic that failed in this group. */
export function isFailureOf(headers: readonly RecordHeader[], topic: string, group: string): boolean {
  return (
    textOf(headers, `${ERROR_HEADER_PREFIX}topic`) === topic && textOf(headers, `${ERROR_HEADER_PREFIX}group`) === group
  );
}

export function jobIdIn(headers: readonly RecordHeader[]): string | null {
  return assignedIdIn(headers) ?? positionIn(headers);
}

export function failureIn(headers: readonly RecordHeader[]): Failure {
  const deliveries = countOf(headers, `${ERROR_HEADER_PREFIX}delivery.count`);
  return {
    jobId: jobIdIn(headers),
    name: textOf(headers, QUEUE_HEADERS.name),
    error: textOf(headers, `${ERROR_HEADER_PREFIX}message`),
    stack: textOf(headers, QUEUE_HEADERS.errorStack),
    attempts: deliveries === null ? null : deliveries + (countOf(headers, QUEUE_HEADERS.attemptsMade) ?? 0),
  };
}

/** Returns the headers of the job itself, without those about its failure and its past attempts. */
export function jobHeadersIn(headers: readonly RecordHeader[]): RecordHeader[] {
  return headers.filter(({ key }) => !key.startsWith(ERROR_HEADER_PREFIX) && !FAILURE_HEADERS.has(key));
}

/** Returns the job's own key. A copy of a job in a compacted topic has another. */
export function jobKeyOf({ key, headers }: DecodedRecord): Uint8Array | null {
  return headers.findLast((header) => header.key === QUEUE_HEADERS.originalKey)?.value ?? key;
}

/** Returns the record with which only one group runs a job again, with its id and all its attempts. */
export function redriveRecord(letter: DecodedRecord, group: string, isCompacted: boolean): SentRecord {
  const { value } = letter;
  const position = assignedIdIn(letter.headers) === null ? positionIn(letter.headers) : null;
  const id = position === null ? [] : [{ key: QUEUE_HEADERS.originalId, value: Buffer.from(position) }];
  const own = jobHeadersIn(letter.headers).filter(({ key }) => !REQUEST_HEADERS.has(key));
  const headers = [...own, ...id, { key: QUEUE_HEADERS.group, value: Buffer.from(group) }];
  if (textOf(own, QUEUE_HEADERS.keepOutcome) !== null)
    headers.push({ key: QUEUE_HEADERS.redriveId, value: Buffer.from(randomUUID()) });
  const key = jobKeyOf(letter);
  if (!isCompacted || key === null) return { key, value, headers };
  // With its own key, the record would supersede a newer job.
  return {
    key: Buffer.from(randomUUID()),
    value,
    headers: [...headers, { key: QUEUE_HEADERS.originalKey, value: key }],
  };
}

function assignedIdIn(headers: readonly RecordHeader[]): string | null {
  return textOf(headers, QUEUE_HEADERS.originalId) ?? textOf(headers, SCHEDULE_HEADERS.jobId);
}

/** Returns the position of the failed record, which is the id of a job that has no other. */
function positionIn(headers: readonly RecordHeader[]): string | null {
  const [partition, offset] = ["partition", "offset"].map((name) => textOf(headers, ERROR_HEADER_PREFIX + name));
  return partition === null || offset === null ? null : `${partition}:${offset}`;
}

/** The last header of a name counts, because the job's own headers come first. */
export function textOf(headers: readonly RecordHeader[], name: string): string | null {
  const value = headers.findLast(({ key }) => key === name)?.value;
  return value ? Buffer.from(value.buffer, value.byteOffset, value.length).toString() : null;
}

export function countOf(headers: readonly RecordHeader[], name: string): number | null {
  const text = textOf(headers, name) ?? "";
  return /^\d{1,9}$/.test(text) ? Number(text) : null;
}
