import { setTimeout as sleep } from "node:timers/promises";
import { type Queue, QueueError } from "@chronik/queue";
import { REPEATING_JOB } from "./jobs.ts";

const JOBS_PER_ROUND = 4;
const PAUSE_MS = 100;
/** Longer than a failover, so that jobs wait through one. */
const DELAY_MS_MAX = 8000;
/** Spreads the delays of consecutive jobs over the range. */
const DELAY_STEP_MS = 2731;
const SCHEDULE_ID = "repeating";
export const REPEAT_MS = 500;

/** What the cluster has told the sender about a delayed job. */
export interface DelayedJob {
  /** By `Date.now()`. */
  readonly earliestMs: number;
  /** `unknown` if the last call about the job has failed. */
  readonly state: "added" | "canceled" | "unknown";
  /** Whether a second `add` with the job's id was not reported as a duplicate. */
  readonly isAddedTwice: boolean;
}

/** Adds delayed jobs until it is stopped. It cancels some, and adds some twice with the same id. */
export class ScheduleSender {
  readonly jobs = new Map<number, DelayedJob>();
  readonly #queue: Queue<number>;
  #isStopped = false;
  readonly #sending: Promise<void>;

  /** @param nextJob Returns an unused job number. */
  constructor(queue: Queue<number>, nextJob: () => number) {
    this.#queue = queue;
    this.#sending = this.#send(nextJob);
    // Avoid an unhandled rejection. Callers of `stop` still get the error.
    this.#sending.catch(() => {});
  }

  /** @throws QueueError if a job was rejected permanently. */
  async stop(): Promise<void> {
    this.#isStopped = true;
    await this.#sending;
  }

  /** Returns when the repeating job is next due, or null if the cluster does not have it. */
  async nextRepetitionMs(): Promise<number | null> {
    return (await this.#queue.getSchedules()).find(({ id }) => id === SCHEDULE_ID)?.next ?? null;
  }

  /** Returns whether the cluster still had the repeating job. */
  stopRepeating(): Promise<boolean> {
    return this.#queue.removeSchedule(SCHEDULE_ID);
  }

  async #send(nextJob: () => number): Promise<void> {
    await this.#queue.upsertSchedule(SCHEDULE_ID, { every: REPEAT_MS }, REPEATING_JOB);
    while (!this.#isStopped) {
      await Promise.all(Array.from({ length: JOBS_PER_ROUND }, () => this.#add(nextJob(), this.jobs.size)));
      await sleep(PAUSE_MS);
    }
  }

  async #add(job: number, index: number): Promise<void> {
    const delay = 1 + ((index * DELAY_STEP_MS) % DELAY_MS_MAX);
    const earliestMs = Date.now() + delay;
    const note = (state: DelayedJob["state"], isAddedTwice = false) =>
      this.jobs.set(job, { earliestMs, state, isAddedTwice });
    const isRepeated = index % 5 === 1;
    const options = { key: String(job), ...(index % 2 === 0 ? { delay } : { runAt: earliestMs }) };
    const add = () => this.#queue.add(job, { ...options, jobId: isRepeated ? `job-${job}` : undefined });
    note("unknown");
    try {
      const { id } = await add();
      note("added");
      if (isRepeated) note("added", !(await add()).deduplicated);
      if (index % 5 !== 2) return;
      note("unknown");
      note((await this.#queue.cancel(id)) ? "canceled" : "added");
    } catch (error) {
      if (!(error instanceof QueueError && error.retriable)) throw error;
    }
  }
}
