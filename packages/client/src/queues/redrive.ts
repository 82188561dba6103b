/** Sends dead letters back to their queue. Each batch is written first and recorded afterwards: at least once. */
import { type DecodedRecord, errorCodes } from "@chronik/kafka-protocol";
import { mergeRanges, type OffsetRange, partitionOf, type RedriveProgress } from "@chronik/kafka-protocol/internal";
import { ClientError } from "../client-error.ts";
import { type Cluster, RETRY_TIMEOUT_MS, withRetries } from "../cluster.ts";
import { RecordSender } from "../records/record-sender.ts";
import { isTooLarge } from "../records/write-batch.ts";
import { findPartitions, type TopicPartition } from "../topics/partitions.ts";
import { redriveRecord } from "./dead-letter-headers.ts";
import { checkLimit, type DeadLetterLog, idOf, isRemaining, openDeadLetterLogs, readPages } from "./dead-letter-log.ts";
import { checkTime, rangesToRemove, removeInTurn } from "./dead-letter-removal.ts";
import { findInLogs, unknownDeadLetter } from "./dead-letters.ts";
import type { QueueName } from "./names.ts";
import { checkComplete, PartialRead, type PartialResult } from "./partial-read.ts";
import { readGroupConfigs } from "./queue-configs.ts";
import { memoryOf } from "./record-pages.ts";
import { addProgress } from "./redrive-progress.ts";
import { RedrivenIds } from "./redriven-ids.ts";
import { mayBeCompacted, withGzipFallback } from "./rewrite-job.ts";

export interface RedriveOptions {
  /** Sends back only this dead letter, or the newest one of the job with this id. */
  readonly id?: string | undefined;
  /** The `time` that the dead letter `id` must have. Ids are reused if their topic is recreated or loses records. */
  readonly timeMs?: number | undefined;
  /** Maximum number of dead letters, oldest first in each partition. Default: all. */
  readonly limit?: number | undefined;
  /** Stops before the next batch. The batch in flight is sent and recorded, so that its jobs are not sent again. */
  readonly signal?: AbortSignal | undefined;
}

export interface RedriveResult extends PartialResult {
  readonly sent: number;
  /** Dead letters with neither a key nor a value. They hold no job to send, and are no longer counted or listed. */
  readonly skipped: number;
}

/** Bounds the duplicates after an interruption. */
const BATCH_LETTERS = 500;
/** Half of a send buffer. A batch is sent when the buffers are empty, so it fits, as does one record of any size. */
const BATCH_BYTES = 16 * 1024 * 1024;
/** Each dead letter that the queue rejects takes space in the progress. */
const REJECTIONS_MAX = 100;
/** So does each one whose key selects an offline partition. After this many, the rest of their log remains too. */
const HELD_MAX = 50;

/**
 * Sends dead letters back to a queue, where only `group` runs them. A job that fails again meanwhile is not sent twice.
 * The dead letters that are in an unavailable partition, or whose key selects one, remain.
 *
 * @throws ClientError. The dead letters that were not sent remain.
 */
export async function redrive(
  cluster: Cluster,
  topic: string,
  group: string,
  { id, timeMs, limit = Number.POSITIVE_INFINITY, signal }: RedriveOptions = {},
): Promise<RedriveResult> {
  checkLimit(limit);
  const targets = await findPartitions(cluster, topic);
  const partitions = new PartialRead();
  const logs = await openDeadLetterLogs(cluster, { topic, group }, partitions, RETRY_TIMEOUT_MS);
  if (logs === null) throw noDeadLetterTopic(group);
  const isCompacted = await withRetries(() => mayBeCompacted(cluster, topic));
  const online = await partitions.findOnline(cluster, targets);
  // If no partition is online, there is nothing to continue with, so the senders wait for an election.
  const offline = online.length === 0 ? [] : targets.filter((key) => !online.includes(key));
  const run = new Redrive(cluster, { topic, group }, { isCompacted, count: targets.length, offline }, partitions);
  const start = () => (id === undefined ? run.sendAll(logs, limit, signal) : run.sendOne(logs, id, timeMs));
  try {
    await removeInTurn({ topic, group }, start);
    const result = run.result();
    // The default dead-letter topic is found for a mistyped group too.
    const isSuspect = result.sent + result.skipped === 0 && group !== topic;
    if (isSuspect && (await readGroupConfigs(cluster, group)).length === 0) throw noDeadLetterTopic(group);
    return id === undefined ? { ...result, ...partitions.report } : result;
  } catch (error) {
    const { sent } = run;
    if (!(error instanceof ClientError) || sent === 0) throw error;
    const message = `${error.message}; ${sent} of the dead letters had been sent back`;
    throw new ClientError(error.code, message, {
      cause: error,
      ...(error.kafkaCode && { kafkaCode: error.kafkaCode }),
    });
  }
}

function noDeadLetterTopic(group: string): ClientError {
  return new ClientError("REFUSED", `group ${group} has no dead-letter topic; check the name of the group`);
}

/** The queue's topic. */
interface Target {
  readonly isCompacted: boolean;
  /** Number of partitions. */
  readonly count: number;
  readonly offline: readonly TopicPartition[];
}

class Redrive {
  sent = 0;
  #skipped = 0;
  /** Number of dead letters that remain because their key selects an offline partition. */
  #held = 0;
  readonly #cluster: Cluster;
  readonly #group: string;
  readonly #target: Target;
  readonly #partitions: PartialRead;
  readonly #plain: RecordSender;
  readonly #compressed: RecordSender;
  readonly #ids: RedrivenIds;
  /** The dead letters that the queue's topic does not accept. They must not block the others. */
  readonly #rejections: { readonly id: string; readonly error: ClientError }[] = [];
  #mayCommit = false;

  constructor(cluster: Cluster, { topic, group }: QueueName, target: Target, partitions: PartialRead) {
    this.#cluster = cluster;
    this.#group = group;
    this.#target = target;
    this.#partitions = partitions;
    this.#plain = new RecordSender(cluster, topic, "none", { createsTopic: false });
    this.#compressed = new RecordSender(cluster, topic, "gzip", { createsTopic: false });
    this.#ids = new RedrivenIds(cluster, { topic, group });
  }

  /** @throws ClientError if the queue rejected a dead letter. */
  result(): RedriveResult {
    const [first, ...others] = this.#rejections;
    if (first === undefined) return { sent: this.sent, skipped: this.#skipped };
    const more = others.length === 0 ? "" : ` and ${others.length} more`;
    const message = `the queue rejected dead letter ${first.id}${more}: ${first.error.message}`;
    throw new ClientError("REFUSED", message, { cause: first.error, kafkaCode: first.error.kafkaCode! });
  }

  async sendOne(logs: readonly DeadLetterLog[], id: string, timeMs: number | undefined): Promise<void> {
    const { log, record } = await findInLogs(this.#cluster, logs, id, this.#partitions);
    checkTime({ log, record }, timeMs);
    const progress = await this.#refresh(log);
    if (!isRemaining(progress, record.offset)) throw unknownDeadLetter(id);
    const ranges = await rangesToRemove(this.#cluster, { ...log, progress }, record.offset);
    await this.#sendBatch(log, [record], ranges);
    if (this.#held > 0) checkComplete(this.#partitions.report);
  }

  async sendAll(logs: readonly DeadLetterLog[], limit: number, signal: AbortSignal | undefined): Promise<void> {
    const batchLetters = this.#target.offline.length > 0 ? HELD_MAX : BATCH_LETTERS;
    const lettersLeft = () => limit - this.sent - this.#skipped - this.#held;
    nextLog: for (const log of logs) {
      const heldBefore = this.#held;
      let from = 0;
      for await (const { letters, nextOffset } of this.#partitions.pages(log, readPages(this.#cluster, log))) {
        for (let index = 0; index < letters.length;) {
          const batch = takeBatch(letters, index, Math.min(batchLetters, lettersLeft()));
          index += batch.length;
          const to = letters[index]?.offset ?? nextOffset;
          const progress = await this.#refresh(log);
          const remaining = batch.filter(({ offset }) => isRemaining(progress, offset));
          signal?.throwIfAborted();
          await this.#sendBatch(log, remaining, [[from, to]]);
          from = to;
          if (lettersLeft() === 0 || this.#rejections.length >= REJECTIONS_MAX) return;
          if (this.#held - heldBefore >= HELD_MAX) continue nextLog;
        }
      }
    }
  }

  /** Returns the current progress, which another operator may have advanced. */
  async #refresh(log: DeadLetterLog): Promise<RedriveProgress> {
    // A client that may not commit must fail before it sends anything, or each of its calls would repeat the jobs.
    const progress = await addProgress(this.#cluster, log, log.progress, !this.#mayCommit);
    this.#mayCommit = true;
    return progress;
  }

  /** Sends dead letters, and adds `ranges` to the progress, except for the dead letters that were not sent. */
  async #sendBatch(log: DeadLetterLog, letters: readonly DecodedRecord[], ranges: RedriveProgress): Promise<void> {
    const results = await Promise.allSettled(letters.map((letter) => this.#send(letter)));
    const failures = results.flatMap((result, index) =>
      result.status === "rejected" ? [{ letter: letters[index]!, error: result.reason as unknown }] : [],
    );
    const isDone = results.map((result) => result.status === "fulfilled" && result.value);
    const unsent = letters.filter((_, index) => !isDone[index]).map(({ offset }) => offset);
    await addProgress(this.#cluster, log, mergeRanges(ranges.flatMap((range) => without(range, unsent))));
    for (const { letter, error } of failures) {
      if (!isRejection(error)) throw error;
      this.#rejections.push({ id: idOf(log, letter), error });
    }
  }

  /** Returns false if the dead letter must remain. */
  async #send(letter: DecodedRecord): Promise<boolean> {
    if (letter.key === null && letter.value === null) {
      this.#skipped++;
      return true;
    }
    const record = redriveRecord(letter, this.#group, this.#target.isCompacted);
    const { count, offline } = this.#target;
    const blocked = offline.find(
      ({ partition }) => record.key !== null && partitionOf(record.key, count) === partition,
    );
    if (blocked !== undefined) {
      this.#partitions.skipIfOffline(blocked);
      this.#held++;
      return false;
    }
    if (!(await this.#ids.send(letter, record))) {
      await withGzipFallback(record, (compression) =>
        (compression === "none" ? this.#plain : this.#compressed).send(record),
      );
    }
    this.sent++;
    return true;
  }
}

/** Returns at least one dead letter, starting at `index`. */
function takeBatch(letters: readonly DecodedRecord[], index: number, countMax: number): DecodedRecord[] {
  let bytes = 0;
  return letters.slice(index, index + countMax).filter((letter, at) => {
    bytes += memoryOf(letter);
    return at === 0 || bytes <= BATCH_BYTES;
  });
}

function isRejection(error: unknown): error is ClientError {
  return isTooLarge(error) || (error instanceof ClientError && error.kafkaCode === errorCodes.INVALID_RECORD);
}

/** Splits a range at sorted offsets, which the parts exclude. Parts may be empty. */
function without([start, end]: OffsetRange, offsets: readonly number[]): OffsetRange[] {
  const inside = offsets.filter((offset) => offset >= start && offset < end);
  return [...inside, end].map((to, index) => [index === 0 ? start : inside[index - 1]! + 1, to]);
}
