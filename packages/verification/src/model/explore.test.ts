/** @module-tag long */

import { expect, test } from "vitest";
import { QUIET } from "./bounds.ts";
import { MODEL_BUGS } from "./model-bugs.ts";
import { exploreWith } from "./run.ts";

/** Far longer than any of these tests needs. */
const MINUTES = 5;

test("all invariants hold in every state reachable through disk loss, and every state heals", async () => {
  const found = await exploreWith(undefined, { ...QUIET, records: 1, kills: 2, wipes: 1 }, MINUTES);
  expect(found).toMatchObject({ complete: true, violation: null });
  expect(found.states).toBeGreaterThan(100);
});

test("all invariants hold in every interleaving of replicating one record", async () => {
  const found = await exploreWith(undefined, { ...QUIET, records: 1, slow: "everything" }, MINUTES);
  expect(found).toMatchObject({ complete: true, violation: null });
  expect(found.states).toBeGreaterThan(30);
});

test("a violation is reported with the shortest trace that leads to it", async () => {
  const bug = MODEL_BUGS.find(({ name }) => name.includes("KIP-101"))!;
  const bounds = { ...QUIET, records: 1, kills: 1, slow: { count: 1, of: ["links"] } } as const;
  const { violation, complete } = await exploreWith(bug, bounds, MINUTES);
  expect(complete).toBe(false);
  expect(violation?.rule).toBe("node 3 is in sync without acknowledged record a on its disk");
  expect(violation?.trace.filter((line) => !line.startsWith(" "))).toEqual([
    "the link 1→2 becomes slow",
    "a producer sends a to node 1",
    "node 2 is killed",
  ]);
});
