import type { RecordHeader } from "@chronik/kafka-protocol";
import { countRemaining } from "@chronik/kafka-protocol/internal";
import { ClientError } from "../client-error.ts";
import type { Cluster } from "../cluster.ts";
import type { ConsumedRecord } from "../records/partition-reader.ts";
import { findPartitions } from "../topics/partitions.ts";
import { type Failure, failureIn, jobHeadersIn } from "./dead-letter-headers.ts";
import { checkLimit, type DeadLetterLog, idOf, openDeadLetterLogs, readPages } from "./dead-letter-log.ts";

/** A job that failed for the last time and has not been sent back. */
export interface DeadLetter extends Failure {
  /** The position in the dead-letter topic, as `partition:offset`. */
  readonly id: string;
  readonly key: Uint8Array | null;
  /** If the key is null too, the job was not copied and cannot be sent back. */
  readonly value: Uint8Array | null;
  /** The job's headers, without those about its failure. */
  readonly headers: readonly RecordHeader[];
  /** When the dead letter was written, in milliseconds since the Unix epoch. */
  readonly time: number;
}

/** A partition is assumed to belong to one queue if this many fetches, of up to 1 MiB each, return nothing else. */
const SAMPLE_PAGES = 4;

/**
 * Returns the oldest dead letters of a queue, oldest first. `limit` is 100 by default.
 *
 * @throws ClientError
 */
export async function listDeadLetters(
  cluster: Cluster,
  topic: string,
  group: string,
  { limit = 100 }: { readonly limit?: number | undefined } = {},
): Promise<DeadLetter[]> {
  checkLimit(limit);
  await findPartitions(cluster, topic);
  let oldest: DeadLetter[] = [];
  for (const log of await openDeadLetterLogs(cluster, { topic, group })) {
    const own: DeadLetter[] = [];
    for await (const { letters } of readPages(cluster, log)) {
      for (const record of letters.slice(0, limit - own.length)) own.push(toDeadLetter(record));
      if (own.length === limit) break;
    }
    oldest = [...oldest, ...own].sort((a, b) => a.time - b.time).slice(0, limit);
  }
  return oldest;
}

/**
 * Returns the number of a queue's dead letters. A shared topic is read to its end. In one that seems to belong to the
 * queue alone, only a sample is read, and the other offsets are counted.
 *
 * @throws ClientError
 */
export async function countDeadLetters(cluster: Cluster, topic: string, group: string): Promise<number> {
  let count = 0;
  for (const log of await openDeadLetterLogs(cluster, { topic, group })) count += await countIn(cluster, log);
  return count;
}

async function countIn(cluster: Cluster, log: DeadLetterLog): Promise<number> {
  let [count, pageCount, isShared] = [0, 0, false];
  for await (const page of readPages(cluster, log)) {
    count += page.letters.length;
    if (page.letters.length > 0) pageCount++;
    isShared ||= page.isShared;
    if (isShared || pageCount < SAMPLE_PAGES) continue;
    return count + countRemaining(log.progress, [page.nextOffset, log.end]);
  }
  return count;
}

/**
 * Returns one remaining dead letter, and its partition.
 *
 * @throws ClientError if there is none with this id.
 */
export async function findInLogs(
  cluster: Cluster,
  logs: readonly DeadLetterLog[],
  id: string,
): Promise<{ readonly log: DeadLetterLog; readonly record: ConsumedRecord }> {
  const match = typeof id === "string" ? /^(\d{1,9}):(\d{1,15})$/.exec(id) : null;
  if (match === null) {
    throw new ClientError("REFUSED", `the id of a dead letter is a string like "0:12", but is ${JSON.stringify(id)}`);
  }
  const [log, offset] = [logs[Number(match[1])], Number(match[2])];
  if (log !== undefined) {
    for await (const { letters } of readPages(cluster, { ...log, end: Math.min(log.end, offset + 1) }, offset)) {
      if (letters[0] !== undefined) return { log, record: letters[0] };
    }
  }
  throw unknownDeadLetter(id);
}

/** @throws ClientError if the queue has no remaining dead letter with this id. */
export async function findDeadLetter(cluster: Cluster, topic: string, group: string, id: string): Promise<DeadLetter> {
  await findPartitions(cluster, topic);
  const logs = await openDeadLetterLogs(cluster, { topic, group });
  return toDeadLetter((await findInLogs(cluster, logs, id)).record);
}

export function unknownDeadLetter(id: string): ClientError {
  return new ClientError("REFUSED", `the queue has no dead letter ${id}; it may have been sent back, or have expired`);
}

/** Copies the bytes, because a view would keep the whole response in memory. */
function toDeadLetter(record: ConsumedRecord): DeadLetter {
  const { key, value, headers, timestamp: time } = record;
  return {
    id: idOf(record),
    key: key && Buffer.from(key),
    value: value && Buffer.from(value),
    headers: jobHeadersIn(headers).map((each) => ({ key: each.key, value: each.value && Buffer.from(each.value) })),
    ...failureIn(headers),
    time,
  };
}
