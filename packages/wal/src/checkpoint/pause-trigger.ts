import type { TimerHandle, Timers } from "../ports.ts";

/** With fewer changed logs, a checkpoint is short enough to wait for its regular time. */
export const MANY_LOGS = 250;
/** The fraction of the checkpoint interval without an append that counts as a pause. */
const PAUSE_SHARE = 1 / 30;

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
 * This happens at most once per interval, so that short bursts at most double the number of checkpoints.
 */
export class PauseTrigger {
  readonly #init: PauseTriggerInit;
  #timer: TimerHandle | null = null;
  #hasAppended = false;

  constructor(init: PauseTriggerInit) {
    this.#init = init;
  }

  /** Called after each write to the journal, including the one that ends a checkpoint. */
  appended(): void {
    if (this.#timer === null) this.#checkAfter(PAUSE_SHARE);
    else this.#hasAppended = true;
  }

  stop(): void {
    this.#timer?.cancel();
  }

  #checkAfter(intervals: number): void {
    const { timers, checkpointIntervalMs } = this.#init;
    this.#hasAppended = false;
    this.#timer = timers.set(intervals * checkpointIntervalMs, () => this.#check());
  }

  #check(): void {
    this.#timer = null;
    if (this.#hasAppended) return this.#checkAfter(PAUSE_SHARE);
    if (this.#init.changedLogs() < MANY_LOGS) return;
    this.#checkAfter(1);
    this.#init.startCheckpoint();
  }
}
