import { runs, seeds } from "@chronik/testkit/test-size";
import { expect, test } from "vitest";
import { MARKS, type Mark } from "./simulation/marks.ts";
import { runSeed } from "./simulation/run-seed.ts";
import { runScenario } from "./simulation/scenario.ts";
import { runWalk } from "./simulation/walk.ts";

/*
 * Runs whole groups through random faults: crashes that lose unsynced writes; lost, delayed, duplicated and reordered
 * messages; one-way and ring partitions; suspended processes; slow disks; membership changes; transfers; snapshots
 * that are slow, streamed or fail; asynchronous state machines. Every invariant is checked after every step of every
 * server, and the group must work again after the faults end. The test name contains the seed; replay it with
 * `npm run verify raft:fuzz -- --seed <seed> --ms 1500`.
 */

const SEEDS = seeds(24);
const reached = new Set<Mark>();
let reads = 0;

test.each(SEEDS)(
  "seed %i",
  (seed) => {
    const report = runScenario(seed, { chaosMs: 1_500 });
    for (const mark of report.marks) reached.add(mark);
    reads += report.reads;
    expect(report.commit).toBeGreaterThan(0);
    expect(report.history).toBe("linearizable");
  },
  30_000,
);

/** A few short runs may miss some rare states. `npm run verify raft:fuzz` with 1,000 seeds must reach them all. */
const UNREACHED_MAX = SEEDS.length < 24 ? 20 : 8;

test("the seeds together reach the states that matter", () => {
  const unreached = Object.keys(MARKS).filter((mark) => !reached.has(mark as Mark));
  expect(unreached.length, `unreached: ${unreached}`).toBeLessThanOrEqual(UNREACHED_MAX);
  expect(reads).toBeGreaterThan(100);
});

/** Only a few here; `npm run verify raft:fuzz` runs 25 before each seed. */
test.each(seeds(3).map((seed) => (seed - 1) * 50))(
  "untimed random walks, seeds from %i",
  (first) => {
    let commit = 0;
    for (let seed = first; seed < first + 50; seed++) commit += runWalk(seed).commit;
    expect(commit).toBeGreaterThan(50);
  },
  30_000,
);

test.each([1, 7, 19, 23].slice(0, runs(4)))("seed %i is deterministic, with or without recording", (seed) => {
  const options = { walks: 3, recoveries: 2, chaosMs: 1_000 };
  const first = runSeed(seed, options);
  expect(first.failure).toBeUndefined();
  expect(first.hash).toMatch(/^[0-9a-f]{16}$/);
  expect(runSeed(seed, options)).toEqual(first);
  expect(runSeed(seed, options, true)).toEqual(first);
  expect(runSeed(seed + 1, options).hash).not.toBe(first.hash);
});
