import { fileURLToPath } from "node:url";
import { outlivesExpiry } from "../scenario/expiry-plan.ts";
import type { FaultKind } from "../scenario/fault-plan.ts";
import { generate } from "../scenario/generate.ts";
import type { Outcome } from "../scenario/outcome.ts";
import { hasQueue } from "../scenario/queue/queue-plan.ts";
import { schedulePlanOf } from "../scenario/schedule-plan.ts";
import { sharePlanOf } from "../scenario/share-plan.ts";
import { electsUncleanly } from "../scenario/unclean-plan.ts";

/** The worker program that runs {@link SeedTask}s. */
export const WORKER = fileURLToPath(new URL("worker.ts", import.meta.url));
/** Far longer than any normal run. A run that exceeds it is looping without advancing simulated time. */
export const SEED_MS_MAX = 900_000;

export interface SeedFilter extends Pick<SeedTask, "onlyFaults"> {
  readonly onlyShare?: boolean | undefined;
  readonly onlySchedule?: boolean | undefined;
  readonly onlyQueue?: boolean | undefined;
  readonly onlyBackup?: boolean | undefined;
  readonly onlyExpiry?: boolean | undefined;
  readonly onlyUnclean?: boolean | undefined;
}

/** Yields `count` consecutive seeds. It skips those that lack what the filter requires. */
export function* seedsFrom(
  first: number,
  count: number,
  { onlyShare, onlySchedule, onlyQueue, onlyBackup, onlyExpiry, onlyUnclean, onlyFaults }: SeedFilter,
): Generator<number> {
  for (let seed = first, left = count; left > 0; seed++) {
    if (hasQueue(seed) ? onlyExpiry || onlyUnclean : onlyQueue) continue;
    if (onlyExpiry && !outlivesExpiry(seed)) continue;
    if (onlyUnclean && !electsUncleanly(seed)) continue;
    if (onlyShare && sharePlanOf(generate(seed, onlyFaults)) === undefined) continue;
    if (onlySchedule && schedulePlanOf(generate(seed, onlyFaults)) === undefined) continue;
    if (onlyBackup && generate(seed, onlyFaults).knobs.backup === undefined) continue;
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
