import { CheckError } from "./checks.ts";
import type { RunFailure } from "./failure.ts";
import type { Fault, FaultKind } from "./fault-plan.ts";
import type { Run } from "./run.ts";

/** The kinds of fault, from the most to the least likely to expose a bug in a service. */
const SUSPECTS: readonly FaultKind[] = [
  "processCrashes",
  "databaseErrors",
  "httpErrors",
  "databaseLostResponses",
  "httpLostResponses",
  "lostResponses",
  "databaseDisconnects",
  "httpDisconnects",
  "processPauses",
  "processTerminations",
  "databaseDelays",
  "httpDelays",
  "networkPartitions",
  "brokerCrashes",
];

/**
 * Returns the run with the fewest faults that fails in the same way. Removing a fault shifts the timing of everything
 * after it, so a greedy search would stop early. Plans are small enough to try every subset, smallest first. Most bugs
 * need one fault or none, and are shrunk in two or three runs.
 */
export async function shrink(failed: Run, runWith: (plan: readonly Fault[]) => Promise<Run>): Promise<Run> {
  const faults = failed.plan.filter(({ id }) => failed.faults.some((begun) => begun.id === id));
  const rank = (plan: readonly Fault[]) => plan.reduce((sum, { kind }) => sum + SUSPECTS.indexOf(kind), 0);
  const subsets = Array.from({ length: 2 ** faults.length }, (_, bits) => faults.filter((_, at) => (bits >> at) & 1));
  for (const plan of subsets.sort((one, other) => one.length - other.length || rank(one) - rank(other))) {
    if (plan.length === failed.plan.length) break;
    const run = await runWith(plan);
    if (run.failure !== null && categoryOf(run.failure) === categoryOf(failed.failure!)) return run;
  }
  return failed;
}

function categoryOf({ kind, cause }: RunFailure): string {
  return CheckError.evidenceOf(cause)?.problem ?? `${kind} ${Object(cause).name}`;
}
