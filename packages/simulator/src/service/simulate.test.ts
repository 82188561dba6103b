/** @module-tag long */

import assert from "node:assert/strict";
import { mkdtempSync, readFileSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect, onTestFinished, test, vi } from "vitest";
import { SimulationError, type SimulationOptions, simulate } from "../index.ts";

const QUICK = { durationMs: 200, settleMs: 500, stableMs: 100 };

/** Fails if its process is restarted. */
const COUNTS_STARTS: SimulationOptions = {
  ...QUICK,
  faults: { brokerCrashes: false, networkPartitions: false, lostResponses: false, processPauses: false },
  processes: {
    async counter({ store }) {
      console.log("starting");
      await store.set("starts", ((await store.get<number>("starts")) ?? 0) + 1);
      for (let tick = 0; tick < 200; tick++) await store.set("tick", tick);
    },
  },
  check: ({ store }) => assert.ok(store.get("starts") === 1, "started twice"),
};

async function failureOf(options: SimulationOptions): Promise<SimulationError> {
  const error = await simulate(options).catch((error: unknown) => error);
  expect(error).toBeInstanceOf(SimulationError);
  return error as SimulationError;
}

function captureStderr(): string[] {
  const lines: string[] = [];
  vi.spyOn(process.stderr, "write").mockImplementation((line) => lines.push(`${line}`.trim()) > 0);
  return lines;
}

test("shrinks a failure, and replays it once with live output and a timeline", { tags: "long" }, async () => {
  const error = await failureOf(COUNTS_STARTS);
  expect(error).toMatchObject({ kind: "check", cause: { name: "AssertionError" } });
  expect(error.message).toMatch(/^Seed \d+ failed the check: started twice\nSource: .*simulate.test.ts:\d+\n/);
  expect(error.message).toMatch(/(is enough|takes 1 fault):\n {2}fault \d: counter-1 crashes/);
  expect(error.message).toContain(error.replay);

  const directory = mkdtempSync(join(tmpdir(), "chronik-timeline-"));
  onTestFinished(() => rmSync(directory, { recursive: true }));
  const timeline = join(directory, "run.html");
  vi.stubEnv("SIMULATION_SEED", `${error.seed}`);
  vi.stubEnv("SIMULATION_FAULTS", /SIMULATION_FAULTS='?(\d)/.exec(error.replay)![1]);
  vi.stubEnv("SIMULATION_TIMELINE", timeline);
  const lines = captureStderr();
  const replayed = await failureOf({ ...COUNTS_STARTS, timeline: join(directory, "missing", "overridden.html") });
  expect(replayed.replay).toBe(error.replay);
  expect(replayed.message).toContain(`Timeline: ${timeline}`);
  expect(lines.filter((line) => /^[\d.]+ s {2}counter-1 \| starting$/.test(line))).toHaveLength(2);
  expect(readFileSync(timeline, "utf8")).toContain('"process":"counter-1","kind":"fault"');
});

test("prints a notice if a replay passes", async () => {
  vi.stubEnv("SIMULATION_SEED", "17");
  vi.stubEnv("SIMULATION_FAULTS", "none");
  const lines = captureStderr();
  expect((await simulate(COUNTS_STARTS)).runs).toMatchObject([{ seed: 17, faults: 0 }]);
  expect(lines.at(-1)).toMatch(
    /SIMULATION_SEED=17 SIMULATION_FAULTS=none passed.*unset SIMULATION_SEED to run 100 seeds/,
  );
});

test("checks the timeline's path before the first run", async () => {
  const run = vi.fn();
  const timeline = join(import.meta.dirname, "missing", "run.html");
  await expect(simulate({ processes: { run }, check() {}, timeline })).rejects.toThrow("directory does not exist");
  expect(run).not.toHaveBeenCalled();
});

test.each([
  ["differs in the first seed", 1],
  ["fails only from a later seed on", 4],
])("reports state that outlives a run and %s", async (_, goodRuns) => {
  let runs = 0;
  const error = await failureOf({
    ...QUICK,
    faults: false,
    processes: { leaky: ({ store }) => store.set("isFresh", ++runs <= goodRuns) },
    check: ({ store }) => store.get("isFresh"),
  });
  expect(error).toMatchObject({
    kind: "nondeterminism",
    seed: 1,
    replay: expect.not.stringContaining("SIMULATION_SEED"),
  });
  expect(error.message).toMatch(/first run: .* leaky-1 {2}stores isFresh = true\n.* stores isFresh = false\n/);
});

test("reports a failure unshrunk if the simulation is aborted while shrinking", async () => {
  const controller = new AbortController();
  let runs = 0;
  const aborts = () => {
    if (++runs === 2) controller.abort();
  };
  const error = await failureOf({ ...QUICK, processes: { aborts }, check: () => false, signal: controller.signal });
  expect(error).toMatchObject({ kind: "check", replay: expect.not.stringContaining("SIMULATION_FAULTS") });
});
