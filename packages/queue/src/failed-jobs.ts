import {
  type Acknowledgement,
  ClientError,
  type Cluster,
  type Delivery,
  FreshRead,
  mayBeCompacted,
  type SentRecord,
  withDeadline,
  within,
} from "@chronik/client";
import { nodeClock } from "@chronik/common";
import { errorCodes } from "@chronik/kafka-protocol";
import { publicError } from "./connect.ts";
import { toRelease } from "./deduplication.ts";
import { QueueError, UnrecoverableError } from "./errors.ts";
import { type Failure, toCopy, toDeadLetter, toScheduledCopy } from "./failure-records.ts";
import { FailureWriter, isOutage, WRITE_TIMEOUT_MS } from "./failure-writer.ts";
import { DEFAULT_DELIVERY_LIMIT, type GroupSettings, type GroupSettingsCache } from "./group-settings.ts";
import { attemptsOfCopies, isDeadLetter } from "./job.ts";
import { canLeaveIdToBroker, toJobIdRelease } from "./job-id.ts";
import { type RetryPolicy, retryDelayMs } from "./retry-policy.ts";
import { linkProblem, readScheduleLink, scheduleTopicOf } from "./schedule-topic.ts";

export interface FailedAttempt extends Failure {
  readonly policy: RetryPolicy;
  /** Asks the leader whether the job's lock is held. If not, another worker may have the job. */
  checkHeld(): Promise<boolean>;
  /** Waits with the job's lock but without its slot. Returns false if the worker cannot keep the job any longer. */
  hold(waitMs: number): Promise<boolean>;
}

export interface Settlement {
  readonly acknowledgement: Acknowledgement;
  /** Whether the job does not run again. */
  readonly isFinal: boolean;
}

export const RELEASED: Settlement = { acknowledgement: "release", isFinal: false };
const COPIED: Settlement = { acknowledgement: "accept", isFinal: false };
const SCHEDULE_RETRY_MS = 1000;
/** How long optional copies are omitted after a rejection. Long, because brokers log every denied request. */
const REJECTED_MS = 60_000;
const CLEANUP_POLICY_AGE_MS_MAX = 10_000;
const READ_TIMEOUT_MS = 2000;

/**
 * Decides what becomes of a job whose attempt has failed. A job is accepted only after its dead letter or its copy has
 * been written, so a crash or a failed write can duplicate it, but cannot lose it.
 */
export class FailedJobs {
  readonly #cluster: Cluster;
  readonly #settings: GroupSettingsCache;
  readonly #onError: (error: Error) => void;
  readonly #writers = new Map<string, FailureWriter>();
  /** Null before the first scheduled copy, and after a failure. */
  #scheduleCheck: Promise<void> | null = null;
  /** When the cluster last showed that the worker cannot schedule, on the monotonic clock. */
  #rejectedAtMs: number | null = null;
  /** Until when the worker leaves ids to the broker, because it may not free them. On the monotonic clock. */
  #leavesIdsUntilMs = 0;
  #link: FreshRead<string | null> | null = null;
  #compaction: { readonly isPossible: Promise<boolean>; readonly expiresAtMs: number } | null = null;

  constructor(cluster: Cluster, settings: GroupSettingsCache, onError: (error: Error) => void) {
    this.#cluster = cluster;
    this.#settings = settings;
    this.#onError = onError;
  }

  /** Whether a job without its own backoff can be retried as a scheduled copy, as far as the worker knows. */
  get canCopy(): boolean {
    return this.#settings.latest !== null && this.#rejectedAtMs === null;
  }

  /** Finds out whether the queue has a schedule topic. Never rejects. */
  async probe(topic: string): Promise<void> {
    // A job that needs a copy reports the cause.
    await within(READ_TIMEOUT_MS, this.#checkScheduleTopic(topic)).catch((error) => this.#noteFailure(error));
  }

  /**
   * Frees the deduplication id or the `jobId` of a job that has ended, unless it may run again because its lock is
   * lost. Never rejects, because the broker frees the id later too.
   */
  freeId(delivery: Delivery, jobId: string, hasFailed: boolean): Promise<void> | null {
    const { record } = delivery;
    const release = toRelease(record, jobId) ?? toJobIdRelease(record, jobId, hasFailed);
    if (release === null || !delivery.isHeld()) return null;
    const isOptional = canLeaveIdToBroker(record);
    if (isOptional && nodeClock.monotonicMs() < this.#leavesIdsUntilMs) return null;
    const writing = this.#writerOf(scheduleTopicOf(record.topic)).write(release);
    return writing.catch((error) => {
      const isDenied = error instanceof ClientError && error.kafkaCode === errorCodes.TOPIC_AUTHORIZATION_FAILED;
      if (isOptional && isDenied) this.#leavesIdsUntilMs = nodeClock.monotonicMs() + REJECTED_MS;
      else this.#report(`cannot free a job id or deduplication id of ${record.topic} at once`, error);
    });
  }

  /** Never rejects. */
  async settle(attempt: FailedAttempt): Promise<Settlement> {
    await this.#settings.reload();
    const settings = this.#settings.latest;
    const { error, policy, attemptCount, deliveryCount } = attempt;
    // The name also matches the class of another copy of this package, and that of BullMQ.
    const isUnrecoverable = error instanceof UnrecoverableError || error.name === "UnrecoverableError";
    if (isUnrecoverable) return this.#giveUp(attempt, settings);
    // Only the broker knows the limit.
    if (settings === null && policy.attempts === null && policy.backoff === null) return RELEASED;
    const deliveryLimit = settings?.deliveryLimit ?? DEFAULT_DELIVERY_LIMIT;
    const attemptsLeft = (policy.attempts ?? deliveryLimit) - attemptCount;
    if (attemptsLeft <= 0) return this.#giveUp(attempt, settings);
    const canRelease = settings !== null && deliveryCount < deliveryLimit;
    // Otherwise a crash on the record's last delivery would end a job that has attempts left. A copy starts from zero.
    const hasEnoughDeliveries = canRelease && attemptsLeft <= deliveryLimit - deliveryCount;
    const backoff = policy.backoff ?? settings?.backoff ?? null;
    const delayMs = backoff === null ? 0 : retryDelayMs(backoff, attemptCount);
    // The next worker would count the interrupted deliveries, unless a copy records the number of attempts.
    const wasInterrupted = attemptCount < attemptsOfCopies(attempt.record) + deliveryCount;
    // A neighbor's crash on the record's last delivery would take the job's last attempt.
    const hasSpareDelivery = deliveryCount + 1 < deliveryLimit;
    if (backoff === null && hasEnoughDeliveries && hasSpareDelivery && !wasInterrupted) return RELEASED;
    const { topic, key } = attempt.record;
    const makeCopy = async () => toCopy(attempt, key !== null && (await this.#mayBeCompacted(topic)));
    // The broker can retry such a job as well, so the worker needs neither scheduling nor the permission to write.
    if (policy.backoff === null && (policy.attempts === null || hasEnoughDeliveries)) {
      const isWorthTrying = this.#rejectedAtMs === null || nodeClock.monotonicMs() >= this.#rejectedAtMs + REJECTED_MS;
      if (isWorthTrying && !isDeadLetter(attempt.record) && (await this.#tryCopy(attempt, await makeCopy(), delayMs)))
        return COPIED;
      return canRelease ? RELEASED : this.#giveUp(attempt, settings);
    }
    const copy = await makeCopy();
    if (await this.#scheduleOrHold(attempt, copy, delayMs)) return COPIED;
    // The remaining ways to retry lose the job's own backoff, and an immediate copy also loses the group's.
    if (hasEnoughDeliveries || (canRelease && settings.backoff !== null)) return RELEASED;
    // This copy bypasses the schedule topic, so the broker does not know of it. It starts the window of the job's id
    // once the original is acknowledged, and the id can become free before the copy has finished.
    if (await this.#write(attempt, topic, copy)) return COPIED;
    return canRelease || settings === null ? RELEASED : this.#giveUp(attempt, settings);
  }

  /** Schedules a copy for which there is an equivalent fallback, so that a failure needs no report. */
  async #tryCopy(attempt: FailedAttempt, copy: SentRecord, delayMs: number): Promise<boolean> {
    const { topic } = attempt.record;
    try {
      this.#scheduleCheck ??= this.#checkScheduleTopic(topic);
      await this.#scheduleCheck;
      if (!(await attempt.checkHeld())) return false;
      await this.#writerOf(scheduleTopicOf(topic)).write(toScheduledCopy(attempt, copy, delayMs));
      // The topic may have been replaced since the first check.
      await this.#checkScheduleTopic(topic);
      this.#rejectedAtMs = null;
      return true;
    } catch (error) {
      this.#noteFailure(error);
      return false;
    }
  }

  #noteFailure(error: unknown): void {
    this.#scheduleCheck = null;
    const isOfJob = error instanceof ClientError && error.kafkaCode === errorCodes.MESSAGE_TOO_LARGE;
    if (!isOutage(error) && !isOfJob) this.#rejectedAtMs = nodeClock.monotonicMs();
  }

  /** Cached, and true if the policy cannot be read. */
  #mayBeCompacted(topic: string): Promise<boolean> {
    const nowMs = nodeClock.monotonicMs();
    if (this.#compaction === null || nowMs >= this.#compaction.expiresAtMs) {
      const isPossible = within(READ_TIMEOUT_MS, mayBeCompacted(this.#cluster, topic)).catch(() => true);
      this.#compaction = { isPossible, expiresAtMs: nowMs + CLEANUP_POLICY_AGE_MS_MAX };
    }
    return this.#compaction.isPossible;
  }

  /** After a rejection, the broker writes a dead letter without the error. */
  async #giveUp(attempt: FailedAttempt, settings: GroupSettings | null): Promise<Settlement> {
    const topic = settings?.deadLetterTopic;
    const isWritten = topic && (await this.#write(attempt, topic, toDeadLetter(attempt)));
    return { acknowledgement: isWritten ? "accept" : "reject", isFinal: true };
  }

  /** While the schedule topic is unavailable or full, the backoff runs here, so that the attempts are not used up. */
  async #scheduleOrHold(attempt: FailedAttempt, copy: SentRecord, delayMs: number): Promise<boolean> {
    const dueMs = nodeClock.monotonicMs() + delayMs;
    for (let leftMs = delayMs; ;) {
      const outcome = await this.#schedule(attempt, copy, leftMs);
      if (outcome !== "unavailable") return outcome === "written";
      leftMs = Math.ceil(dueMs - nodeClock.monotonicMs());
      if (leftMs <= 0 || !(await attempt.hold(Math.min(leftMs, SCHEDULE_RETRY_MS)))) return false;
      leftMs = Math.max(0, Math.ceil(dueMs - nodeClock.monotonicMs()));
    }
  }

  async #schedule(
    attempt: FailedAttempt,
    copy: SentRecord,
    delayMs: number,
  ): Promise<"written" | "unavailable" | "rejected"> {
    const { topic } = attempt.record;
    const scheduled = scheduleTopicOf(topic);
    let isFull = false;
    const onFailure = (error: unknown) => {
      isFull = error instanceof ClientError && error.kafkaCode === errorCodes.POLICY_VIOLATION;
    };
    try {
      this.#scheduleCheck ??= this.#checkScheduleTopic(topic);
      await this.#scheduleCheck;
      if (await this.#write(attempt, scheduled, toScheduledCopy(attempt, copy, delayMs), onFailure)) {
        // The topic may have been replaced since the first check.
        await this.#checkScheduleTopic(topic);
        return "written";
      }
    } catch (error) {
      if (delayMs > 0) this.#report(`cannot apply the backoff of a job of ${topic}`, error);
      this.#scheduleCheck = null;
      return isOutage(error) ? "unavailable" : "rejected";
    }
    this.#scheduleCheck = null;
    return isFull || this.#writers.get(scheduled)?.isUnavailable ? "unavailable" : "rejected";
  }

  /**
   * An ordinary topic of that name would accept a copy, and never deliver it. If the check after a write times out, the
   * original is retried too, so the job may run twice.
   */
  async #checkScheduleTopic(topic: string): Promise<void> {
    const read = () => withDeadline(WRITE_TIMEOUT_MS, () => readScheduleLink(this.#cluster, topic));
    this.#link ??= new FreshRead(async () => linkProblem(topic, await read()));
    // The read may have to wait for the one in flight.
    const problem = await within(WRITE_TIMEOUT_MS, this.#link.get());
    if (problem !== null) throw new ClientError("REFUSED", problem);
  }

  /**
   * Returns whether the write was confirmed. Another worker can still complete the job if the lock is lost during the
   * write, or if a leader that is cut off confirms the lock. The completed job then also has a retry or a dead letter.
   */
  async #write(
    attempt: FailedAttempt,
    topic: string,
    record: SentRecord,
    onFailure?: (error: unknown) => void,
  ): Promise<boolean> {
    if (!(await attempt.checkHeld())) return false;
    try {
      await this.#writerOf(topic).write(record);
      return true;
    } catch (error) {
      onFailure?.(error);
      this.#report(`cannot write a failed job to ${topic}`, error);
      return false;
    }
  }

  #writerOf(topic: string): FailureWriter {
    return this.#writers.getOrInsertComputed(topic, () => new FailureWriter(this.#cluster, topic));
  }

  #report(what: string, failure: unknown): void {
    const { message, cause, retriable = false, code = null } = publicError(failure) as QueueError;
    this.#onError(new QueueError(`${what}: ${message}`, { retriable, code, cause }));
  }
}
