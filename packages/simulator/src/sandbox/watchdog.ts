/**
 * Ends a run in which a callback of a process, together with its microtasks, never returns to the event loop.
 *
 * A loop that creates promises, schedules callbacks or reads a clock is detected by counting, which is deterministic.
 * Any other loop is detected by its CPU time. In both cases a second thread then terminates the running JavaScript.
 */
import { withDeepStack } from "./call-stack.ts";
import { mainGlobal, sharedState } from "./realms.ts";
import { execution, outside, type VirtualProcess } from "./virtual-process.ts";
import { INTERRUPT_KEY, Slot, startWatchdogThread } from "./watchdog-thread.ts";

export interface WatchdogOptions {
  readonly seed: number;
  /** Default: {@link CPU_MS_MAX}. */
  readonly cpuMsMax?: number | undefined;
  /** Called when a callback has exceeded a limit. The run must fail. The error has stack frames of the loop. */
  onLimit(error: Error): void;
}

const OPERATIONS_MAX = 1_000_000;
/** The last operations before the limit show where the loop is. A single one may have no stack. */
const SAMPLED_OPERATIONS = 200;
const CPU_MS_MAX = 10_000;
const LABEL_BYTES = 1024;
const ADVICE =
  "Look for a loop that never waits for a timer or I/O: simulated time does not advance during a callback.";
/** Stack frames of Node.js, of built-in functions, and of the sources of this directory. */
const INTERNAL_FRAME = /[( ]node:|\((<anonymous>|native)\)|at <anonymous>|[\\/]sandbox[\\/][\w-]+\.ts:/;

const state = sharedState("watchdog", () => ({
  slots: new Int32Array(new SharedArrayBuffer(4 * Object.keys(Slot).length)),
  label: new Uint8Array(new SharedArrayBuffer(LABEL_BYTES)),
  hasThread: false,
  watchdog: undefined as Watchdog | undefined,
  callbackCount: 0,
  operationCount: 0,
  /** The CPU time of this thread when the running callback began. */
  startCpuMs: 0,
  /** The innermost stack frames of the sampled operations. */
  samples: new Set<string>(),
}));

Reflect.set(mainGlobal.process, Symbol.for(INTERRUPT_KEY), (callback: number) => state.watchdog?.interrupt(callback));

/**
 * Counts a promise, a scheduled callback or a clock read.
 *
 * @returns An error once the running callback has exceeded the limit.
 */
export function countOperation(): Error | undefined {
  if (execution.running === undefined || ++state.operationCount <= OPERATIONS_MAX - SAMPLED_OPERATIONS)
    return undefined;
  if (state.operationCount > OPERATIONS_MAX) return state.watchdog!.exceedOperations();
  const [frame] = outside(callerFrames);
  if (frame !== undefined) state.samples.add(frame);
  return undefined;
}

/** Watches the callbacks of one event loop. */
export class Watchdog {
  readonly #options: WatchdogOptions;
  readonly #cpuMsMax: number;
  readonly #labels = new WeakMap<VirtualProcess, Uint8Array>();
  #error: Error | undefined;

  constructor(options: WatchdogOptions) {
    this.#options = options;
    // Under a debugger, a callback may be paused for any time while expressions are evaluated.
    const inspector = process.features.inspector ? mainGlobal.process.getBuiltinModule("node:inspector") : undefined;
    this.#cpuMsMax = inspector?.url() === undefined ? (options.cpuMsMax ?? CPU_MS_MAX) : 0;
    if (!state.hasThread) startWatchdogThread(state.slots, state.label);
    state.hasThread = true;
  }

  /** Called before a callback. */
  begin(process: VirtualProcess): void {
    const label = this.#labels.getOrInsertComputed(process, () =>
      this.#encode(`process ${process.environment.name} ${this.#cpuProblem}. ${ADVICE}`),
    );
    state.label.set(label);
    state.watchdog = this;
    state.slots[Slot.cpuMsMax] = this.#cpuMsMax;
    restart();
  }

  /** Called after a callback and its microtasks. */
  end(): void {
    state.watchdog = undefined;
    Atomics.store(state.slots, Slot.callback, 0);
  }

  /** @internal */
  exceedOperations(): Error {
    const problem = `made more than ${OPERATIONS_MAX} promises, timers and clock reads in one callback`;
    const error = this.#error ?? this.#fail(problem);
    Atomics.store(state.slots, Slot.exceeded, state.callbackCount);
    return error;
  }

  /**
   * @internal Called by the thread, on top of the paused stack. Returns whether to terminate the callback, or its true
   * CPU time in milliseconds if that is within the limit.
   */
  interrupt(callback: number): boolean | number {
    if (callback !== state.callbackCount || execution.storage.getStore() === undefined) return false;
    if (this.#error === undefined) {
      const usedMs = threadCpuMs() - state.startCpuMs;
      if (usedMs <= this.#cpuMsMax) return usedMs;
      this.#fail(this.#cpuProblem);
    }
    // Termination skips `finally` blocks, so the asynchronous scopes stay open, which is fatal. Node.js closes them
    // when it handles an uncaught exception. This one belongs to a dead process and reaches no listener.
    Reflect.get(mainGlobal.process, "_fatalException")(this.#error);
    // Callbacks that are still queued may be endless too.
    restart();
    return true;
  }

  get #cpuProblem(): string {
    return `used more than ${this.#cpuMsMax / 1000} s of CPU time in one callback`;
  }

  #fail(problem: string): Error {
    const process = execution.running!;
    // Set first, because the steps below may create promises themselves.
    const error = new Error();
    this.#error = error;
    outside(() => {
      const frames = [...new Set([...callerFrames(), ...state.samples])];
      const location = frames[0] === undefined ? "" : `, ${frames[0].trim()}`;
      error.message = `process ${process.environment.name} ${problem}${location}. ${ADVICE}`;
      error.stack = [`Error: ${error.message}`, ...frames].join("\n");
      state.label.set(this.#encode(error.message));
      this.#options.onLimit(error);
    });
    process.exit({ kind: "killed" });
    return error;
  }

  #encode(message: string): Uint8Array {
    return Buffer.concat([
      Buffer.from(`seed ${this.#options.seed}: ${message}`).subarray(0, LABEL_BYTES - 1),
      Buffer.of(0),
    ]);
  }
}

function restart(): void {
  if (state.samples.size > 0) state.samples.clear();
  state.operationCount = 0;
  state.startCpuMs = threadCpuMs();
  state.callbackCount = (state.callbackCount % 2 ** 30) + 1;
  Atomics.store(state.slots, Slot.callback, state.callbackCount);
}

function threadCpuMs(): number {
  const { user, system } = outside(() => mainGlobal.process.threadCpuUsage());
  return (user + system) / 1000;
}

/** Returns the stack frames of the process's own code. */
function callerFrames(): string[] {
  const [, own = "", ...frames] = String(withDeepStack(() => new Error()).stack).split("\n");
  const ownFile = /([^( ]+):\d+:\d+\)?$/.exec(own)?.[1] ?? own;
  return frames.filter((frame) => !INTERNAL_FRAME.test(frame) && !frame.includes(ownFile));
}
