/**
 * Moves the timers of simulated processes to simulated time.
 *
 * Replacing `setTimeout` would miss `timers/promises`, `AbortSignal.timeout`, socket timeouts and every reference that
 * a module has saved. All of these create a `Timeout` or an `Immediate`, so the simulator adopts that object while
 * Node.js constructs it, and disarms the real timer. This relies on private fields of both classes.
 */
import { AsyncResource } from "node:async_hooks";
import timers from "node:timers";
import type { EventHandle } from "../world/event-queue.ts";
import { intercept } from "./intercept.ts";
import { GLOBALS } from "./realms.ts";
import type { Handle, VirtualProcess } from "./virtual-process.ts";

type Callback = (...args: unknown[]) => void;

interface RealTimeout extends NodeJS.Timeout {
  /** Unset once the timer is cleared. */
  _onTimeout: Callback;
  _idleTimeout: number;
  _repeat: number | null;
  _timerArgs: unknown[] | undefined;
}

interface RealImmediate extends NodeJS.Immediate {
  _argv?: unknown[];
}

const { clearTimeout } = timers;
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
const immediates = new WeakMap<object, () => void>();
/** The timers whose delay was below {@link SPINNING_BELOW_MS}. */
const spinning = new WeakSet<object>();
let firing: RealTimeout | null = null;

export function installTimers(): void {
  for (const owner of [...GLOBALS, timers]) {
    intercept(owner, "clearImmediate", ({ args, original }) => {
      immediates.get(args[0])?.();
      original();
    });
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
  if (process.isDead) Object.assign(real, { _onTimeout: ignore, _idleTimeout: 1, _repeat: null });
  else new VirtualTimeout(process, real).arm();
}

export function adoptImmediate(process: VirtualProcess, resource: object): void {
  const real = resource as RealImmediate;
  const callback = real._onImmediate as Callback;
  const args = real._argv ?? [];
  real._onImmediate = ignore;
  const scope = new AsyncResource("SimulatedImmediate");
  const handle: Handle = { isActive: true };
  process.handles.add(handle);
  immediates.set(real, () => process.handles.delete(handle));
  process.after(IMMEDIATE_MS, () => {
    if (process.handles.delete(handle)) scope.runInAsyncScope(callback, real, ...args);
  });
}

class VirtualTimeout implements Handle {
  readonly #process: VirtualProcess;
  readonly #real: RealTimeout;
  readonly #delayMs: number;
  /** Preserves the caller's own `AsyncLocalStorage` contexts. */
  readonly #scope = new AsyncResource("SimulatedTimeout");
  #event: EventHandle | null = null;

  constructor(process: VirtualProcess, real: RealTimeout) {
    this.#process = process;
    this.#real = real;
    this.#delayMs = Math.trunc(real._idleTimeout);
    real._idleTimeout = NEVER_MS;
    real.refresh = () => {
      this.arm();
      return real;
    };
  }

  get isActive(): boolean {
    return Boolean(this.#real._onTimeout) && this.#real.hasRef();
  }

  arm(): void {
    if (this.#process.isDead) return;
    this.#event?.cancel();
    this.#process.handles.add(this);
    const event = this.#process.after(this.#delayMs, () => {
      // A refresh may come between the event and its callback.
      if (this.#event === event) this.#fire();
    });
    this.#event = event;
  }

  /** Removes the real timer, but keeps the callback, because `refresh` can re-arm a timer that has fired. */
  release(): void {
    const { _onTimeout, _timerArgs } = this.#real;
    clearTimeout(this.#real);
    Object.assign(this.#real, { _onTimeout, _timerArgs });
  }

  #fire(): void {
    const real = this.#real;
    this.#process.handles.delete(this);
    if (!real._onTimeout) return;
    if (real._repeat === null) this.release();
    else this.arm();
    firing = real;
    try {
      this.#scope.runInAsyncScope(real._onTimeout, real, ...(real._timerArgs ?? []));
    } finally {
      firing = null;
    }
  }
}
