import type { TimerHandle } from "@chronik/wal";
import { Scope, type Task, wait } from "@chronik/wal/internal";
import type { Clock, Timers } from "../ports.ts";
import { RegexError } from "./client-regex.ts";

/** Time spent on regular expressions after which the scheduler pauses. */
const SLICE_MS = 5;
/** A pause is this many times as long as the work before it. */
const PAUSE_FACTOR = 2;
/** Maximum time that one job may use. */
const JOB_MS_MAX = 5000;
/** Maximum time charged for one step. A longer step means that the process was suspended. */
const STEP_MS_MAX = 250;

interface Job {
  readonly scope: Scope;
  /** Runs the task until its next pacing point. */
  resume: () => void;
  result: RegexError | null | "unfinished";
  readonly done: (error: RegexError | null) => void;
  spentMs: number;
}

/**
 * Limits the share of the event loop that clients' regular expressions use to one third, however many there are. Jobs
 * take turns, so an expensive one does not starve the others. Time is read from the clock port, which keeps simulations
 * deterministic.
 */
export class RegexScheduler {
  readonly #clock: Pick<Clock, "monotonicMs">;
  readonly #timers: Timers;
  readonly #jobs: Job[] = [];
  /** Time used since the last pause. */
  #spentMs = 0;
  #pause: TimerHandle | null = null;
  #isRunning = false;

  constructor({ clock, timers }: { readonly clock: Pick<Clock, "monotonicMs">; readonly timers: Timers }) {
    this.#clock = clock;
    this.#timers = timers;
  }

  /**
   * Runs a task that has a `pacingPoint` after each compilation or match, and waits for nothing else. Calls `done`
   * once, before returning if the budget allows: with null, with the {@link RegexError} that the task threw, or with
   * one that reports a timeout.
   */
  run(task: Task, done: (error: RegexError | null) => void): void {
    function* pacer<Value>(_cost: number, operation: Task<Value>): Task<Value> {
      yield* wait((resume) => {
        job.resume = resume;
      });
      return yield* operation;
    }
    const scope = new Scope(this.#timers, { pacer });
    const start = (): void =>
      scope.run(regexErrorOf(task), (result) => {
        job.result = result;
      });
    const job: Job = { scope, resume: start, result: "unfinished", done, spentMs: 0 };
    this.#jobs.push(job);
    if (this.#pause === null && !this.#isRunning) this.#runSlice();
  }

  /** Cancels all jobs without calling them back. */
  close(): void {
    this.#pause?.cancel();
    for (const { scope } of this.#jobs.splice(0)) scope.close();
  }

  #runSlice(): void {
    this.#isRunning = true;
    try {
      while (this.#jobs.length > 0 && this.#spentMs < SLICE_MS) this.#step(this.#jobs.shift()!);
    } finally {
      this.#isRunning = false;
    }
    if (this.#spentMs < SLICE_MS) return;
    this.#pause = this.#timers.set(Math.ceil(this.#spentMs * PAUSE_FACTOR), () => {
      this.#pause = null;
      this.#spentMs = 0;
      this.#runSlice();
    });
  }

  #step(job: Job): void {
    const startMs = this.#clock.monotonicMs();
    job.resume();
    const elapsedMs = Math.min(this.#clock.monotonicMs() - startMs, STEP_MS_MAX);
    this.#spentMs += elapsedMs;
    job.spentMs += elapsedMs;
    if (job.result !== "unfinished") job.done(job.result);
    else if (job.spentMs <= JOB_MS_MAX) this.#jobs.push(job);
    else {
      job.scope.close();
      job.done(new RegexError(`matching the regular expression took more than ${JOB_MS_MAX} ms; simplify it`));
    }
  }
}

function* regexErrorOf(task: Task): Task<RegexError | null> {
  try {
    yield* task;
    return null;
  } catch (error) {
    if (error instanceof RegexError) return error;
    throw error;
  }
}
