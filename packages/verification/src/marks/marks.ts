/**
 * Counts the coverage marks that production code reaches. A coverage mark is a labeled statement that builds strip,
 * placed on a path that simulations must reach occasionally:
 *
 * `SIMULATION: globalThis.chronikSometimes?.("the ISR shrinks");`
 */
export class Marks {
  readonly #counts = new Map<string, number>();

  /** Hit counts of the marks that were reached. */
  get counts(): ReadonlyMap<string, number> {
    return this.#counts;
  }

  /** Runs `body` and counts the marks that it reaches. Calls must not be nested. */
  counting<Result>(body: () => Result): Result {
    if (globalThis.chronikSometimes !== undefined) throw new Error("coverage marks are already being counted");
    globalThis.chronikSometimes = (mark) => {
      this.#counts.set(mark, (this.#counts.get(mark) ?? 0) + 1);
    };
    try {
      return body();
    } finally {
      globalThis.chronikSometimes = undefined;
    }
  }

  /** Adds the counts of another run. */
  add(counts: Iterable<readonly [mark: string, count: number]>): void {
    for (const [mark, count] of counts) this.#counts.set(mark, (this.#counts.get(mark) ?? 0) + count);
  }

  /** Returns the known marks that were never reached. */
  unreached(known: readonly string[]): string[] {
    return known.filter((mark) => !this.#counts.has(mark));
  }
}
