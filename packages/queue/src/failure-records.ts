/** Builds the records that a worker writes for a failed job: its dead letter, or the copy that is retried. */
import { createHash } from "node:crypto";
import type { ConsumedRecord, SentRecord } from "@chronik/client";
import type { RecordHeader } from "@chronik/kafka-protocol";
import { SCHEDULE_HEADERS } from "@chronik/kafka-protocol/internal";
import { QUEUE_HEADERS } from "./headers.ts";
import { ERROR_HEADER_PREFIX } from "./job.ts";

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
/** For this long after a copy is delivered, another failure of its original schedules no second copy. */
const DEDUP_MS = 600_000;
const OF_SCHEDULE: ReadonlySet<string> = new Set(Object.values(SCHEDULE_HEADERS));

export function toDeadLetter({ record, group, deliveryCount, error }: Failure): SentRecord {
  const { topic, partition, offset, key, value } = record;
  const message = String(error.message).slice(0, MESSAGE_LENGTH_MAX);
  const fields = { topic, partition, offset, group, "delivery.count": deliveryCount, message };
  const own = record.headers.filter(({ key }) => !key.startsWith(ERROR_HEADER_PREFIX));
  const headers = withHeaders(own, {
    ...Object.fromEntries(Object.entries(fields).map(([name, text]) => [ERROR_HEADER_PREFIX + name, text])),
    [QUEUE_HEADERS.errorStack]: String(error.stack ?? message).slice(0, STACK_LENGTH_MAX),
  });
  return { key, value, headers };
}

/** Returns a copy that only the failed group runs. */
export function toCopy({ record, group, jobId, attemptCount }: Failure): SentRecord {
  const own = record.headers.filter(({ key }) => !OF_SCHEDULE.has(key));
  const headers = withHeaders(own, {
    [QUEUE_HEADERS.originalId]: jobId,
    [QUEUE_HEADERS.attemptsMade]: attemptCount,
    [QUEUE_HEADERS.group]: group,
  });
  return { key: record.key, value: record.value, headers };
}

/** Returns the copy for the schedule topic. Every delivery of one record to one group yields the same id. */
export function toScheduledCopy(failure: Failure, delayMs: number): SentRecord {
  const { partition, offset, timestamp } = failure.record;
  // The timestamp tells apart the records of a topic that was created again. A group id may be too long for a job id.
  const digest = createHash("sha256").update(`${partition}:${offset}:${timestamp}:${failure.group}`).digest("hex");
  const copy = toCopy(failure);
  const headers = withHeaders(copy.headers, {
    [SCHEDULE_HEADERS.jobId]: `retry:${digest.slice(0, 32)}`,
    [SCHEDULE_HEADERS.dedupMs]: DEDUP_MS,
    [SCHEDULE_HEADERS.delayMs]: delayMs,
  });
  return { ...copy, headers };
}

/** Appends headers, and removes earlier ones with their names. */
function withHeaders(headers: readonly RecordHeader[], added: Record<string, string | number>): RecordHeader[] {
  return [
    ...headers.filter(({ key }) => !Object.hasOwn(added, key)),
    ...Object.entries(added).map(([key, text]) => ({ key, value: Buffer.from(String(text)) })),
  ];
}
