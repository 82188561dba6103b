import { expect, test } from "vitest";
import { runCrashSeed } from "./crash-seed.ts";
import { CrashSummary } from "./crash-summary.ts";

const RESULT = {
  seed: 7,
  what: "the Raft log",
  boundaries: 2,
  states: Float64Array.of(1, 2, 3),
  kills: 1,
  nested: [4, 5],
  wentOn: 6,
  full: 7,
  reached: { "raft: install": 1, "raft: recycle": 0 },
};

test("each state counts once, whichever seeds reach it", () => {
  const summary = new CrashSummary();
  summary.add(RESULT);
  summary.add({ ...RESULT, seed: 8, states: Float64Array.of(3, 4) });
  expect([summary.seeds, summary.states, summary.failed]).toEqual([2, 4, false]);
  const text = summary.lines(2).join("\n");
  expect(text).toContain("4 boundaries, 2 kills, 14 recoveries on a full disk");
  expect(text).toContain("8 crashes 1 deep, 10 crashes 2 deep");
  expect(text).toContain("4 distinct crash states from 2 seeds in 2.0 s: all recovered");
});

test("a failed or hung seed is reported with the command that reproduces it", () => {
  const summary = new CrashSummary();
  summary.add({ ...RESULT, failure: { message: "lost", stack: "at somewhere" } });
  summary.lost(9, "timed out");
  expect(summary.failed).toBe(true);
  const text = summary.lines(1).join("\n");
  expect(text).toContain("seed 7, the Raft log: lost\nat somewhere\n  npm run verify wal:crash -- --seed 7");
  expect(text).toContain("npm run verify wal:crash -- --seed 9");
  expect(text).toContain("2 seeds failed");
});

test("an unreached coverage point is a failure only if many states were tried", () => {
  const summary = new CrashSummary();
  summary.add(RESULT);
  expect(summary.unreached).toEqual([]);
  summary.add({ ...RESULT, states: Float64Array.from({ length: 50_000 }, (_, at) => at) });
  expect(summary.unreached).toEqual(["raft: recycle"]);
});

test("a seed is deterministic", { tags: "long" }, () => {
  const [first, again] = [runCrashSeed(5), runCrashSeed(5)];
  expect(first.failure).toBeUndefined();
  expect(first.states.length).toBeGreaterThan(100);
  expect(again).toEqual(first);
});
