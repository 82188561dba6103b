import { fileURLToPath } from "node:url";
import type { FaultKind } from "../scenario/fault-plan.ts";
import type { Outcome } from "../scenario/outcome.ts";
import { hasShareGroup } from "../scenario/share-plan.ts";

/** The worker program that runs {@link SeedTask}s. */
export const WORKER = fileURLToPath(new URL("worker.ts", import.meta.url));
/** Far longer than any normal run. A run that exceeds it is looping without advancing simulated time. */
export const SEED_MS_MAX = 900_000;

/** Yields `count` consecutive seeds. With `onlyShare`, it skips those that have no share group. */
export function* seedsFrom(first: number, count: number, onlyShare = false): Generator<number> {
  for (let seed = first, left = count; left > 0; seed++) {
    if (onlyShare && !hasShareGroup(seed)) continue;
    left--;
    yield seed;
  }
}

/** Tells a worker to run a seed `times` times. */
export interface SeedTask {
  readonly seed: number;
  readonly times: number;
  /** Restricts faults to these kinds. */
  readonly onlyFaults?: readonly FaultKind[] | undefined;
}

/** A worker's result: the first outcome, and the hashes needed to check determinism. */
export interface SeedResult {
  readonly outcome: Outcome;
  /** The hashes of all runs of the seed. */
  readonly hashes: readonly string[];
  /** CPU time of the runs, across all threads of the worker. */
  readonly cpuMs: number;
}
