/** @module-tag long */

import { existsSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterEach, beforeEach, describe, expect, it } from "vitest";
import type { RunResult } from "./report.ts";
import { runScenario } from "./runner.ts";
import type { RunnerOptions } from "./runner-options.ts";
import type { RunContext, Scenario } from "./scenario/scenario.ts";

let directory: string;
beforeEach(() => {
  directory = mkdtempSync(join(tmpdir(), "chaos-runner-"));
});
afterEach(() => rmSync(directory, { recursive: true }));

/** A fake chronik that is ready immediately, records its pid, and exits on SIGTERM. */
const FAKE = `
  const directory = process.argv.find((each) => each.startsWith("log.dirs=")).slice("log.dirs=".length);
  require("node:fs").writeFileSync(directory + ".pid", String(process.pid));
  process.on("SIGTERM", () => process.exit(Number(process.env.FAKE_EXIT ?? 0)));
  process.on("disconnect", () => process.exit(0));
  setInterval(() => {}, 1000);
  console.log("fake node");
  process.send({ kind: "ready" });`;

function scenario(run: (context: RunContext) => Promise<RunResult>): Scenario {
  return { name: "fake", stepCount: 1, measure: "time", run };
}

const PASSED: RunResult = { passed: true, summary: "fine", tookMs: 5, details: {} };

function start(run: Scenario | Scenario["run"], options: Partial<RunnerOptions> = {}, script = FAKE) {
  const chronik = join(directory, "chronik.cjs");
  writeFileSync(chronik, script);
  const lines: string[] = [];
  const report = runScenario(typeof run === "function" ? scenario(run) : run, {
    runs: 1,
    basePort: undefined,
    data: join(directory, "data"),
    keep: false,
    chronik,
    verbose: false,
    print: (line) => lines.push(line),
    signal: new AbortController().signal,
    ...options,
  });
  return { report, lines };
}

function isAlive(pidFile: string): boolean {
  try {
    process.kill(Number(readFileSync(pidFile, "utf8")), 0);
    return true;
  } catch {
    return false;
  }
}

describe("runScenario", () => {
  it("rejects a run that would fill the disk, and leaves nothing behind", async () => {
    const fake = { ...scenario(() => Promise.resolve(PASSED)), diskBytes: Number.MAX_SAFE_INTEGER };
    const data = join(directory, "data");
    const options = { runs: 1, basePort: undefined, data, keep: false, chronik: process.execPath, verbose: false };
    const running = runScenario(fake, { ...options, print: () => {}, signal: new AbortController().signal });
    await expect(running).rejects.toThrow(
      /^fake needs about 9007199 GB, but only \d+ GB are free at .*: use a smaller size/,
    );
    expect(existsSync(join(data, "fake-1"))).toBe(false);
  });

  it("writes one report for all runs, and fails before the first run if it cannot", async () => {
    const page = join(directory, "run.html");
    const run = async ({ cluster }: RunContext) => {
      await cluster.start();
      await cluster.kill([2]);
      return PASSED;
    };
    const { report, lines } = start(run, { runs: 2, report: page });
    await report;
    expect(lines.at(-1)).toBe(`report: ${page}`);
    const [, json] = /id="timeline">(.*?)<\/script>/s.exec(readFileSync(page, "utf8"))!;
    const { title, nodes, events } = JSON.parse(json!).timeline;
    expect({ title, nodes }).toEqual({ title: "fake passed: 2 runs", nodes: [1, 2, 3] });
    const kills = events.filter(({ text }: { text: string }) => text === "kill -9");
    expect(kills).toMatchObject([
      { node: 2, kind: "fault" },
      { node: 2, kind: "fault" },
    ]);
    const rejected = start(run, { report: join(directory, "missing", "run.html") });
    await expect(rejected.report).rejects.toThrow("its directory does not exist");
    expect(rejected.lines).toEqual([]);
  });

  it("uses new nodes for each run, and removes the data of passing runs", async () => {
    const pids: string[] = [];
    const { report, lines } = start(
      async ({ cluster, steps }) => {
        await cluster.start();
        const path = join(directory, "data", `fake-${pids.length + 1}`, "node-2.pid");
        expect(isAlive(path)).toBe(true);
        pids.push(readFileSync(path, "utf8"));
        steps.step("started");
        return PASSED;
      },
      { runs: 2 },
    );
    expect(await report).toMatchObject({ passed: true, medianMs: 5 });
    expect(lines).toEqual([
      "run 1 of 2",
      "[1/1] started",
      "passed: fine",
      "run 2 of 2",
      "[1/1] started",
      "passed: fine",
      "passed: 2 of 2 runs; time: median 5 ms, worst 5 ms",
    ]);
    expect(pids[0]).not.toBe(pids[1]);
    expect(existsSync(join(directory, "data", "fake-1"))).toBe(false);
  });

  it("kills and restarts a node by id, and leaves no process after a failure", async () => {
    const pid = (nodeId: number) => join(directory, "data/fake-1", `node-${nodeId}.pid`);
    const { report, lines } = start(async ({ cluster }) => {
      await cluster.start();
      const first = readFileSync(pid(1), "utf8");
      await cluster.kill([1]);
      expect(isAlive(pid(1))).toBe(false);
      expect(isAlive(pid(2))).toBe(true);
      await cluster.start([1]);
      expect(readFileSync(pid(1), "utf8")).not.toBe(first);
      throw new Error("no leader");
    });
    expect(await report).toMatchObject({ passed: false, medianMs: null });
    expect(lines).toEqual(["FAILED: no leader", `data and logs are in ${join(directory, "data/fake-1")}`]);
    expect([1, 2, 3].map((nodeId) => isAlive(pid(nodeId)))).toEqual([false, false, false]);
    expect(readFileSync(join(directory, "data/fake-1/node-1.log"), "utf8")).toBe("fake node\nfake node\n");
  });

  it("fails if runs were skipped, although none has failed", async () => {
    const abort = new AbortController();
    const lines: string[] = [];
    const print = (line: string) => lines.push(line) && line === "passed: fine" && abort.abort();
    const { report } = start(async () => PASSED, { runs: 3, signal: abort.signal, print });
    expect(await report).toMatchObject({ passed: false, failure: "interrupted", runs: [{ passed: true }] });
    expect(lines.at(-1)).toMatch(/; 2 skipped; interrupted$/);
  });

  it("does not name acks=1 in a setup error", async () => {
    const { report } = start(async () => ({ ...PASSED, passed: false, failure: "setup" }), { acks: 1 });
    expect((await report).runs[0]?.summary).toBe("fine");
  });

  it.each([
    [1, "fake passed: with acks=1, fine"],
    [2, "fake passed: 2 runs with acks=1"],
  ])("names acks=1 in the verdict and in the heading of %i runs", async (runs, title) => {
    const page = join(directory, "run.html");
    const { report, lines } = start(async () => PASSED, { acks: 1, runs, report: page });
    await report;
    expect(lines).toContain("passed: with acks=1, fine");
    expect(readFileSync(page, "utf8")).toContain(title);
  });

  it("rejects another spelling of acks instead of guessing", async () => {
    await expect(start(async () => PASSED, { acks: -1 as 1 }).report).rejects.toThrow('acks must be "all" or 1');
  });

  it("keeps the data with --keep", async () => {
    const { report } = start(async () => PASSED, { keep: true });
    await report;
    expect(existsSync(join(directory, "data/fake-1"))).toBe(true);
    const again = start(async () => PASSED);
    await expect(again.report).rejects.toThrow(/fake-1 already exists; choose another --data, or remove it/);
  });

  it("reports a node that exits before it is ready, with the path of its log", async () => {
    const { report, lines } = start(
      async ({ cluster }) => {
        await cluster.start();
        return PASSED;
      },
      {},
      "process.exit(3)",
    );
    await report;
    expect(lines[0]).toMatch(/^FAILED: node \d exited before it was ready \(exit code 3\); its log: .*node-\d\.log$/);
  });

  it("fails if a node does not shut down cleanly at the end", async () => {
    const { report, lines } = start(
      async ({ cluster }) => {
        await cluster.start();
        return PASSED;
      },
      {},
      `process.env.FAKE_EXIT = "1"; ${FAKE}`,
    );
    expect((await report).passed).toBe(false);
    expect(lines[0]).toMatch(/^FAILED: fine; did not stop cleanly at the end: node 1 \(exit code 1\), node 2/);
  });

  it("aborts and reports a run that times out", async () => {
    const endless = { ...scenario(() => new Promise<never>(() => {})), minutesMax: 0.001 };
    const { report, lines } = start(endless);
    expect(await report).toMatchObject({ passed: false });
    expect(lines[0]).toBe("FAILED: timed out after 0.001 minutes; --verbose shows what KafkaJS is waiting for");
  });

  it("aborts on request and leaves no process, whatever the scenario is waiting for", async () => {
    const abort = new AbortController();
    const { report, lines } = start(
      async ({ cluster }) => {
        await cluster.start();
        abort.abort(new Error("interrupted by SIGINT"));
        return new Promise<never>(() => {});
      },
      { signal: abort.signal, runs: 5 },
    );
    expect(await report).toMatchObject({ failure: "interrupted", runs: [{ failure: "interrupted" }] });
    expect(lines).toContain("FAILED: interrupted by SIGINT");
    expect([1, 2, 3].map((nodeId) => isAlive(join(directory, "data/fake-1", `node-${nodeId}.pid`)))).toEqual([
      false,
      false,
      false,
    ]);
  });
});
