import type { Clock } from "@chronik/broker";

/** The wall clock time at the start of every run, in milliseconds since the Unix epoch. */
export const WALL_START_MS = 1_700_000_000_000;

const PPM = 1_000_000;
/** Two clocks agree if they differ by at most this much. */
export const AGREEMENT_MS = 60_000;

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
  /** The offset when the last process started. */
  #processWallOffsetMs = WALL_START_MS;
  /** The wall clock error that persists across processes. */
  #wrongMs = 0;
  /** Every offset from the correct time that the wall clock has had. */
  readonly #errorsMs = new Set([0]);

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
    this.#errorsMs.add(this.#wallOffsetMs - WALL_START_MS);
  }

  /** How far the wall clock was ahead when the last process started. */
  get processErrorMs(): number {
    return this.#processWallOffsetMs - WALL_START_MS;
  }

  /** Returns whether the wall clock has ever been ahead by approximately `errorMs`. */
  wasAheadBy(errorMs: number): boolean {
    return [...this.#errorsMs].some((each) => Math.abs(each - errorMs) <= AGREEMENT_MS);
  }

  /** Sets a persistent wall clock error. 0 corrects the clock. */
  setWrong(byMs: number): void {
    this.jumpWall(byMs - this.#wrongMs);
    this.#wrongMs = byMs;
  }

  get wallMs(): number {
    return this.#wallOffsetMs + this.#localMs();
  }

  /** The wall clock time, ignoring jumps since the last process started. */
  get steadyWallMs(): number {
    return this.#processWallOffsetMs + this.#localMs();
  }

  /** Converts a local duration to simulated time. */
  worldMs(localMs: number): number {
    return localMs / this.#rate;
  }

  /** Returns the clock for a new process. Its monotonic time starts at 0. */
  ofProcess(): Clock {
    const startMs = this.#localMs();
    this.#processWallOffsetMs = this.#wallOffsetMs;
    return {
      monotonicMs: () => this.#localMs() - startMs,
      nowMs: () => Math.floor(this.#wallOffsetMs + this.#localMs()),
    };
  }

  #localMs(): number {
    return this.#baseLocalMs + (this.#world.nowMs - this.#baseWorldMs) * this.#rate;
  }
}
