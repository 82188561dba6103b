import {
  type Acknowledgement,
  ClientError,
  type Cluster,
  RecordSender,
  type SentRecord,
  within,
  withRetries,
} from "@chronik/client";
import { publicError } from "./connect.ts";
import { QueueError, UnrecoverableError } from "./errors.ts";
import { type Failure, toCopy, toDeadLetter, toScheduledCopy } from "./failure-records.ts";
import { DEFAULT_DELIVERY_LIMIT, type GroupSettings, type GroupSettingsCache } from "./group-settings.ts";
import { type RetryPolicy, retryDelayMs } from "./retry-policy.ts";
import { linkProblem, readScheduleLink, scheduleTopicOf } from "./schedule-topic.ts";

export interface FailedAttempt extends Failure {
  readonly policy: RetryPolicy;
  /** Whether the job's lock is lost. Another worker may then have the job, so nothing is written for it. */
  isLost(): boolean;
}

/** Outlasts a failover. The job holds its slot during a write, and each write has a fallback. */
const WRITE_TIMEOUT_MS = 15_000;

/**
 * Decides what becomes of a job whose attempt has failed. A job is accepted only after its dead letter or its copy has
 * been written, so a crash or a failed write can duplicate it, but cannot lose it.
 */
export class FailedJobs {
  readonly #cluster: Cluster;
  readonly #settings: GroupSettingsCache;
  readonly #onError: (error: Error) => void;
  readonly #senders = new Map<string, RecordSender>();
  /** Null before the first scheduled copy, and after a failure. */
  #scheduleCheck: Promise<void> | null = null;

  constructor(cluster: Cluster, settings: GroupSettingsCache, onError: (error: Error) => void) {
    this.#cluster = cluster;
    this.#settings = settings;
    this.#onError = onError;
  }

  /** Returns the acknowledgement for the job's record. Never rejects. */
  async settle(attempt: FailedAttempt): Promise<Acknowledgement> {
    await this.#settings.refresh();
    const settings = this.#settings.latest;
    const { error, policy, attemptCount, deliveryCount } = attempt;
    // The name also matches the class of another copy of this package, and that of BullMQ.
    const isUnrecoverable = error instanceof UnrecoverableError || error.name === "UnrecoverableError";
    if (isUnrecoverable) return this.#giveUp(attempt, settings);
    // Only the broker knows the limit.
    if (settings === null && policy.attempts === null && policy.backoff === null) return "release";
    const deliveryLimit = settings?.deliveryLimit ?? DEFAULT_DELIVERY_LIMIT;
    if (attemptCount >= (policy.attempts ?? deliveryLimit)) return this.#giveUp(attempt, settings);
    const canRelease = settings !== null && deliveryCount < deliveryLimit;
    if (canRelease && policy.backoff === null) return "release";
    const backoff = policy.backoff ?? settings?.backoff;
    if (await this.#schedule(attempt, backoff ? retryDelayMs(backoff, attemptCount) : 0)) return "accept";
    // The remaining ways to retry lose the delay.
    if (canRelease) return "release";
    if (await this.#write(attempt, attempt.record.topic, toCopy(attempt))) return "accept";
    return settings === null ? "release" : this.#giveUp(attempt, settings);
  }

  /** After a rejection, the broker writes a dead letter without the error. */
  async #giveUp(attempt: FailedAttempt, settings: GroupSettings | null): Promise<Acknowledgement> {
    const topic = settings?.deadLetterTopic;
    return topic && (await this.#write(attempt, topic, toDeadLetter(attempt))) ? "accept" : "reject";
  }

  async #schedule(attempt: FailedAttempt, delayMs: number): Promise<boolean> {
    const { topic } = attempt.record;
    try {
      this.#scheduleCheck ??= within(WRITE_TIMEOUT_MS, this.#checkScheduleTopic(topic));
      await this.#scheduleCheck;
      if (await this.#write(attempt, scheduleTopicOf(topic), toScheduledCopy(attempt, delayMs))) return true;
    } catch (error) {
      if (delayMs > 0) this.#report(`cannot apply the backoff of a job of ${topic}`, error);
    }
    this.#scheduleCheck = null;
    return false;
  }

  /** An ordinary topic of that name would accept a copy, and never deliver it. */
  async #checkScheduleTopic(topic: string): Promise<void> {
    const problem = linkProblem(topic, await withRetries(() => readScheduleLink(this.#cluster, topic)));
    if (problem !== null) throw new ClientError("REFUSED", problem);
  }

  /** Returns whether the write was confirmed. */
  async #write(attempt: FailedAttempt, topic: string, record: SentRecord): Promise<boolean> {
    if (attempt.isLost()) return false;
    const options = { deadlineMs: WRITE_TIMEOUT_MS, createsTopic: false };
    const sender = this.#senders.get(topic) ?? new RecordSender(this.#cluster, topic, "none", options);
    this.#senders.set(topic, sender);
    try {
      await sender.send(record);
      return true;
    } catch (error) {
      this.#report(`cannot write a failed job to ${topic}`, error);
      return false;
    }
  }

  #report(what: string, failure: unknown): void {
    const { message, cause, retriable = false, code = null } = publicError(failure) as QueueError;
    this.#onError(new QueueError(`${what}: ${message}`, { retriable, code, cause }));
  }
}
