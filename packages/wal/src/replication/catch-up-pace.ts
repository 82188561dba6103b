import type { TimerHandle, Timers } from "../ports.ts";
import type { CatchUpAllowance, FollowerStream } from "./follower-stream.ts";
import type { SourceLimits } from "./limits.ts";

/** After this long without produce traffic, throttling stops. */
const QUIET_MS = 100;

/**
 * Throttles out-of-sync followers. While producers write, followers are served slightly faster than the produce rate,
 * so they catch up with little impact on producers. Otherwise they are served as fast as they can receive.
 * A fixed rate would need a setting, and a follower never catches up if that is too low.
 *
 * Invariants:
 * - The timer runs exactly while some follower has exhausted its allowance.
 * - Produced bytes are credited once to each follower, however long ago its last refill was.
 */
export class CatchUpPace {
  readonly #timers: Timers;
  readonly #limits: SourceLimits;
  readonly #resume: (stream: FollowerStream) => void;
  readonly #waiting = new Set<FollowerStream>();
  #timer: TimerHandle | null = null;
  /** Total bytes produced. */
  #appendedBytes = 0;
  #appendedBytesBefore = 0;
  #quietMs = 0;

  /** @param options.resume Called when a follower may be sent more. */
  constructor(options: { timers: Timers; limits: SourceLimits; resume: (stream: FollowerStream) => void }) {
    this.#timers = options.timers;
    this.#limits = options.limits;
    this.#resume = options.resume;
  }

  /** Records produced bytes. */
  appended(sizeBytes: number): void {
    this.#appendedBytes += sizeBytes;
  }

  /** Returns the initial allowance of a new follower. */
  begin(): CatchUpAllowance {
    return { leftBytes: this.#limits.catchUpIntervalBytesMin, countedBytes: this.#appendedBytes };
  }

  /** Called when a follower has exhausted its allowance and is still behind. */
  exhausted(stream: FollowerStream): void {
    this.#waiting.add(stream);
    this.#timer ??= this.#timers.set(this.#limits.catchUpIntervalMs, () => this.#endInterval());
  }

  #endInterval(): void {
    this.#timer = null;
    const isQuiet = this.#appendedBytes === this.#appendedBytesBefore;
    this.#quietMs = isQuiet ? this.#quietMs + this.#limits.catchUpIntervalMs : 0;
    this.#appendedBytesBefore = this.#appendedBytes;
    const waiting = [...this.#waiting];
    this.#waiting.clear();
    for (const stream of waiting) {
      this.#addTo(stream.allowance);
      this.#resume(stream);
    }
  }

  #addTo(allowance: CatchUpAllowance): void {
    const { catchUpGain, catchUpIntervalBytesMin, catchUpWindowBytesMax } = this.#limits;
    const fairBytes = Math.ceil(catchUpGain * (this.#appendedBytes - allowance.countedBytes));
    const moreBytes = this.#quietMs >= QUIET_MS ? catchUpWindowBytesMax : Math.max(catchUpIntervalBytesMin, fairBytes);
    allowance.leftBytes = Math.min(allowance.leftBytes + moreBytes, catchUpWindowBytesMax);
    allowance.countedBytes = this.#appendedBytes;
  }
}
