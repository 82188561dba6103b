import type { Run } from "../../run.ts";

/** Returns a run that passed without any activity, apart from the given fields. */
export function runOf(fields: Partial<Run>): Run {
  const empty = { seed: 7, failure: null, plan: [], faults: [], journal: [], contents: null };
  return { ...empty, trace: "", readAtMs: 59_900, firstRequestAtMs: new Map(), simulatedMs: 60_000, ...fields };
}
