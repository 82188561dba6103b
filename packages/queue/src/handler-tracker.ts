/**
 * Knows which handler is waiting for `close()` or `pause()`, which therefore cannot wait for that handler's job.
 *
 * A handler consists of its function and the continuations of the promises that it creates. `AsyncLocalStorage` would
 * also include its timers and the process's `unhandledRejection` listener, where `close()` must wait for every job.
 */
import { promiseHooks } from "node:v8";
import type { Attempt } from "./attempt.ts";

interface Context {
  readonly attempt: Attempt;
  /** Those of the attempt's own worker, because a handler may pause or close another one. */
  readonly waiting: Set<Attempt>;
}

const CONTEXT = Symbol("handler");
type TrackedPromise = Promise<unknown> & { [CONTEXT]?: Context };

let current: Context | null = null;
let trackerCount = 0;
let removeHooks = (): void => {};

export class HandlerTracker {
  readonly #waiting = new Set<Attempt>();
  #isOpen = false;

  open(): void {
    this.#isOpen = true;
    if (trackerCount++ === 0) removeHooks = addHooks();
  }

  run<Job, Result>(attempt: Attempt, handler: (job: Job) => Result, job: Job): Result {
    const outer = current;
    current = { attempt, waiting: this.#waiting };
    try {
      return handler(job);
    } finally {
      current = outer;
    }
  }

  finish(attempt: Attempt): void {
    this.#waiting.delete(attempt);
  }

  /**
   * Returns a promise that resolves with `all`. If a handler awaits it, it resolves for that handler once only the jobs
   * of waiting handlers are left.
   *
   * @param drained Resolves when no more than the given number of jobs are left.
   */
  exceptWaiting(all: Promise<void>, drained: (exemptCount: () => number) => Promise<void> | undefined): Promise<void> {
    const waitingCount = () => [...this.#waiting].filter(({ isRunning }) => isRunning).length;
    return new PerCallerPromise(all, () => {
      if (!current?.attempt.isRunning) return all;
      const { attempt, waiting } = current;
      waiting.add(attempt);
      // A handler that has returned did not await the promise.
      const others = drained(waitingCount)?.then(() => (attempt.isRunning && waitingCount() > 0 ? undefined : all));
      return others === undefined ? all : Promise.race([all, others]);
    });
  }

  close(): void {
    if (this.#isOpen && --trackerCount === 0) {
      removeHooks();
      current = null;
    }
    this.#isOpen = false;
  }
}

function addHooks(): () => void {
  return promiseHooks.createHook({
    init(promise: TrackedPromise) {
      if (current?.attempt.isRunning) promise[CONTEXT] = current;
    },
    before(promise: TrackedPromise) {
      current = promise[CONTEXT] ?? null;
    },
    after() {
      current = null;
    },
  }) as () => void;
}

/** Selects a promise for each caller of `then`. Unlike for a plain promise, `await` calls that method. */
class PerCallerPromise extends Promise<void> {
  readonly #select: () => Promise<void>;

  static override get [Symbol.species](): PromiseConstructor {
    return Promise;
  }

  constructor(all: Promise<void>, select: () => Promise<void>) {
    super((resolve) => resolve(all));
    this.#select = select;
  }

  // biome-ignore lint/suspicious/noThenProperty: this class is a promise.
  override then<Fulfilled = void, Rejected = never>(
    ...callbacks: Parameters<typeof Promise.prototype.then<Fulfilled, Rejected>>
  ): Promise<Fulfilled | Rejected> {
    return this.#select().then(...callbacks);
  }
}
