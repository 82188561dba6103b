/**
 * Runs seeds with faults, and judges their results against the baseline.
 *
 * A request that failed may or may not have taken effect, and both are correct. Such a run must therefore match a run
 * without faults from which some of those requests are omitted. These further runs cannot start during a check, because
 * all runs share the database. So the seed first runs until it comes to rest. If no further run matches that result, the
 * seed runs again, with the whole of `settleMs` to reach one of them.
 */
import type { Fault } from "../service/fault-plan.ts";
import type { JournalEntry } from "../service/journal.ts";
import { type Run, runSeed } from "../service/run.ts";
import type { RunResult } from "../service/types.ts";
import { type Baseline, type Context, runToRest, stateOf } from "./baseline.ts";
import { differenceOf, errorOf } from "./difference.ts";
import type { Snapshot } from "./snapshot.ts";

/** With more failed requests than this, only two of their subsets are tried: all and none. */
const UNCERTAIN_MAX = 4;

export class Comparison {
  /** The topics with repeated records, by seed. */
  readonly repeated: Map<number, readonly string[]> = new Map();
  readonly inconclusive: Set<number> = new Set();
  readonly #context: Context;
  readonly #baseline: Baseline;
  /** The results without faults, by the positions of the omitted requests. */
  readonly #references: Map<string, Snapshot>;

  constructor(context: Context, baseline: Baseline) {
    this.#context = context;
    this.#baseline = baseline;
    this.#references = new Map([["", baseline.reference]]);
  }

  async run(seed: number, plan: readonly Fault[], onEntry?: (entry: JournalEntry) => void): Promise<Run> {
    const { settings, read } = this.#context;
    let unjudged: Snapshot | undefined;
    const check = async (result: RunResult) => {
      const previous = unjudged;
      unjudged = undefined;
      const snapshot = await read(result);
      if (this.#uncertainOf(snapshot).length === 0) return this.#require(seed, snapshot, [this.#baseline.reference]);
      unjudged = snapshot;
      return previous !== undefined && stateOf(previous) === stateOf(snapshot);
    };
    const run = await runSeed(seed, plan, { ...settings, check }, onEntry);
    if (unjudged === undefined || (run.failure !== null && run.failure.kind !== "check")) return run;

    const uncertain = this.#uncertainOf(unjudged);
    const isExhaustive = uncertain.length <= UNCERTAIN_MAX;
    const references: Snapshot[] = [];
    for (const omitted of isExhaustive ? subsetsOf(uncertain) : [[], uncertain]) {
      references.push(await this.#referenceWithout(omitted));
      const { size, repeated } = differenceOf(references.at(-1)!, unjudged, this.#baseline.model);
      if (size > 0) continue;
      this.repeated.set(seed, repeated);
      return { ...run, failure: null };
    }
    if (!isExhaustive) {
      this.inconclusive.add(seed);
      return { ...run, failure: null };
    }
    const recheck = async (result: RunResult) => this.#require(seed, await read(result), references);
    return runSeed(seed, plan, { ...settings, check: recheck });
  }

  /** @throws Error with the smallest difference, unless the snapshot matches one of the references. */
  #require(seed: number, snapshot: Snapshot, references: readonly Snapshot[]): void {
    const differences = references.map((reference) => differenceOf(reference, snapshot, this.#baseline.model));
    const smallest = differences.reduce((least, each) => (each.size < least.size ? each : least));
    if (smallest.size === 0) return void this.repeated.set(seed, smallest.repeated);
    const error = errorOf(smallest, snapshot);
    if (references.length > 1) {
      error.message +=
        "\nSome requests failed. The result is wrong whether or not they took effect; this is the closest.";
    }
    throw error;
  }

  /** Returns the positions of the requests whose status is not the one that they have without faults. */
  #uncertainOf({ requests }: Snapshot): number[] {
    const expected = this.#baseline.reference.requests;
    return requests.flatMap(({ status }, position) => (status === expected[position]?.status ? [] : [position]));
  }

  async #referenceWithout(omitted: readonly number[]): Promise<Snapshot> {
    const key = omitted.join();
    if (!this.#references.has(key)) {
      const { settings } = this.#context;
      let position = 0;
      const requests = settings.requests.map((list) => ({
        ...list,
        input: list.input.filter(() => !omitted.includes(position++)),
      }));
      const { stableMs } = this.#baseline;
      this.#references.set(key, (await runToRest(this.#context, 1, { ...settings, requests, stableMs })).snapshot);
    }
    return this.#references.get(key)!;
  }
}

function subsetsOf(list: readonly number[]): number[][] {
  return Array.from({ length: 2 ** list.length }, (_, bits) => list.filter((_, at) => (bits >> at) & 1));
}
