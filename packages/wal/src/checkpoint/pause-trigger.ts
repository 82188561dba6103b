import type { TimerHandle, Timers } from "../ports.ts";

/** With fewer changed logs, a checkpoint is short enough to wait for its regular time. */
export const MANY_LOGS = 250;
/** The shortest pause is the time between two checks. */
const CHECKS_PER_INTERVAL = 30;

export interface PauseTriggerInit {
  readonly timers: Timers;
  readonly checkpointIntervalMs: number;
  /** Returns the number of logs that a checkpoint would have to sync, or 0 if one is running. */
  readonly changedLogs: () => number;
  readonly startCheckpoint: () => void;
}

/**
 * Starts a checkpoint of many logs as soon as appends pause. Such a checkpoint takes many seconds, so it should use the
 * disk while no producer waits for it, instead of beginning up to an interval later.
 *
 * Each such checkpoint doubles the pause that the next one needs, so regular bursts soon add no checkpoints, while a
 * burst that follows the creation of its topic still gets one. A whole interval without an append resets the pause.
 */
export class PauseTrigger {
  readonly #init: PauseTriggerInit;
  #timer: TimerHandle | null = null;
  #hasAppended = false;
  /** The length of the current pause, and of one that starts a checkpoint, in checks. */
  #quietChecks = 0;
  #neededChecks = 1;

  constructor(init: PauseTriggerInit) {
    this.#init = init;
  }

  /** Called after each write to the journal, including the one that ends a checkpoint. */
  appended(): void {
    if (this.#timer === null) this.#planCheck();
    else this.#hasAppended = true;
  }

  stop(): void {
    this.#timer?.cancel();
  }

  #planCheck(): void {
    const { timers, checkpointIntervalMs } = this.#init;
    this.#hasAppended = false;
    this.#timer = timers.set(checkpointIntervalMs / CHECKS_PER_INTERVAL, () => this.#check());
  }

  #check(): void {
    this.#quietChecks = this.#hasAppended ? 0 : this.#quietChecks + 1;
    if (this.#quietChecks === CHECKS_PER_INTERVAL) {
      this.#timer = null;
      this.#quietChecks = 0;
      this.#neededChecks = 1;
      return;
    }
    this.#planCheck();
    if (this.#quietChecks !== this.#neededChecks || this.#init.changedLogs() < MANY_LOGS) return;
    this.#neededChecks *= 2;
    this.#init.startCheckpoint();
  }
}
