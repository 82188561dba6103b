/**
 * Runs seeds with faults, and judges their results against the baseline.
 *
 * A request that failed may or may not have taken effect, and both are correct. Such a run must therefore match a run
 * without faults from which some of those requests are omitted. These further runs cannot start during a check, because
 * all runs share the database. So the seed first runs until it comes to rest. If no further run matches that result, the
 * seed runs again, with the whole of `settleMs` to reach one of them.
 *
 * A service that fails every request after a fault would match the run that omits them all. So if the last failures of a
 * list are consecutive, the seed also runs with those requests held back until the service has had time to recover.
 */
import { RunFailure } from "../service/failure.ts";
import type { Fault } from "../service/fault-plan.ts";
import type { JournalEntry } from "../service/journal.ts";
import { type Run, runSeed, type Simulation } from "../service/run.ts";
import type { RunResult, SentRequest } from "../service/types.ts";
import { type Baseline, type Context, runToRest, stateOf } from "./baseline.ts";
import { differenceOf, errorOf, hasOnlyChanges } from "./difference.ts";
import type { Snapshot } from "./items.ts";
import { haveSameSerials } from "./sequences.ts";

/** With more failed requests than this, only two of their subsets are tried: all and none. */
const UNCERTAIN_MAX = 4;
/** More than one, because a client may notice a broken connection only when it next uses it. */
const HELD_REQUESTS = 2;

/** A run that decides a seed, and the settings that repeat it. */
interface Verdict {
  readonly run: Run;
  readonly settings: Simulation;
}

/** A rollback has used up a serial id, so an input that names a later id may have reached another row. */
class ShiftedIds extends Error {}

export class Comparison {
  /** The topics with repeated records, by seed. */
  readonly repeated: Map<number, readonly string[]> = new Map();
  readonly inconclusive: Set<number> = new Set();
  /** The statuses of the requests that failed only with faults, by seed. Null stands for no response. */
  readonly failedStatuses: Map<number, readonly (number | null)[]> = new Map();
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
    // With requests, it takes several runs to find the one whose output a replay must print.
    const isDecidedAtOnce = this.#context.settings.requests.length === 0;
    const { run, settings } = await this.#judge(seed, plan, isDecidedAtOnce ? onEntry : undefined);
    if (onEntry !== undefined && !isDecidedAtOnce) await runSeed(seed, plan, settings, onEntry);
    if (run.failure?.kind !== "check" || !(run.failure.cause instanceof ShiftedIds)) return run;
    this.inconclusive.add(seed);
    return { ...run, failure: null };
  }

  async #judge(seed: number, plan: readonly Fault[], onEntry?: (entry: JournalEntry) => void): Promise<Verdict> {
    const { read } = this.#context;
    let unjudged: Snapshot | undefined;
    const check = async (result: RunResult) => {
      const previous = unjudged;
      unjudged = undefined;
      const snapshot = await read(result);
      const statuses = this.#uncertainOf(snapshot).map((position) => snapshot.requests[position]!.status);
      this.failedStatuses.set(seed, statuses);
      if (statuses.length === 0) return this.#require(seed, snapshot, [this.#baseline.reference]);
      unjudged = snapshot;
      return previous !== undefined && stateOf(previous) === stateOf(snapshot);
    };
    const settings = { ...this.#context.settings, check };
    const run = await runSeed(seed, plan, settings, onEntry);
    const result = unjudged;
    unjudged = undefined;
    if (result === undefined || (run.failure !== null && run.failure.kind !== "check")) return { run, settings };
    const stuck = await this.#findStuckList(seed, plan, result);
    if (stuck !== undefined) return stuck;

    const passed = { run: { ...run, failure: null }, settings };
    const uncertain = this.#uncertainOf(result);
    const isExhaustive = uncertain.length <= UNCERTAIN_MAX;
    const references: Snapshot[] = [];
    for (const omitted of isExhaustive ? subsetsOf(uncertain) : [[], uncertain]) {
      references.push(await this.#referenceWithout(omitted));
      const { size, repeated } = differenceOf(references.at(-1)!, result, this.#baseline.model);
      if (size > 0) continue;
      this.repeated.set(seed, repeated);
      return passed;
    }
    if (!isExhaustive) {
      this.inconclusive.add(seed);
      return passed;
    }
    const again = { ...settings, check: async (last: RunResult) => this.#require(seed, await read(last), references) };
    return { run: await runSeed(seed, plan, again), settings: again };
  }

  /** Returns a failed run if the last failed requests of a list still fail `settleMs` after the faults. */
  async #findStuckList(seed: number, plan: readonly Fault[], result: Snapshot): Promise<Verdict | undefined> {
    const uncertain = this.#uncertainOf(result);
    const { reference, dependsOnSequences } = this.#baseline;
    // A shifted serial id explains a status such as 404.
    const hasFailed = (request: SentRequest, position: number) =>
      isServerFailure(request) ||
      (!dependsOnSequences && !request.isAcknowledged && reference.requests[position]!.isAcknowledged);
    let listEnd = 0;
    for (const { name, input } of this.#context.settings.requests) {
      listEnd += input.length;
      const end = Math.max(-1, ...uncertain.filter((position) => position < listEnd)) + 1;
      const start = end - HELD_REQUESTS;
      if (start <= listEnd - input.length) continue;
      const haveFailed = ({ requests }: Snapshot) =>
        requests.slice(start, end).every((request, at) => hasFailed(request, start + at));
      if (!haveFailed(result)) continue;
      let held: Snapshot | undefined;
      const check = async (last: RunResult) => {
        held = await this.#context.read(last);
      };
      const settings = { ...this.#context.settings, check, heldRequests: { list: name, count: listEnd - start } };
      const run = await runSeed(seed, plan, settings);
      if (run.failure !== null) return { run, settings };
      if (!haveFailed(held!)) continue;
      // They may fail only because they depend on an earlier request that has failed.
      const omitted = this.#uncertainOf(held!).filter((position) => position < start || position >= end);
      const shift = omitted.filter((position) => position < start).length;
      const expected = (await this.#referenceWithout(omitted)).requests[end - 1 - shift]!;
      if (hasFailed(expected, end - 1)) continue;
      const { method, path, status } = held!.requests[end - 1]!;
      const message =
        `the service does not recover. ${HELD_REQUESTS} requests of ${name} were sent ${settings.settleMs} ms ` +
        `after the faults had ended, and failed.\n${method} ${path} got ${status ?? "no response"} instead of ${expected.status}.`;
      return { run: { ...run, failure: new RunFailure("check", message) }, settings };
    }
    return undefined;
  }

  /** @throws Error with the smallest difference, unless the snapshot matches one of the references. */
  #require(seed: number, snapshot: Snapshot, references: readonly Snapshot[]): void {
    const differences = references.map((reference) => differenceOf(reference, snapshot, this.#baseline.model));
    const smallest = differences.reduce((least, each) => (each.size < least.size ? each : least));
    if (smallest.size === 0) return void this.repeated.set(seed, smallest.repeated);
    const isShifted = (reference: Snapshot, at: number) =>
      hasOnlyChanges(differences[at]!) && !haveSameSerials(reference, snapshot);
    if (this.#baseline.dependsOnSequences && references.some(isShifted)) throw new ShiftedIds();
    const error = errorOf(smallest, snapshot);
    if (references.length > 1) {
      error.message +=
        "\nSome requests failed. The result is wrong whether or not they took effect; this is the closest.";
    }
    throw error;
  }

  /**
   * Returns the positions of the requests that failed, with another status than without faults. An acknowledged request
   * must take effect, whatever its status.
   */
  #uncertainOf({ requests }: Snapshot): number[] {
    const expected = this.#baseline.reference.requests;
    return requests.flatMap(({ status, isAcknowledged }, position) =>
      isAcknowledged || status === expected[position]?.status ? [] : [position],
    );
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

function isServerFailure({ status }: SentRequest): boolean {
  return status === null || status >= 500;
}
