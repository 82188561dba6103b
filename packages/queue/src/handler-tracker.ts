/**
 * Knows which handler is waiting for `close()` or `pause()`, which therefore cannot wait for that handler's job.
 *
 * A handler consists of its function and the continuations of the promises that it creates. Its async context also
 * includes its timers, its callbacks and the process's `unhandledRejection` listener. A call from one of those waits
 * for every job at first, and counts as the handler's own after a deadline, because the handler may be waiting for it.
 *
 * Without promise hooks, as on Bun, continuations cannot be told from callbacks. The whole async context then counts as
 * the handler.
 */
import { AsyncLocalStorage } from "node:async_hooks";
// Deno has `promiseHooks` only in the default export.
import v8 from "node:v8";
import { nodeClock } from "@chronik/common";

/** Does not refer to the job, because every promise that the handler creates keeps it in memory. */
export interface HandlerStatus {
  /** Whether the worker is waiting for the handler. */
  isRunning: boolean;
}

interface Context {
  readonly status: HandlerStatus;
  /** Those of the handler's own worker, because it may pause or close another one. One entry for each wait. */
  readonly waiting: HandlerStatus[];
  readonly afterContinuation: (startedAtMs: number) => void;
}

/** Resolves when no more than the given number of jobs are left. */
type Drained = (exemptCount: () => number) => Promise<void> | undefined;

const PULSE_INTERVAL_MS = 100;
const LONG_WAIT_MS = 10_000;
const LONG_WAIT =
  "a handler is still waiting for close() or pause(). This never ends if another handler awaits a promise that wraps " +
  "the call; each handler must await the worker's own promise, or none";
const LONG_CALLBACK_WAIT =
  "close() or pause() was called from a callback of a handler that is still running, and no longer waits for its job";
const LONG_OUTSIDE_WAIT_MS = 30_000;
const LONG_OUTSIDE_WAIT =
  "close() or pause() is still waiting for a job. This never ends if the job's handler waits for the call through a " +
  "callback or a promise library; it must await the worker's own promise directly";
const CONTEXT = Symbol("handler");
type TrackedPromise = Promise<unknown> & { [CONTEXT]?: Context };

const origins = new AsyncLocalStorage<Context>();
let current: Context | null = null;
let resumedAtMs = 0;
let trackerCount = 0;
/** Null while no promise hooks are installed. */
let removeHooks: (() => void) | null = null;

export class HandlerTracker {
  readonly #waiting: HandlerStatus[] = [];
  #isOpen = false;
  #outsideTimer: NodeJS.Timeout | undefined;
  #pulsedAtMs = 0;
  readonly #onPulse: (busyMs: number) => void;

  /**
   * @param onPulse Called between the continuations of handlers, even if they leave no time for timers. Receives the
   * duration of the last one.
   */
  constructor(onPulse: (busyMs: number) => void) {
    this.#onPulse = onPulse;
  }

  open(): void {
    this.#isOpen = true;
    if (trackerCount++ === 0) removeHooks = addHooks();
  }

  run<Job, Result>(status: HandlerStatus, handler: (job: Job) => Result, job: Job): Promise<Awaited<Result>> {
    // Inside, so that a returned `close()` counts as awaited by the handler.
    return this.track(status, () => Promise.resolve(origins.run(current!, handler, job)));
  }

  /** Treats the function and its continuations as part of a handler. */
  track<Result>(status: HandlerStatus, run: () => Result): Result {
    const outer = current;
    current = { status, waiting: this.#waiting, afterContinuation: this.#pulse };
    try {
      return removeHooks === null ? origins.run(current, run) : run();
    } finally {
      current = outer;
    }
  }

  /**
   * Returns a promise that resolves with `all`. If a handler awaits it, it resolves for that handler once only the jobs
   * of waiting handlers are left.
   */
  exceptWaiting(all: Promise<void>, drained: Drained): Promise<void> {
    return new PerCallerPromise(all, () => {
      if (current?.status.isRunning) return this.#exceptHandler(current, all, drained);
      const origin = origins.getStore();
      if (!origin?.status.isRunning) return this.#warnIfLong(all, drained);
      if (removeHooks === null) return this.#exceptHandler(origin, all, drained);
      return new Promise<void>((resolve) => {
        const timer = setTimeout(() => {
          if (!origin.status.isRunning) return;
          process.emitWarning(LONG_CALLBACK_WAIT, { type: "QueueWarning" });
          resolve(this.#exceptHandler(origin, all, drained));
        }, LONG_WAIT_MS).unref();
        const finish = () => {
          clearTimeout(timer);
          resolve(all);
        };
        all.then(finish, finish);
      });
    });
  }

  #exceptHandler({ status, waiting }: Context, all: Promise<void>, drained: Drained): Promise<void> {
    const waitingCount = () => new Set(this.#waiting.filter(({ isRunning }) => isRunning)).size;
    waiting.push(status);
    // A handler that has returned did not await the promise.
    const others = drained(waitingCount)?.then(() => (status.isRunning && waitingCount() > 0 ? undefined : all));
    const warn = () => status.isRunning && process.emitWarning(LONG_WAIT, { type: "QueueWarning" });
    const timer = setTimeout(warn, LONG_WAIT_MS).unref();
    return Promise.race([all, others ?? all]).finally(() => {
      clearTimeout(timer);
      waiting.splice(waiting.indexOf(status), 1);
    });
  }

  /** Runs inside a promise hook, so it defers the work. */
  readonly #pulse = (startedAtMs: number): void => {
    const nowMs = nodeClock.monotonicMs();
    if (nowMs - this.#pulsedAtMs < PULSE_INTERVAL_MS) return;
    this.#pulsedAtMs = nowMs;
    queueMicrotask(() => this.#onPulse(nowMs - startedAtMs));
  };

  /** The caller may be a handler that was not recognized. One timer serves all callers. */
  #warnIfLong(all: Promise<void>, drained: Drained): Promise<void> {
    if (this.#outsideTimer !== undefined) return all;
    const warn = () => process.emitWarning(LONG_OUTSIDE_WAIT, { type: "QueueWarning" });
    this.#outsideTimer = setTimeout(warn, LONG_OUTSIDE_WAIT_MS).unref();
    const stop = () => {
      clearTimeout(this.#outsideTimer);
      this.#outsideTimer = undefined;
    };
    Promise.race([all, drained(() => 0)]).then(stop, stop);
    return all;
  }

  close(): void {
    if (this.#isOpen && --trackerCount === 0) {
      removeHooks?.();
      removeHooks = null;
      origins.disable();
      current = null;
    }
    this.#isOpen = false;
  }
}

const HOOKS: v8.HookCallbacks = {
  init(promise: TrackedPromise) {
    if (current?.status.isRunning) promise[CONTEXT] = current;
  },
  before(promise: TrackedPromise) {
    current = promise[CONTEXT] ?? null;
    if (current !== null) resumedAtMs = nodeClock.monotonicMs();
  },
  after() {
    current?.afterContinuation(resumedAtMs);
    current = null;
  },
};

/** Returns the function that removes the hooks, or null if the runtime has none. */
function addHooks(): (() => void) | null {
  try {
    return v8.promiseHooks.createHook(HOOKS) as () => void;
  } catch (error) {
    // Bun has the function, but no hooks.
    if ((error as NodeJS.ErrnoException).code === "ERR_NOT_IMPLEMENTED") return null;
    throw error;
  }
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
