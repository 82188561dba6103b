/** @module-tag long */

import { seeds } from "@chronik/testkit/test-size";
import { describe, expect, test } from "vitest";
import { generate } from "./generate.ts";
import type { Plan } from "./plan.ts";
import { runPlan } from "./runner.ts";

/**
 * A few of the thousands of seeds that the command runs. Replay a failure with `npm run sim -- --seed <seed> --trace`.
 */
const SEEDS = seeds(5);

describe("a slice of seeds", () => {
  test.each(SEEDS)("seed %i", (seed) => {
    expect(runPlan(generate(seed)).violation).toBeUndefined();
  });
});

describe("a run", () => {
  /** A small plan that uses every feature. */
  const plan: Plan = {
    ...generate(5),
    safetyMs: 1500,
    clients: [
      {
        kind: "producer",
        acks: -1,
        idempotent: true,
        batchRecords: 5,
        recordsPerS: 40,
        inFlightMax: 5,
        valueBytes: 0,
        lifeMs: 0,
      },
      { kind: "consumer", maxWaitMs: 100, fetchBytesMax: 4096, from: null },
    ],
    faults: [{ atMs: 300, kind: "powerCut", targets: "all", durationMs: 200 }],
  };

  test("is deterministic, with or without tracing", () => {
    const [first, second, watched] = [runPlan(plan), runPlan(plan), runPlan(plan, { trace: true })];
    expect(first.violation).toBeUndefined();
    expect(first.stats.faultsBegun).toBe(1);
    expect(first.stats.recordsAcked).toBeGreaterThan(10);
    expect(second).toEqual(first);
    expect(watched.traceHash).toBe(first.traceHash);
    expect(watched.timeline?.some((line) => line.includes("powerCut"))).toBe(true);
  });

  test("is unchanged by recording, and the report contains its events", { tags: "long" }, () => {
    const { report, traceHash } = runPlan(plan, { report: true });
    expect(traceHash).toBe(runPlan(plan).traceHash);
    const texts = (kind: string) => report!.events.filter((event) => event.kind === kind).map(({ text }) => text);
    expect(texts("fault")).toEqual(["fault powerCut: targets=all, durationMs=200"]);
    expect(texts("process").filter((text) => text === "power cut")).toHaveLength(report!.nodes.length);
    expect(texts("election").length).toBeGreaterThanOrEqual(2);
    const cut = report!.events.find(({ text }) => text === "power cut")!;
    expect(cut.endMs).toBeGreaterThan(cut.atMs + 200);
    const [acknowledged] = report!.series;
    expect(acknowledged!.points.some(([, value]) => value > 0)).toBe(true);
  });

  test("differs for another seed", { tags: "long" }, () => {
    expect(runPlan({ ...plan, seed: 6 }).traceHash).not.toBe(runPlan(plan).traceHash);
  });

  test("reports a violation if the cluster has too little time to become healthy", () => {
    const stuck = runPlan({ ...plan, healMs: 5 }, { report: true });
    expect(stuck.ok).toBe(false);
    expect(stuck.violation?.name).toBe("the cluster does not start");
    expect(stuck.report?.title).toBe(`Simulated seed ${plan.seed}: the cluster does not start`);
    expect(stuck.report?.events.at(-1)).toMatchObject({ kind: "violation", node: null });
  });
});
