import { simulate } from "@chronik/simulator";
import { describe, expect, test } from "vitest";
import { commitBeforeWork } from "../src/bugs/commit-before-work.ts";
import { missingAwait } from "../src/bugs/missing-await.ts";
import { nonAtomicWrite } from "../src/bugs/non-atomic-write.ts";
import { retryWithoutIdempotence } from "../src/bugs/retry-without-idempotence.ts";
import { slowHandler } from "../src/bugs/slow-handler.ts";
import type { OrderHandler } from "../src/service.ts";
import { simulationOf } from "./simulation.ts";

/** Matches the error of a simulation in which the named check threw with this problem. */
function failedCheck(check: RegExp, problem: RegExp): object {
  return { kind: "check", cause: { stack: expect.stringMatching(check), message: expect.stringMatching(problem) } };
}

const BUGS: [name: string, handler: OrderHandler, failure: object][] = [
  // The crash comes before the charge or before the invoice.
  ["a commit before the work", commitBeforeWork, failedCheck(/exactlyOnce|atLeastOnce/, /never processed/)],
  ["a missing await", missingAwait, failedCheck(/exactlyOnce/, /never processed/)],
  ["a retry without idempotence", retryWithoutIdempotence, failedCheck(/exactlyOnce/, /processed more than once/)],
  ["a non-atomic write to database and topic", nonAtomicWrite, failedCheck(/atLeastOnce/, /never processed/)],
];

describe.for(BUGS)("%s", ([, handler, failure]) => {
  test("goes unnoticed without faults", async ({ signal }) => {
    await simulate({ ...simulationOf(handler), seeds: 5, faults: false, signal });
  });

  test("is caught within 100 seeds", async ({ signal }) => {
    await expect(simulate({ ...simulationOf(handler), seeds: 100, signal })).rejects.toMatchObject(failure);
  });
});

test("a handler slower than the session timeout is caught even without faults", async ({ signal }) => {
  const simulation = simulate({ ...simulationOf(slowHandler), seeds: 100, faults: false, signal });
  await expect(simulation).rejects.toMatchObject(failedCheck(/caughtUp/, /group billing did not catch up/));
});
