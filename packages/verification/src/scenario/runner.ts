import { onViolation } from "@chronik/wal/internal";
import { Violation } from "../invariants/index.ts";
import { Marks } from "../marks/marks.ts";
import { deterministically } from "./determinism-guard.ts";
import type { FaultKind } from "./fault-plan.ts";
import type { Outcome } from "./outcome.ts";
import type { Plan } from "./plan.ts";
import { Run } from "./run.ts";
import { timelineOf } from "./timeline.ts";

export interface RunOptions {
  /** Keeps the last events of every node, without affecting the run. Default false. */
  readonly trace?: boolean;
  /** Records all events for the HTML report, without affecting the run. Default false. */
  readonly report?: boolean;
}

/** The faults after which a file can be corrupt or unreadable. */
const CORRUPTING: ReadonlySet<FaultKind> = new Set([
  "rot",
  "raftRot",
  "segmentRot",
  "batchRot",
  "diskError",
  "damageFolder",
]);

/** The scrubber must not mistake retention, compaction, truncation or a crash for corruption. */
function requireNoFalseAlarm({ faults }: Plan, { counts }: Marks): void {
  if (!counts.has("the scrubber finds corruption") || faults.some(({ kind }) => CORRUPTING.has(kind))) return;
  throw new Violation("the scrubber reports corruption in intact data", "no fault of the plan corrupts a file");
}

/** Runs a plan. The same plan always has the same outcome, on every machine. */
export function runPlan(plan: Plan, { trace = false, report = false }: RunOptions = {}): Outcome {
  const marks = new Marks();
  const run = new Run(plan, { trace, report });
  const { queue } = run.world;
  let violation: Violation | null = null;
  // A failed assertion is the cause of whatever follows it, and is not excused by a faulty disk.
  let assertion = null as Violation | null;
  const unsubscribe = onViolation(({ stack, message }) => {
    assertion ??= new Violation("an assertion fails", stack ?? message);
  });
  try {
    deterministically(() => marks.counting(() => run.execute()));
    requireNoFalseAlarm(plan, marks);
  } catch (error) {
    if (!(error instanceof Violation)) throw error;
    violation = error;
  } finally {
    unsubscribe();
  }
  violation = assertion ?? violation;
  const violated = violation !== null && {
    violation: { name: violation.rule, detail: violation.detail, atMs: queue.nowMs },
  };
  const { recorder, cluster } = run.world;
  return {
    seed: plan.seed,
    ok: violation === null,
    ...violated,
    traceHash: run.world.trace.hash(),
    simulatedMs: queue.nowMs,
    marks: marks.counts,
    stats: run.stats,
    ...(trace && { timeline: timelineOf(run.world.trace, run.history) }),
    ...(recorder !== null && {
      report: recorder.timeline({ seed: plan.seed, nodes: cluster.ids, history: run.history, ...violated }),
    }),
  };
}
