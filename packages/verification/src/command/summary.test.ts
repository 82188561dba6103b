import { describe, expect, test } from "vitest";
import type { Outcome } from "../scenario/outcome.ts";
import { SEEDS_FOR_MARKS, Summary } from "./summary.ts";

const stats = { events: 1, faultsBegun: 2, faultsSkipped: 0, recordsAcked: 3, recordsConsumed: 4 };
const outcome = (seed: number, more: Partial<Outcome> = {}): Outcome => ({
  seed,
  ok: true,
  traceHash: "a",
  simulatedMs: 1000,
  marks: new Map([["one", 2]]),
  stats,
  ...more,
});
const violation = { name: "the log ends", detail: "there", atMs: 5 };

describe("Summary", () => {
  test("totals the results and lists the coverage marks that were not reached", () => {
    const summary = new Summary({ knownMarks: ["one", "two"], jobs: 2 });
    expect(summary.add({ outcome: outcome(1), hashes: ["a", "a"], cpuMs: 200 })).toBeNull();
    expect(summary.add({ outcome: outcome(2, { ok: false, violation }), hashes: ["a"], cpuMs: 200 })).toBe(violation);
    const text = summary.lines(1000).join("\n");
    expect(text).toContain("        4  one");
    expect(text).toContain("not reached: 1\n           two");
    expect(text).toContain("2 seeds, 1 violations; 4 faults, 6 records acknowledged, 8 consumed");
    expect(text).toContain("3 simulated seconds in 1.0 s: 3 per second (2 for each of 2 threads), 8 per CPU second");
    expect(text).toContain("violated by seeds 2: the log ends");
    expect(summary.ok).toBe(false);
  });

  test("totals the seeds that have a share group", () => {
    const summary = new Summary({ knownMarks: [], jobs: 1 });
    const share = { deliveries: 5, acknowledged: 4, deadLetters: 1 };
    for (const each of [{ ...stats, share }, stats, { ...stats, share }]) {
      summary.add({ outcome: outcome(1, { stats: each }), hashes: ["a"], cpuMs: 200 });
    }
    expect(summary.lines(1000)).toContain(
      "2 seeds with a share group: 10 deliveries, 8 records accepted or rejected, 2 dead letters",
    );
  });

  test("treats differing runs of one seed as a violation", () => {
    const summary = new Summary({ knownMarks: [], jobs: 1 });
    expect(summary.add({ outcome: outcome(1), hashes: ["a", "b"], cpuMs: 200 })?.name).toBe(
      "the run is not deterministic",
    );
    expect(summary.ok).toBe(false);
  });

  test("fails for an unreached coverage mark only if enough seeds ran", () => {
    const summary = new Summary({ knownMarks: ["one", "two"], jobs: 1 });
    for (let seed = 1; seed < SEEDS_FOR_MARKS; seed++)
      summary.add({ outcome: outcome(seed), hashes: ["a"], cpuMs: 200 });
    expect(summary.ok).toBe(true);
    summary.add({ outcome: outcome(SEEDS_FOR_MARKS), hashes: ["a"], cpuMs: 200 });
    expect(summary.ok).toBe(false);
  });

  test("counts a seed without an outcome as a violation", () => {
    const summary = new Summary({ knownMarks: [], jobs: 1 });
    summary.lost(9, "its process ended");
    expect(summary.lines(1).join("\n")).toContain("violated by seeds 9: the run did not finish");
    expect(summary.ok).toBe(false);
  });
});
