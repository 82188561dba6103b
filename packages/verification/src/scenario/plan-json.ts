import { generate } from "./generate.ts";
import type { Plan } from "./plan.ts";

/**
 * Parses a plan that was saved by the shrinker or written manually.
 *
 * @throws {Error} with a one-sentence description if the plan is invalid.
 */
export function planFromJson(text: string): Plan {
  let value: unknown;
  try {
    value = JSON.parse(text);
  } catch (cause) {
    throw new Error(`the plan is not JSON: ${(cause as Error).message}`, { cause });
  }
  if (typeof value !== "object" || value === null) throw new Error("the plan is not an object");
  const plan = value as Partial<Plan>;
  for (const key of ["seed", "safetyMs", "healMs"] as const) {
    if (!Number.isFinite(plan[key])) throw new Error(`the plan has no number "${key}"`);
  }
  for (const key of ["clients", "faults"] as const) {
    const items: unknown = plan[key];
    if (!Array.isArray(items)) throw new Error(`the plan has no list "${key}"`);
    if (items.some((item) => typeof item?.kind !== "string")) throw new Error(`every entry of "${key}" needs a "kind"`);
  }
  if (![undefined, "restoreAll", "recoverStale"].includes(plan.rollback)) {
    throw new Error(`"rollback" must be "restoreAll" or "recoverStale", not ${JSON.stringify(plan.rollback)}`);
  }
  if (![undefined, "allButOne", "initialVoters"].includes(plan.emptyDisks)) {
    throw new Error(`"emptyDisks" must be "allButOne" or "initialVoters", not ${JSON.stringify(plan.emptyDisks)}`);
  }
  const {
    writeBehindBytes: _1,
    throttle: _2,
    autoRebalanceMovesMax: _3,
    scrubStepBytes: _4,
    raftSnapshotEntries: _5,
    reportsFreeSpace: _6,
    backup: _7,
    journalFreeBytesMax: _8,
    ...required
  } = generate(1).knobs;
  requireKeys(plan.knobs, required, "knobs");
  return plan as Plan;
}

/** Requires every key of the model. */
function requireKeys(given: unknown, model: object, path: string): void {
  if (typeof given !== "object" || given === null) throw new Error(`the plan has no "${path}"`);
  for (const [key, example] of Object.entries(model)) {
    const found: unknown = (given as Record<string, unknown>)[key];
    if (Array.isArray(example) ? !Array.isArray(found) : typeof found !== typeof example) {
      throw new Error(`the plan has no "${path}.${key}"`);
    }
    if (typeof example === "object" && !Array.isArray(example)) requireKeys(found, example, `${path}.${key}`);
  }
}
