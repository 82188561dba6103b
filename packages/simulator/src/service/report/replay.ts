/** The environment variables that select a single run. */
import { inspect } from "node:util";
import type { Fault } from "../fault-plan.ts";

export interface Replay {
  readonly seed: number;
  /** Undefined selects all faults of the seed. */
  readonly faultIds: readonly number[] | undefined;
}

/**
 * Returns the run that the environment selects, if any. An empty variable counts as unset.
 *
 * @throws TypeError if a variable is invalid.
 */
export function replayOf(env: Readonly<Record<string, string | undefined>>): Replay | undefined {
  const seed = env.SIMULATION_SEED?.trim();
  const faults = env.SIMULATION_FAULTS?.trim();
  if (!seed) {
    if (faults) throw new TypeError("SIMULATION_FAULTS selects the faults of one seed; set SIMULATION_SEED too");
    return undefined;
  }
  if (!/^[1-9]\d*$/.test(seed) || !Number.isSafeInteger(Number(seed))) {
    throw new TypeError(`SIMULATION_SEED must be a positive integer, but is ${inspect(seed)}`);
  }
  if (!faults) return { seed: Number(seed), faultIds: undefined };
  if (faults === "none") return { seed: Number(seed), faultIds: [] };
  if (!/^\d+(\s*,\s*\d+)*$/.test(faults)) {
    throw new TypeError(`SIMULATION_FAULTS must be fault ids, such as 2,5, or none, but is ${inspect(faults)}`);
  }
  return { seed: Number(seed), faultIds: faults.split(",").map(Number) };
}

/** The inverse of {@link replayOf}. */
export function variablesOf({ seed, faultIds }: Replay): Record<string, string> {
  return { SIMULATION_SEED: `${seed}`, ...(faultIds && { SIMULATION_FAULTS: faultIds.join(",") || "none" }) };
}

/** @throws TypeError if the plan lacks a selected fault. */
export function selectFaults(plan: readonly Fault[], { seed, faultIds }: Replay): readonly Fault[] {
  if (faultIds === undefined) return plan;
  const ids = plan.map(({ id }) => id);
  const unknown = faultIds.find((id) => !ids.includes(id));
  if (unknown !== undefined) {
    throw new TypeError(
      `SIMULATION_FAULTS selects fault ${unknown}, but the faults of seed ${seed} are: ${ids.join(", ") || "none"}. ` +
        "A replay needs the same options and the same version of the simulator as the run that failed.",
    );
  }
  return plan.filter(({ id }) => faultIds.includes(id));
}
