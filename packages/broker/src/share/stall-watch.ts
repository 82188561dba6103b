import type { Clock } from "../ports.ts";

/** Work that has failed for this long is reported. */
const STALL_MS = 10_000;
/** Without a retry in this time, the work was abandoned. It is longer than one attempt can take. */
const RETRY_GAP_MS_MAX = 20_000;

/** Finds the work that keeps failing although it is retried. */
export class StallWatch<Failure> {
  readonly #clock: Pick<Clock, "monotonicMs">;
  /** The work that failed least recently is first. */
  readonly #failing = new Map<
    string,
    { readonly failure: Failure; readonly firstMs: number; readonly lastMs: number }
  >();

  constructor(clock: Pick<Clock, "monotonicMs">) {
    this.#clock = clock;
  }

  recordFailure(id: string, failure: Failure): void {
    this.#removeAbandoned();
    const lastMs = this.#clock.monotonicMs();
    const firstMs = this.#failing.get(id)?.firstMs ?? lastMs;
    this.#failing.delete(id);
    this.#failing.set(id, { failure, firstMs, lastMs });
  }

  clear(id: string): void {
    this.#failing.delete(id);
  }

  /** Returns the last failure of each stalled piece of work. */
  stalled(): Failure[] {
    this.#removeAbandoned();
    const stalled = [...this.#failing.values()].filter(({ firstMs, lastMs }) => lastMs - firstMs >= STALL_MS);
    return stalled.map(({ failure }) => failure);
  }

  #removeAbandoned(): void {
    const nowMs = this.#clock.monotonicMs();
    for (const [id, { lastMs }] of this.#failing) {
      if (nowMs - lastMs <= RETRY_GAP_MS_MAX) return;
      this.#failing.delete(id);
    }
  }
}
