import type { Outcome } from "@chronik/testkit/verification";

export interface MayHang {
  /**
   * Whether the bug causes an endless loop or wait, so that a timeout catches it. For any other bug, a timeout may only
   * mean that the machine is slow. Default false.
   */
  readonly hangs?: boolean;
}

/** How `detectBug` describes a task that timed out. */
const TASK_TIMEOUT = /^\{.*\}: timed out after [\d.]+ s$/;

/** Returns the outcome of a run that timed out. `detail` identifies the run. */
export function timedOut({ hangs = false }: MayHang, detail: string): Outcome {
  return { isCaught: hangs, end: `TIMEOUT, ${hangs ? "as declared" : "but not declared to hang"}: ${detail}` };
}

/** Corrects an outcome of `detectBug`, which counts every timeout as a detection. */
export function judgeTimeout(bug: MayHang, outcome: Outcome): Outcome {
  return TASK_TIMEOUT.test(outcome.end) ? timedOut(bug, outcome.end) : outcome;
}
