/** Merges the delayed jobs, the retries and the schedules of a deleted schedule topic. */
import {
  canceledKeyIn,
  decodeScheduledValue,
  type Payload,
  SCHEDULE_KEYS,
  SCHEDULE_TYPES,
  type StoredJob,
  type StoredRepeating,
  scheduledJobIdIn,
} from "@chronik/broker/internal";
import { type Cluster, headersOf, POSITION, QUEUE_HEADERS, type SentRecord, textOf } from "@chronik/client";
import { type DecodedRecord, decodeRecords } from "@chronik/kafka-protocol";
import { SCHEDULE_HEADERS as HEADERS, RETRY_ID_PREFIX } from "@chronik/kafka-protocol/internal";
import {
  type Copy,
  idPrefixOf,
  type Merge,
  readTopic,
  restoredIdOf,
  withHeaders,
  withRestoredId,
  writerOf,
} from "./copies.ts";

/** These refer to the deleted schedule topic, or are set again. */
const WITHOUT_SCHEDULING = Object.fromEntries(
  [...Object.values(HEADERS), QUEUE_HEADERS.idVersion].map((name) => [name, null]),
);

/** Returns the keys that were written to a schedule topic, and those that a cancellation did not find. */
export async function readUsedKeys(cluster: Cluster, topic: string): Promise<Set<string>> {
  const keys = new Set<string>();
  for await (const { records } of readTopic(cluster, topic)) {
    for (const key of records.map(keyTextOf)) keys.add(canceledKeyIn(key) ?? key);
  }
  return keys;
}

/** Whether the id was used or canceled after the deletion. A position then meant a job of the re-created queue. */
function isJobSuperseded(merge: Merge, id: string): boolean {
  return !POSITION.test(id) && isSuperseded(merge, SCHEDULE_KEYS.job(id));
}

/** Returns the request to schedule a job. The broker ignores it if the id is taken, so it can be repeated. */
function toScheduled(job: SentRecord, storedId: string, dueMs: number, dedupMs: number): SentRecord {
  const request = { [HEADERS.jobId]: storedId, [HEADERS.deliverAt]: dueMs, [HEADERS.dedupMs]: dedupMs };
  return { key: job.key, value: job.value, headers: withHeaders(job.headers, { ...WITHOUT_SCHEDULING, ...request }) };
}

/** Returns the number of jobs and schedules. */
export async function mergeScheduledJobs(merge: Merge, copy: Copy): Promise<number> {
  const { cluster } = merge;
  const lastOffsets = new Map<string, number>();
  for await (const { records } of readTopic(cluster, copy.name)) {
    for (const record of records) {
      if (record.value === null) lastOffsets.delete(keyTextOf(record));
      else lastOffsets.set(keyTextOf(record), record.offset);
    }
  }
  const write = writerOf(cluster, copy.topic);
  let count = 0;
  for await (const { records } of readTopic(cluster, copy.name)) {
    const requests = records
      .filter((record) => lastOffsets.get(keyTextOf(record)) === record.offset)
      .flatMap((record) => requestsFor(merge, copy, record).map((request) => ({ ...record, ...request })));
    await write(requests);
    count += requests.length;
  }
  return count;
}

function requestsFor(merge: Merge, copy: Copy, record: DecodedRecord): SentRecord[] {
  const key = keyTextOf(record);
  const stored = decodeScheduledValue(record.value!);
  if (stored.type === SCHEDULE_TYPES.takenId) return [];
  if (stored.type === SCHEDULE_TYPES.repeating) return isSuperseded(merge, key) ? [] : [toSchedule(stored)];
  if (stored.type === SCHEDULE_TYPES.job) {
    const storedId = scheduledJobIdIn(key) ?? idPrefixOf(copy) + key;
    return requestsForJob(merge, withHeaderNames(stored.payload), storedId, stored);
  }
  // The restore has left in the outbox only the jobs that the queue had not received.
  return stored.batches
    .flatMap(({ bytes }) => decodeRecords(bytes, 0, { lossless: true }))
    .flatMap((job, index) => {
      const storedId = textOf(job.headers, HEADERS.jobId) ?? `${idPrefixOf(copy)}${key}:${index}`;
      return requestsForJob(merge, job, storedId, { dueMs: stored.dueMs, dedupMs: 0 });
    });
}

function requestsForJob(
  merge: Merge,
  job: SentRecord,
  storedId: string,
  { dueMs, dedupMs }: Pick<StoredJob, "dueMs" | "dedupMs">,
): SentRecord[] {
  const id = (storedId.startsWith(RETRY_ID_PREFIX) ? textOf(job.headers, QUEUE_HEADERS.originalId) : null) ?? storedId;
  const restoredId = restoredIdOf(merge, storedId);
  // The second case is a job that an interrupted merge has written. It may have run since.
  if (isJobSuperseded(merge, id) || merge.usedKeys.has(SCHEDULE_KEYS.job(restoredId))) return [];
  const headers = id === storedId ? job.headers : withRestoredId(merge, job.headers, id);
  return [toScheduled({ ...job, headers }, restoredId, dueMs, dedupMs)];
}

function toSchedule({ id, repeat, dueMs, payload }: StoredRepeating): SentRecord {
  const job = withHeaderNames(payload);
  const headers = withHeaders(job.headers, {
    [HEADERS.scheduleId]: id,
    [HEADERS.cron]: repeat.cron,
    [HEADERS.timezone]: repeat.timezone,
    [HEADERS.everyMs]: repeat.everyMs,
    [HEADERS.deliverAt]: dueMs,
  });
  return { ...job, headers };
}

function isSuperseded({ usedKeys, superseded }: Merge, key: string): boolean {
  if (usedKeys.has(key)) superseded.add(key);
  return usedKeys.has(key);
}

function withHeaderNames({ key, value, headers }: Payload): SentRecord {
  return { key, value, headers: headersOf({ headers: headers.map((each) => ({ ...each, name: each.keyBytes! })) }) };
}

export function keyTextOf({ key }: DecodedRecord): string {
  return Buffer.from(key!).toString();
}
