import type { TimerHandle, Timers } from "../ports.ts";

/**
 * Timer for how long a group waits for more frames. It starts at the group's first frame and includes time spent
 * syncing the previous group. A maximum delay of 0 disables it.
 */
export class CommitDelay {
  readonly #timers: Timers;
  readonly #delayMsMax: number;
  readonly #onOver: () => void;
  #timer: TimerHandle | null = null;
  #over = false;

  /** @param onOver Called when the pending group should be written. */
  constructor(timers: Timers, delayMsMax: number, onOver: () => void) {
    this.#timers = timers;
    this.#delayMsMax = delayMsMax;
    this.#onOver = onOver;
  }

  /** Whether the delay has elapsed. */
  get over(): boolean {
    return this.#over || this.#delayMsMax === 0;
  }

  /** Called when a group gets its first frame. */
  begin(): void {
    if (this.#delayMsMax === 0) return;
    this.#timer = this.#timers.set(this.#delayMsMax, () => {
      this.#timer = null;
      this.#over = true;
      this.#onOver();
    });
  }

  /** Called when no frames are pending. */
  end(): void {
    this.#timer?.cancel();
    this.#timer = null;
    this.#over = false;
  }
}
