import { expect, test } from "vitest";
import { CheckError } from "./checks.ts";
import { RunFailure } from "./failure.ts";
import type { Fault } from "./fault-plan.ts";
import { runOf } from "./report/testing/runs.ts";
import { shrink } from "./shrink.ts";

const PLAN: Fault[] = [
  { id: 1, atMs: 1, durationMs: 1, kind: "brokerCrashes", node: 1, losesPower: false },
  { id: 2, atMs: 2, durationMs: 1, kind: "networkPartitions", node: 2 },
  { id: 3, atMs: 3, durationMs: 1, kind: "processPauses", process: "w-1", effects: 0 },
  { id: 4, atMs: 4, durationMs: 1, kind: "processCrashes", process: "w-1", effects: 0 },
];

function failureOf(problem: "lost" | "duplicated"): RunFailure {
  return new RunFailure("check", problem, new CheckError(problem, { problem, inputs: [], outputs: [] }));
}

/** @param outcome Gets the ids of a plan, such as `24`. */
async function shrunk(outcome: (ids: string) => RunFailure | null): Promise<{ ids: string; runs: number }> {
  const idsOf = (plan: readonly Fault[]) => plan.map(({ id }) => id).join("");
  let runs = 0;
  const { plan } = await shrink(runOf({ failure: failureOf("lost"), plan: PLAN, faults: PLAN }), async (plan) => {
    runs++;
    return runOf({ failure: outcome(idsOf(plan)), plan, faults: plan });
  });
  return { ids: idsOf(plan), runs };
}

test("needs one run for a bug without faults, and two for a bug that a crash exposes", async () => {
  expect(await shrunk(() => failureOf("lost"))).toEqual({ ids: "", runs: 1 });
  expect(await shrunk((ids) => (ids.includes("4") ? failureOf("lost") : null))).toEqual({ ids: "4", runs: 2 });
});

test("finds a pair although every larger subset passes, and ignores other problems", async () => {
  expect((await shrunk((ids) => (ids === "12" ? failureOf("lost") : null))).ids).toBe("12");
  expect(await shrunk(() => failureOf("duplicated"))).toEqual({ ids: "1234", runs: 15 });
});
