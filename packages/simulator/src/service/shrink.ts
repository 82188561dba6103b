import { CheckError } from "./checks.ts";
import type { RunFailure } from "./failure.ts";
import type { Fault } from "./fault-plan.ts";
import type { Run } from "./run.ts";

/**
 * Returns the run with the fewest faults that fails in the same way. Removing a fault shifts the timing of everything
 * after it, so a greedy search would stop early. Plans are small enough to try every subset, smallest first.
 */
export async function shrink(failed: Run, runWith: (plan: readonly Fault[]) => Promise<Run>): Promise<Run> {
  const faults = failed.plan.filter((fault) => failed.faults.includes(fault));
  const subsets = Array.from({ length: 2 ** faults.length }, (_, bits) => faults.filter((_, at) => (bits >> at) & 1));
  for (const plan of subsets.sort((one, other) => one.length - other.length)) {
    if (plan.length === failed.plan.length) break;
    const run = await runWith(plan);
    if (run.failure !== null && categoryOf(run.failure) === categoryOf(failed.failure!)) return run;
  }
  return failed;
}

function categoryOf({ kind, cause }: RunFailure): string {
  return cause instanceof CheckError ? cause.evidence.problem : kind;
}
