import type { Clock } from "@chronik/broker";

/** The wall clock time at the start of every run, in milliseconds since the Unix epoch. */
export const WALL_START_MS = 1_700_000_000_000;

const PPM = 1_000_000;

/**
 * The clocks of one machine. They drift relative to simulated time, and the wall clock can jump.
 *
 * Invariant: the monotonic clock never goes back, regardless of rate changes and wall clock jumps.
 */
export class SimClock {
  readonly #world: { readonly nowMs: number };
  /** Local milliseconds per simulated millisecond since `#baseWorldMs`. */
  #rate: number;
  #baseWorldMs: number;
  #baseLocalMs: number;
  #wallOffsetMs = WALL_START_MS;
  /** The wall clock error that persists across processes. */
  #wrongMs = 0;

  /** `skewPpm` is the drift in parts per million. It is negative for a slow clock. */
  constructor(world: { readonly nowMs: number }, skewPpm = 0) {
    this.#world = world;
    this.#baseWorldMs = world.nowMs;
    // A machine that joins later shows the same time as the others.
    this.#baseLocalMs = world.nowMs;
    this.#rate = 1 + skewPpm / PPM;
  }

  get skewPpm(): number {
    return (this.#rate - 1) * PPM;
  }

  /** Changes the clock rate. Existing timers keep the old rate. */
  set skewPpm(value: number) {
    this.#baseLocalMs = this.#localMs();
    this.#baseWorldMs = this.#world.nowMs;
    this.#rate = 1 + value / PPM;
  }

  /** Steps the wall clock. */
  jumpWall(byMs: number): void {
    this.#wallOffsetMs += byMs;
  }

  /** Sets a persistent wall clock error. 0 corrects the clock. */
  setWrong(byMs: number): void {
    this.jumpWall(byMs - this.#wrongMs);
    this.#wrongMs = byMs;
  }

  get wallMs(): number {
    return this.#wallOffsetMs + this.#localMs();
  }

  /** Converts a local duration to simulated time. */
  worldMs(localMs: number): number {
    return localMs / this.#rate;
  }

  /** Returns the clock for a new process. Its monotonic time starts at 0. */
  ofProcess(): Clock {
    const startMs = this.#localMs();
    return {
      monotonicMs: () => this.#localMs() - startMs,
      nowMs: () => Math.floor(this.#wallOffsetMs + this.#localMs()),
    };
  }

  #localMs(): number {
    return this.#baseLocalMs + (this.#world.nowMs - this.#baseWorldMs) * this.#rate;
  }
}
