/**
 * The event loop of a simulation that contains user code.
 *
 * Brokers and the network are synchronous, but user code continues in microtasks. Each of its callbacks therefore runs
 * in a real immediate of its own, after which Node.js drains the microtask and `nextTick` queues in a fixed order. The
 * immediates are scheduled in batches: nothing else runs within a batch, and the test runner gets its turn between two.
 *
 * Invariant: simulated time advances only when no callback, microtask or real computation is pending.
 */
import timers from "node:timers";
import { EventQueue } from "../world/event-queue.ts";
import { emptyPools } from "./random-pools.ts";
import { execution, type VirtualProcess } from "./virtual-process.ts";
import { Watchdog, type WatchdogOptions } from "./watchdog.ts";

const BATCH_SIZE = 128;

interface Task {
  readonly process: VirtualProcess;
  readonly callback: () => void;
}

export class EventLoop {
  readonly queue = new EventQueue();
  readonly #ready: Task[] = [];
  /** Real computations that must end before the next callback. */
  readonly #computations: Promise<unknown>[] = [];
  /** Saved in case a check installs fake timers. */
  readonly #setImmediate = timers.setImmediate;
  readonly #onStep: (process: VirtualProcess) => void;
  readonly #watchdog: Watchdog;
  /** Set while the loop is running. */
  #waiter: { resolve(): void; reject(error: unknown): void } | null = null;
  #isStopping = false;
  #failure: { readonly error: unknown } | null = null;

  /** @param onStep Called before each callback of a process. */
  constructor(onStep: (process: VirtualProcess) => void, watchdog: WatchdogOptions) {
    this.#onStep = onStep;
    this.#watchdog = new Watchdog(watchdog);
  }

  /** Runs a callback in a process at the current simulated time, after the callbacks that are already pending. */
  post(process: VirtualProcess, callback: () => void): void {
    this.#ready.push({ process, callback });
  }

  /** Suspends the simulation after the current callback until a promise is fulfilled. */
  waitFor(computation: Promise<unknown>): void {
    this.#computations.push(computation);
  }

  /** Runs the simulation until {@link stop} is called. Rejects after {@link abort}, or if an event throws. */
  run(): Promise<void> {
    this.#isStopping = false;
    emptyPools();
    return new Promise<void>((resolve, reject) => {
      this.#waiter = { resolve, reject };
      this.#scheduleBatch();
    }).finally(emptyPools);
  }

  stop(): void {
    this.#isStopping = true;
  }

  /** Ends the simulation for good. The first error wins. */
  abort(error: unknown): void {
    this.#failure ??= { error };
  }

  #scheduleBatch(): void {
    for (let count = 0; count < BATCH_SIZE; count++) this.#setImmediate(this.#step);
    this.#setImmediate(this.#endBatch);
  }

  get #canStep(): boolean {
    return !this.#isStopping && this.#failure === null && this.#computations.length === 0;
  }

  readonly #step = (): void => {
    try {
      // After a failure, the watchdog must still watch the ticks that a terminated callback has left.
      if (this.#failure === null) this.#endStep();
      while (this.#canStep) {
        const task = this.#ready.shift();
        if (task === undefined) {
          if (!this.queue.step()) throw new Error("the simulation has no more events");
        } else if (task.process.admit(task.callback)) {
          this.#onStep(task.process);
          execution.running = task.process;
          this.#watchdog.begin(task.process);
          // Node.js recovers from the termination of a tick, but not from that of an immediate.
          process.nextTick(execute, task);
          return;
        }
      }
    } catch (error) {
      this.abort(error);
    }
  };

  #endStep(): void {
    const process = execution.running;
    execution.running = undefined;
    this.#watchdog.end();
    process?.afterCallback();
  }

  readonly #endBatch = (): void => {
    this.#endStep();
    if (this.#failure !== null) this.#waiter?.reject(this.#failure.error);
    else if (this.#computations.length > 0) {
      void Promise.all(this.#computations.splice(0)).then(() => this.#scheduleBatch());
    } else if (this.#isStopping) this.#waiter?.resolve();
    else this.#scheduleBatch();
  };
}

function execute({ process, callback }: Task): void {
  process.execute(callback);
}
