import { type FaultOptions, simulate } from "@chronik/simulator";
import { describe, expect, test } from "vitest";
import { commitBeforeWork } from "../src/bugs/commit-before-work.ts";
import { missingAwait } from "../src/bugs/missing-await.ts";
import { nonAtomicWrite } from "../src/bugs/non-atomic-write.ts";
import { retryWithoutIdempotence } from "../src/bugs/retry-without-idempotence.ts";
import { slowHandler } from "../src/bugs/slow-handler.ts";
import type { OrderHandler } from "../src/service.ts";
import { simulationOf } from "./simulation.ts";

const BUGS: [name: string, handler: OrderHandler, failure: RegExp, faults?: FaultOptions][] = [
  // The crash comes before the charge or before the invoice. A stalled process would instead let a later order overtake.
  ["a commit before the work", commitBeforeWork, /lacks? a result/, { processPauses: false, networkPartitions: false }],
  ["a missing await", missingAwait, /has no output in the store/],
  ["a retry without idempotence", retryWithoutIdempotence, /processed more than once/],
  ["a non-atomic write to database and topic", nonAtomicWrite, /has no output in invoices/],
];

describe.for(BUGS)("%s", ([, handler, failure, faults = {}]) => {
  test("goes unnoticed without faults", async ({ signal }) => {
    await simulate({ ...simulationOf(handler), seeds: 5, faults: false, signal });
  });

  test("is caught within 100 seeds", async ({ signal }) => {
    await expect(simulate({ ...simulationOf(handler), seeds: 100, faults, signal })).rejects.toThrow(failure);
  });
});

test("a handler slower than the session timeout is caught within 100 seeds", async ({ signal }) => {
  const simulation = simulate({ ...simulationOf(slowHandler), seeds: 100, signal });
  await expect(simulation).rejects.toThrow(/group billing did not catch up/);
});
