import type { DecodedRecord, RecordHeader } from "@chronik/kafka-protocol";
import { countRemaining } from "@chronik/kafka-protocol/internal";
import { ClientError } from "../client-error.ts";
import type { Cluster } from "../cluster.ts";
import { readOffsetGaps } from "../topics/offset-gaps.ts";
import { findPartitions, keyOf } from "../topics/partitions.ts";
import { type Failure, failureIn, jobHeadersIn, jobIdIn, jobKeyOf } from "./dead-letter-headers.ts";
import { checkLimit, type DeadLetterLog, idOf, openDeadLetterLogs, parseId, readPages } from "./dead-letter-log.ts";
import { checkJobId } from "./job-entry.ts";
import type { QueueName } from "./names.ts";
import { PartialRead, type PartialResult } from "./partial-read.ts";
import { memoryOf } from "./record-pages.ts";

/** A job that failed for the last time and has not been sent back. */
export interface DeadLetter extends Failure {
  /** The position in the dead-letter topic, as `dead-<partition>-<offset>`. */
  readonly id: string;
  readonly key: Uint8Array | null;
  /** If the key is null too, the job was not copied and cannot be sent back. */
  readonly value: Uint8Array | null;
  /** The job's headers, without those about its failure. */
  readonly headers: readonly RecordHeader[];
  /** When the dead letter was written, in milliseconds since the Unix epoch. */
  readonly time: number;
}

/** A partition is assumed to belong to one queue if this many pages hold nothing else. */
const SAMPLE_PAGES = 4;

export interface OldestDeadLetters extends PartialResult {
  readonly letters: DeadLetter[];
  /** False if one of the limits was reached. */
  readonly isComplete: boolean;
}

/**
 * Returns the oldest dead letters of a queue, oldest first. It skips unavailable partitions, and ends with the dead
 * letter that takes the list to `bytesMax`.
 *
 * @throws ClientError
 */
export async function readOldestDeadLetters(
  cluster: Cluster,
  queue: QueueName,
  limit: number,
  bytesMax: number = Number.POSITIVE_INFINITY,
): Promise<OldestDeadLetters> {
  checkLimit(limit);
  await findPartitions(cluster, queue.topic);
  let oldest = new BoundedList(limit, bytesMax);
  const partitions = new PartialRead();
  for (const log of (await openDeadLetterLogs(cluster, queue, partitions)) ?? []) {
    const own = new BoundedList(limit, bytesMax);
    for await (const { letters } of partitions.pages(log, readPages(cluster, log))) {
      for (const record of letters) if (!own.isFull) own.add(toDeadLetter(log, record));
      if (own.isFull) break;
    }
    const sorted = [...oldest.letters, ...own.letters].sort((a, b) => a.time - b.time);
    oldest = new BoundedList(limit, bytesMax);
    for (const letter of sorted) if (!oldest.isFull) oldest.add(letter);
  }
  return { letters: oldest.letters, isComplete: !oldest.isFull, ...partitions.report };
}

class BoundedList {
  readonly letters: DeadLetter[] = [];
  readonly #limit: number;
  #bytesLeft: number;

  constructor(limit: number, bytesMax: number) {
    this.#limit = limit;
    this.#bytesLeft = bytesMax;
  }

  get isFull(): boolean {
    return this.letters.length >= this.#limit || this.#bytesLeft <= 0;
  }

  add(letter: DeadLetter): void {
    this.letters.push(letter);
    const { jobId, name, error, stack } = letter;
    this.#bytesLeft -= memoryOf(letter);
    for (const text of [jobId, name, error, stack]) this.#bytesLeft -= text?.length ?? 0;
  }
}

export interface DeadLetterCount extends PartialResult {
  readonly count: number;
  /** Whether a part was counted without being read. */
  readonly isEstimate: boolean;
}

/**
 * Counts a queue's dead letters in the available partitions. A shared topic is read to its end. In one that seems to
 * belong to the queue alone, only a sample is read, and the other offsets are counted.
 *
 * @throws ClientError
 */
export async function countDeadLetters(cluster: Cluster, topic: string, group: string): Promise<DeadLetterCount> {
  let count = 0;
  let isEstimate = false;
  const partitions = new PartialRead();
  for (const log of (await openDeadLetterLogs(cluster, { topic, group }, partitions)) ?? []) {
    const own = await partitions.read(log, () => countIn(cluster, log));
    count += own?.count ?? 0;
    isEstimate ||= own?.isEstimate ?? false;
  }
  return { count, isEstimate, ...partitions.report };
}

async function countIn(cluster: Cluster, log: DeadLetterLog): Promise<DeadLetterCount> {
  let count = 0;
  let pageCount = 0;
  let isShared = false;
  for await (const page of readPages(cluster, log)) {
    count += page.letters.length;
    if (page.letters.length > 0) pageCount++;
    isShared ||= page.isShared;
    if (isShared || pageCount < SAMPLE_PAGES) continue;
    const gaps = (await readOffsetGaps(cluster, [log])).get(keyOf(log));
    const unreadCount = countRemaining(log.progress, [page.nextOffset, log.end], gaps);
    return { count: count + unreadCount, isEstimate: unreadCount > 0 };
  }
  return { count, isEstimate: false };
}

export interface FoundLetter {
  readonly log: DeadLetterLog;
  readonly record: DecodedRecord;
}

/**
 * Like {@link searchLogs}, but requires the dead letter.
 *
 * @throws ClientError if there is none with this id.
 */
export async function findInLogs(
  cluster: Cluster,
  logs: readonly DeadLetterLog[],
  id: string,
  partitions: PartialRead,
): Promise<FoundLetter> {
  checkJobId(id);
  const found = await searchLogs(cluster, logs, id, partitions);
  if (found === null) throw unknownDeadLetter(id);
  return found;
}

/**
 * Returns the remaining dead letter that has this id, or else the newest one of the job that has it. The latter reads
 * all of them, one page at a time.
 *
 * @throws ClientError, also if the dead letter was not found and a partition is unavailable.
 */
export async function searchLogs(
  cluster: Cluster,
  logs: readonly DeadLetterLog[],
  id: string,
  partitions: PartialRead,
): Promise<FoundLetter | null> {
  const found = (await searchLogsFor(cluster, logs, [id], partitions)).get(id);
  if (found === undefined) partitions.requireComplete(id);
  return found ?? null;
}

/** Like {@link searchLogs}, but for several ids in one pass. Omits those that it does not find. */
export async function searchLogsFor(
  cluster: Cluster,
  logs: readonly DeadLetterLog[],
  ids: readonly string[],
  partitions: PartialRead,
): Promise<Map<string, FoundLetter>> {
  const found = new Map<string, FoundLetter>();
  const jobIds = new Set<string>();
  for (const id of new Set(ids)) {
    const letter = await readById(cluster, logs, id);
    if (letter === null) jobIds.add(id);
    else found.set(id, letter);
  }
  for (const log of jobIds.size > 0 ? logs : []) {
    for await (const { letters } of partitions.pages(log, readPages(cluster, log))) {
      for (const record of letters) {
        const id = jobIdIn(record.headers);
        if (id === null || !jobIds.has(id)) continue;
        if (record.timestamp >= (found.get(id)?.record.timestamp ?? record.timestamp)) found.set(id, { log, record });
      }
    }
  }
  return found;
}

async function readById(cluster: Cluster, logs: readonly DeadLetterLog[], id: string): Promise<FoundLetter | null> {
  const position = parseId(id);
  if (position === null) return null;
  const { partition, offset } = position;
  const log = logs.find((each) => each.partition === partition);
  if (log !== undefined) {
    for await (const { letters } of readPages(cluster, { ...log, end: Math.min(log.end, offset + 1) }, offset)) {
      if (letters[0] !== undefined) return { log, record: letters[0] };
    }
  }
  return null;
}

/** @throws ClientError if the queue has no remaining dead letter with this id, or of the job with this id. */
export async function findDeadLetter(cluster: Cluster, topic: string, group: string, id: string): Promise<DeadLetter> {
  await findPartitions(cluster, topic);
  const partitions = new PartialRead();
  const logs = await openDeadLetterLogs(cluster, { topic, group }, partitions);
  const { log, record } = await findInLogs(cluster, logs ?? [], id, partitions);
  return toDeadLetter(log, record);
}

export function unknownDeadLetter(id: string): ClientError {
  return new ClientError(
    "REFUSED",
    `the queue has no dead letter ${id}; it may have been sent back or discarded, or have expired`,
  );
}

/** Copies the bytes, because a view would keep the whole response in memory. */
function toDeadLetter(log: DeadLetterLog, record: DecodedRecord): DeadLetter {
  const { value, headers, timestamp: time } = record;
  const key = jobKeyOf(record);
  return {
    id: idOf(log, record),
    key: key && Buffer.from(key),
    value: value && Buffer.from(value),
    headers: jobHeadersIn(headers).map((each) => ({ key: each.key, value: each.value && Buffer.from(each.value) })),
    ...failureIn(headers),
    time,
  };
}
