import type { Defer, DiskFile, TimerHandle, Timers } from "../ports.ts";

/** Pause between slices while the journal does not need the file soon. At 1 MiB per slice, this is 20 MB/s. */
const PAUSE_MS = 50;

export interface ZeroFillInit {
  readonly file: DiskFile;
  readonly sizeBytes: number;
  readonly sliceBytes: number;
  readonly defer: Defer;
  readonly timers: Timers;
  /** The fraction of the file that should be written by now. */
  readonly dueShare: () => number;
  /** Called once, when the file is durable, has failed or was canceled. No call is in flight on the file then. */
  readonly done: (error: Error | null) => void;
}

/**
 * Fills a new journal file with zeros and syncs it, without a burst of writes that the journal's own syncs would queue
 * behind. While the fill is ahead of `dueShare`, it syncs each slice and pauses. While it is behind, it writes one
 * slice after the other.
 */
export class ZeroFill {
  readonly #init: ZeroFillInit;
  readonly #zeros: Uint8Array;
  #position = 0;
  #pause: TimerHandle | null = null;
  #canceled = false;

  constructor(init: ZeroFillInit) {
    this.#init = init;
    this.#zeros = new Uint8Array(Math.min(init.sliceBytes, init.sizeBytes));
  }

  start(): void {
    this.#step();
  }

  /** Ends a pause if the fill has fallen behind. Call it when `dueShare` has grown. */
  hurry(): void {
    if (this.#pause === null || !this.#isBehind) return;
    this.#endPause();
    this.#init.defer(() => this.#step());
  }

  cancel(): void {
    this.#canceled = true;
    if (this.#pause === null) return;
    this.#endPause();
    this.#init.done(null);
  }

  get #isBehind(): boolean {
    return this.#position < this.#init.dueShare() * this.#init.sizeBytes;
  }

  #step(): void {
    const { file, sizeBytes, defer, done } = this.#init;
    if (this.#canceled) return done(null);
    try {
      const zeros = this.#zeros.subarray(0, sizeBytes - this.#position);
      const position = this.#position;
      this.#position += zeros.length;
      if (file.writeDurably !== undefined) return file.writeDurably([zeros], position, (error) => this.#synced(error));
      file.write([zeros], position);
      if (this.#position < sizeBytes && this.#isBehind) defer(() => this.#step());
      else file.datasync((error) => this.#synced(error));
    } catch (error) {
      done(error as Error);
    }
  }

  #synced(error: Error | null): void {
    if (error !== null || this.#canceled || this.#position === this.#init.sizeBytes) return this.#init.done(error);
    if (this.#isBehind) return this.#step();
    this.#pause = this.#init.timers.set(PAUSE_MS, () => {
      this.#pause = null;
      this.#step();
    });
  }

  #endPause(): void {
    this.#pause?.cancel();
    this.#pause = null;
  }
}
