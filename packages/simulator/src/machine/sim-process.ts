/**
 * One incarnation of a process. All of its code runs through this class, so a dead or paused process has no effects.
 *
 * Invariants:
 * - Code runs only inside `run`, `runTimer` or a deferred turn, and only while the process is neither paused nor dead.
 * - Callbacks that become due during a pause run on resume, in their original order.
 * - A process that crashes at a side effect dies before that effect, and has no later ones. An exception unwinds its
 *   stack. If its code catches the exception and continues, the ports reject every call.
 */
import type { Timers } from "@chronik/broker";
import type { TimerHandle } from "@chronik/wal";
import type { SeededRandom } from "@chronik/wal/testing";
import type { EventHandle, EventQueue } from "../world/event-queue.ts";
import type { Trace } from "../world/trace.ts";
import type { SimClock } from "./sim-clock.ts";

/** How an incarnation ends: SIGKILL, power loss or a voluntary exit. */
export type Death = "killed" | "powerCut" | "exited";

/** Unwinds the stack of a process that has just died. */
class ProcessDied extends Error {
  override readonly name = "ProcessDied";
}

export interface SimProcessInit {
  readonly node: number;
  readonly queue: EventQueue;
  readonly trace: Trace;
  readonly clock: SimClock;
  /** Draws the duration of event loop turns. */
  readonly random: SeededRandom;
  /** Maximum duration of a turn. Events that arrive during a turn belong to it. */
  readonly turnMsMax: number;
  /** Crashes the process at this side effect, counted from 1. */
  readonly crash?: { readonly atEffect: number; readonly death: Death } | undefined;
  /** Called once, after which no code of the process runs. */
  readonly onDeath: (death: Death) => void;
  /** Called after each callback that the process survives. */
  readonly onStep: () => void;
  /** Called when its code throws. */
  readonly onThrow: (error: unknown) => void;
}

export class SimProcess {
  readonly timers: Timers;
  readonly #init: SimProcessInit;
  readonly #parked: (() => void)[] = [];
  #deferred: (() => void)[] = [];
  #turnPlanned = false;
  #state: "running" | "paused" | "dead" = "running";
  #depth = 0;
  #effects = 0;
  #crash: { readonly atEffect: number; readonly death: Death } | null;

  constructor(init: SimProcessInit) {
    this.#init = init;
    this.#crash = init.crash ?? null;
    this.timers = {
      set: (delayMs, callback) => this.#setTimer(delayMs, callback),
      defer: (callback) => this.#defer(callback),
    };
  }

  get isDead(): boolean {
    return this.#state === "dead";
  }

  get isPaused(): boolean {
    return this.#state === "paused";
  }

  /** Number of side effects so far. */
  get effects(): number {
    return this.#effects;
  }

  /**
   * Must be called before every durable or externally visible side effect. Throws if the process is dead or crashes
   * here.
   */
  effect(): void {
    this.requireAlive();
    this.#effects++;
    if (this.#crash === null || this.#effects < this.#crash.atEffect) return;
    this.die(this.#crash.death);
    throw new ProcessDied();
  }

  /** Throws if the process is dead, to unwind its stack. */
  requireAlive(): void {
    if (this.#state === "dead") throw new ProcessDied();
  }

  /** Schedules a crash at the n-th side effect from now. */
  crashAtEffect(effects: number, death: Death): void {
    this.#crash = { atEffect: this.#effects + effects, death };
  }

  /** Runs a callback in the process. */
  run(callback: () => void): void {
    if (this.#state === "paused") this.#parked.push(() => this.run(callback));
    if (this.#state !== "running") return;
    const { trace, node, onStep, onThrow } = this.#init;
    trace.event(node, "run", this.#effects);
    this.#depth++;
    try {
      callback();
    } catch (error) {
      // Ignore exceptions from a process that died during the callback.
      if (!this.isDead) onThrow(error);
    } finally {
      this.#depth--;
    }
    if (this.#depth === 0 && !this.isDead) onStep();
  }

  /** SIGSTOP. Callbacks are deferred until {@link resume}. */
  pause(): void {
    if (this.#state === "running") this.#state = "paused";
  }

  /** SIGCONT. */
  resume(): void {
    if (this.#state !== "paused") return;
    this.#state = "running";
    for (const entry of this.#parked.splice(0)) entry();
  }

  /** Terminates the process. No-op if it is already dead. */
  die(death: Death): void {
    if (this.#state === "dead") return;
    this.#state = "dead";
    this.#parked.length = 0;
    this.#deferred.length = 0;
    this.#init.trace.event(this.#init.node, death, this.#effects);
    this.#init.onDeath(death);
  }

  #setTimer(delayMs: number, callback: () => void): TimerHandle {
    const { queue, clock } = this.#init;
    const timer = new ProcessTimer(callback);
    // As in Node.js, delays are whole milliseconds and at least 1. A timer may therefore fire a fraction early, but
    // never immediately.
    const wholeMs = Math.max(1, Math.trunc(delayMs));
    timer.event = queue.after(clock.worldMs(wholeMs), () => this.#runTimer(timer));
    return timer;
  }

  /** Deferred callbacks run before any timer. */
  #runTimer(timer: ProcessTimer): void {
    if (this.#state === "paused") this.#parked.push(() => this.#runTimer(timer));
    if (this.#state !== "running") return;
    if (this.#deferred.length > 0) this.#endTurn();
    if (timer.callback !== null) this.run(timer.callback);
  }

  #defer(callback: () => void): void {
    if (this.#state === "dead") return;
    this.#deferred.push(callback);
    if (this.#turnPlanned) return;
    this.#turnPlanned = true;
    const { queue, random, turnMsMax } = this.#init;
    const turnMs = (random.below(1000) / 1000) * turnMsMax;
    queue.after(turnMs, () => this.#turnIsOver());
  }

  #turnIsOver(): void {
    if (this.#state === "paused") this.#parked.push(() => this.#turnIsOver());
    if (this.#state !== "running") return;
    this.#turnPlanned = false;
    this.#endTurn();
  }

  /** Runs the callbacks deferred so far. Callbacks that they defer run in the next turn. */
  #endTurn(): void {
    const deferred = this.#deferred;
    this.#deferred = [];
    for (const callback of deferred) this.run(callback);
  }
}

/** Cancelable until its callback runs, which after a pause is later than its event. */
class ProcessTimer implements TimerHandle {
  callback: (() => void) | null;
  event: EventHandle | null = null;

  constructor(callback: () => void) {
    this.callback = callback;
  }

  cancel(): void {
    this.callback = null;
    this.event?.cancel();
  }
}
