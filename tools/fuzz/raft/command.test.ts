import { spawnSync } from "node:child_process";
import { fileURLToPath } from "node:url";
import { describe, expect, test } from "vitest";
import { MARKS, type Mark } from "../../../packages/raft-core/test/simulation/marks.ts";
import { parseArguments, UsageError } from "./arguments.ts";
import { SEEDS_FOR_EVERY_MARK, Tally } from "./tally.ts";
import { timeline } from "./timeline.ts";

describe("the command line", () => {
  test("has a default for everything", () => {
    expect(parseArguments([])).toMatchObject({ mode: "fuzz", from: 1, seeds: 100, chaosMs: 3_000, walks: 25 });
    expect(parseArguments(["--bugs"])).toMatchObject({ mode: "bugs", seeds: 3_000, only: "" });
    expect(parseArguments(["--seed", "42"])).toMatchObject({ mode: "fuzz", from: 42, seeds: 1, seed: 42 });
    expect(parseArguments(["--minutes", "0.5"])).toMatchObject({ seeds: undefined, minutes: 0.5 });
    expect(parseArguments(["--hashes"])).toMatchObject({
      mode: "hashes",
      seeds: 20,
    });
  });

  test.each([
    [["--sedes", "3"], "Unknown option '--sedes'"],
    [["3"], "Unexpected argument '3'"],
    [["--seeds", "many"], '--seeds takes an integer from 1 to 1000000000, not "many"'],
    [["--seeds", ""], "--seeds takes an integer"],
    [["--seeds", "1.5"], "--seeds takes an integer"],
    [["--seed", "-1"], "argument is ambiguous"],
    [["--jobs", "0"], "--jobs takes an integer from 1"],
    [["--minutes", "0"], '--minutes takes a positive number, not "0"'],
    [["--seed", "1", "--seeds", "2"], "--seed cannot be combined"],
    [["--seeds", "1", "--minutes", "2"], "exclude each other"],
    [["--hashes", "--twice"], "exclude each other"],
    [["--only", "x"], "--only belongs to raft:bugs"],
    [["--bugs", "--twice"], "--twice belongs to raft:fuzz"],
  ])("%j is rejected with a one-sentence error", (argv, sentence) => {
    expect(() => parseArguments(argv)).toThrow(UsageError);
    expect(() => parseArguments(argv)).toThrow(sentence);
  });

  test("reports a usage error without a stack trace and exits with code 2", () => {
    const main = fileURLToPath(new URL("./main.ts", import.meta.url));
    const run = spawnSync(process.execPath, [main, "--jobs", "none"], { encoding: "utf8" });
    expect(run.stderr.trim()).toBe('--jobs takes an integer from 1 to 256, not "none"; see --help');
    expect(run.stdout).toBe("");
    expect(run.status).toBe(2);
  });
});

test("with enough seeds, an unreached coverage mark is a failure", () => {
  const all = Object.keys(MARKS) as Mark[];
  const [missing, ...others] = all;
  const tally = new Tally();
  const result = { seed: 1, hash: "h", marks: others, simulatedMs: 1, history: "linearizable" as const };
  for (let seed = 1; seed < SEEDS_FOR_EVERY_MARK; seed++) tally.add({ ...result, seed });
  expect([tally.hasCoverageGap, tally.unreached]).toEqual([false, [missing]]);
  tally.add(result);
  expect(tally.hasCoverageGap).toBe(true);
  expect(tally.describeMarks()).toContain(`never  ${missing}:`);
  tally.add({ ...result, marks: all });
  expect(tally.hasCoverageGap).toBe(false);
});

test("a timeline has a line for every event", () => {
  const events = [
    { at: 9, node: 0, text: "all faults end" },
    { at: 120, node: 2, text: "starts" },
  ];
  expect(timeline(events)).toBe("    9  all     all faults end\n  120  node 2  starts");
});
