import type { CrashSeedResult } from "./crash-seed.ts";

/** With at least this many states, an unreached coverage point indicates a gap in the generated histories. */
const STATES_FOR_COVERAGE = 50_000;

/** Aggregates the results of many seeds. */
export class CrashSummary {
  readonly #states = new Set<number>();
  readonly #reached = new Map<string, number>();
  readonly #failures: { readonly seed: number; readonly what: string; readonly text: string }[] = [];
  readonly #nested: number[] = [];
  #seeds = 0;
  #boundaries = 0;
  #kills = 0;
  #continued = 0;
  #full = 0;

  get seeds(): number {
    return this.#seeds;
  }

  /** Number of distinct disk states that were recovered. */
  get states(): number {
    return this.#states.size;
  }

  get failed(): boolean {
    return this.#failures.length > 0;
  }

  add(result: CrashSeedResult): void {
    const { seed, what, failure } = result;
    this.#seeds++;
    this.#boundaries += result.boundaries;
    this.#kills += result.kills;
    this.#continued += result.wentOn;
    this.#full += result.full;
    for (const state of result.states) this.#states.add(state);
    for (const [depth, count] of result.nested.entries()) this.#nested[depth] = (this.#nested[depth] ?? 0) + count;
    for (const [name, count] of Object.entries(result.reached)) {
      this.#reached.set(name, (this.#reached.get(name) ?? 0) + count);
    }
    if (failure !== undefined) this.#failures.push({ seed, what, text: `${failure.message}\n${failure.stack}` });
  }

  /** Records a seed whose worker crashed or timed out. */
  lost(seed: number, why: string): void {
    this.#seeds++;
    this.#failures.push({ seed, what: "the run did not finish", text: why });
  }

  /** The coverage points that should have been reached but were not. */
  get unreached(): string[] {
    if (this.states < STATES_FOR_COVERAGE) return [];
    return [...this.#reached].filter(([, count]) => count === 0).map(([name]) => name);
  }

  lines(seconds: number): string[] {
    const failures = this.#failures.sort((a, b) => a.seed - b.seed);
    return [
      ...failures.map(
        ({ seed, what, text }) => `seed ${seed}, ${what}: ${text}\n  npm run verify wal:crash -- --seed ${seed}`,
      ),
      ...[...this.#reached].sort().map(([name, count]) => `${String(count).padStart(9)}  ${name}`),
      "",
      `${this.#boundaries} boundaries, ${this.#kills} kills, ${this.#full} recoveries on a full disk,`,
      `${this.#continued} runs continued after recovery; crashes during recovery:`,
      `  ${this.#nested.map((count, depth) => `${count} crashes ${depth + 1} deep`).join(", ") || "no crashes"}`,
      `${this.states} distinct crash states from ${this.#seeds} seeds in ${seconds.toFixed(1)} s: ` +
        (failures.length === 0 ? "all recovered" : `${failures.length} seeds failed`),
    ];
  }
}
