/**
 * Moves the timers of simulated processes to simulated time.
 *
 * Replacing `setTimeout` would miss `timers/promises`, `AbortSignal.timeout`, socket timeouts and every reference that
 * a module has saved. All of these create a `Timeout` or an `Immediate`, so the simulator adopts that object while
 * Node.js constructs it, and disarms the real timer. This relies on private fields of both classes.
 */
import { AsyncResource } from "node:async_hooks";
import { version } from "node:process";
import timers from "node:timers";
import type { EventHandle } from "../world/event-queue.ts";
import { intercept } from "./intercept.ts";
import { GLOBALS } from "./realms.ts";
import { execution, type Handle, type VirtualProcess } from "./virtual-process.ts";

type Callback = (...args: unknown[]) => void;

interface RealTimeout extends Omit<NodeJS.Timeout, "_onTimeout"> {
  /** Unset when the timer is cleared. */
  _onTimeout: Callback | null | undefined;
  _idleTimeout: number;
  /** Null until the real timer is armed. */
  _idleStart: number | null;
  _repeat: number | null;
  _timerArgs: unknown[] | undefined;
}

interface RealImmediate extends NodeJS.Immediate {
  _argv: unknown[] | undefined;
  _destroyed: boolean;
}

const TIMEOUT_FIELDS = ["_onTimeout", "_idleTimeout", "_idleStart", "_repeat", "_timerArgs"];
const IMMEDIATE_FIELDS = ["_onImmediate", "_argv", "_destroyed"];
const NEVER_MS = 2 ** 31 - 1;
/** Positive, so that a loop of immediates cannot stop the clock. */
const IMMEDIATE_MS = 0.05;
/**
 * KafkaJS re-arms a timer with a delay of `-1 - Date.now()` for as long as a connection is open. At 1 ms each, these
 * idle timers would be 98% of a run's events, so all but the first timer of such a loop are stretched.
 */
const SPINNING_BELOW_MS = -1e12;
const STRETCHED_MS = 1000;

const ignore = (): void => {};
/** The timers whose delay was below {@link SPINNING_BELOW_MS}. */
const spinning = new WeakSet<object>();
let firing: RealTimeout | null = null;

export function installTimers(): void {
  for (const owner of [...GLOBALS, timers]) {
    intercept(owner, "setTimeout", ({ args: [callback, delayMs, ...rest], original }) => {
      if (!(delayMs < SPINNING_BELOW_MS)) return original();
      const timer = original(callback, firing !== null && spinning.has(firing) ? STRETCHED_MS : 1, ...rest) as object;
      spinning.add(timer);
      return timer;
    });
  }
}

export function adoptTimeout(process: VirtualProcess, resource: object): void {
  const real = resource as RealTimeout;
  requireFields(process, real, TIMEOUT_FIELDS);
  if (process.isDead) Object.assign(real, { _onTimeout: ignore, _idleTimeout: 1, _repeat: null });
  else new VirtualTimeout(process, real).arm();
}

export function adoptImmediate(process: VirtualProcess, resource: object): void {
  const real = resource as RealImmediate;
  requireFields(process, real, IMMEDIATE_FIELDS);
  const callback = real._onImmediate as Callback;
  const args = real._argv ?? [];
  const scope = new AsyncResource("SimulatedImmediate");
  const handle: Handle = { isActive: true };
  if (!process.isDead) process.handles.add(handle);
  // The real immediate runs between two batches of the event loop, after which `clearImmediate` only reads
  // `_destroyed`. Nothing else reads that field while a process is running.
  let isDestroyed = false;
  Object.defineProperties(real, {
    _onImmediate: { get: () => ignore, set: ignore, enumerable: false },
    _destroyed: {
      get() {
        if (execution.running !== undefined) process.handles.delete(handle);
        return isDestroyed;
      },
      set(value: boolean) {
        isDestroyed = value;
      },
      enumerable: false,
    },
  });
  process.after(IMMEDIATE_MS, () => {
    if (process.handles.delete(handle)) scope.runInAsyncScope(callback, real, ...args);
  });
}

function requireFields(process: VirtualProcess, real: object, fields: readonly string[]): void {
  const missing = fields.find((field) => !(field in real));
  if (missing === undefined) return;
  process.escape(
    `created a timer that cannot be simulated, because timers have no ${missing} in Node.js ${version}`,
    "Update @chronik/simulator, or use an earlier version of Node.js.",
  );
}

class VirtualTimeout implements Handle {
  readonly #process: VirtualProcess;
  readonly #real: RealTimeout;
  readonly #delayMs: number;
  readonly #args: unknown[];
  /** Preserves the caller's own `AsyncLocalStorage` contexts. */
  readonly #scope = new AsyncResource("SimulatedTimeout");
  /** Unset once the timer is cleared. */
  #callback: RealTimeout["_onTimeout"];
  /** Null unless the timer is armed. */
  #event: EventHandle | null = null;

  constructor(process: VirtualProcess, real: RealTimeout) {
    this.#process = process;
    this.#real = real;
    this.#delayMs = Math.trunc(real._idleTimeout);
    this.#args = real._timerArgs ?? [];
    this.#callback = real._onTimeout;
    // A timer that Node.js reuses is already armed.
    if (real._idleStart !== null) real.close();
    real._idleTimeout = NEVER_MS;
    real.refresh = () => {
      this.arm();
      return real as NodeJS.Timeout;
    };
    // Every way to clear a timer assigns to this field.
    Object.defineProperty(real, "_onTimeout", {
      get: () => this.#callback,
      set: (callback: RealTimeout["_onTimeout"]) => {
        this.#callback = callback;
        if (!callback) this.#disarm();
      },
    });
  }

  get isActive(): boolean {
    return this.#real.hasRef();
  }

  arm(): void {
    if (this.#process.isDead || !this.#callback) return;
    this.#event?.cancel();
    this.#process.handles.add(this);
    const event = this.#process.after(this.#delayMs, () => {
      // A paused process may clear or refresh the timer between the event and its callback.
      if (this.#event === event) this.#fire();
    });
    this.#event = event;
  }

  /** Removes the real timer, but keeps the callback, because `refresh` can re-arm a timer that has fired. */
  release(): void {
    const callback = this.#callback;
    this.#real.close();
    this.#callback = callback;
  }

  #disarm(): void {
    this.#event?.cancel();
    this.#event = null;
    this.#process.handles.delete(this);
  }

  #fire(): void {
    const real = this.#real;
    this.#event = null;
    firing = real;
    try {
      this.#scope.runInAsyncScope(this.#callback!, real, ...this.#args);
    } finally {
      firing = null;
      if (real._repeat !== null) this.arm();
      else if (this.#event === null) this.release();
    }
  }
}
