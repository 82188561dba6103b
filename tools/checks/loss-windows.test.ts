import { readFileSync } from "node:fs";
import { describe, expect, test } from "vitest";
import { INJECTED_BUGS } from "../../packages/verification/src/injected-bugs/injected-bugs.ts";
import { MODEL_BUGS } from "../../packages/verification/src/model/model-bugs.ts";
import { CRASH_BUGS } from "../../packages/verification/src/storage/crash-bugs.ts";
import { INJECTED_BUGS as RAFT_BUGS } from "../fuzz/raft/injected-bugs.ts";
import { lossWindows } from "./loss-windows.ts";

const ROOT = new URL("../../", import.meta.url);

const WINDOWS = lossWindows(readFileSync(new URL("tools/checks/loss-windows.md", ROOT), "utf8"));

/** The names of the bugs that each tool injects. */
const BUGS: Readonly<Record<string, readonly string[]>> = {
  sim: INJECTED_BUGS.map(({ name }) => name),
  model: MODEL_BUGS.map(({ name }) => name),
  crash: CRASH_BUGS.map(({ name }) => name),
  raft: RAFT_BUGS.map(({ name }) => name),
};

describe("tools/checks/loss-windows.md", () => {
  test("lists all known windows", () => {
    expect(WINDOWS.length).toBeGreaterThanOrEqual(60);
    expect(new Set(WINDOWS.map(({ window }) => window)).size).toBe(WINDOWS.length);
  });

  test.each(WINDOWS.filter(({ reason }) => reason === null))("$window", ({ tests, bugs }) => {
    for (const { file, name } of tests) expect(namesIn(file)).toContain(name);
    for (const { tool, name } of bugs) expect(BUGS[tool]).toContain(name);
  });

  test.each([
    ["| a window | a source | `a.test.ts` | sim: a bug |", "no test is named"],
    ["| a window | a source | `a.test.ts`: a test | a bug |", "no injected bug is named"],
    ["| a window | a source | `a.test.ts`: a test |", "incomplete row"],
  ])("rejects %s", (row, message) => {
    expect(() => lossWindows(row)).toThrow(message);
  });
});

/** Returns the names of the tests and suites in a file. */
function namesIn(file: string): string[] {
  const source = readFileSync(new URL(file, ROOT), "utf8");
  return Array.from(source.matchAll(/\b(?:test|it|describe)\(\s*"((?:[^"\\]|\\.)+)"/g), ([, name]) => name!);
}
