import { readdirSync, readFileSync } from "node:fs";
import { describe, expect, test } from "vitest";
import { MODEL_BUGS } from "../model/model-bugs.ts";
import { CRASH_BUGS } from "../verification/crash-bugs.ts";
import { INJECTED_BUGS } from "./injected-bugs.ts";
import { lossWindows } from "./loss-windows.ts";

const ROOT = new URL("../../../../", import.meta.url);
const RAFT_BUGS = new URL("packages/raft-core/fuzz/injected-bugs/", ROOT);

const WINDOWS = lossWindows(readFileSync(new URL("docs/internals/loss-windows.md", ROOT), "utf8"));

/** The names of the bugs that each tool injects. */
const BUGS: Readonly<Record<string, readonly string[]>> = {
  sim: INJECTED_BUGS.map(({ name }) => name),
  model: MODEL_BUGS.map(({ name }) => name),
  crash: CRASH_BUGS.map(({ name }) => name),
  // Raft's own tool is in a package that this one cannot import.
  raft: readdirSync(RAFT_BUGS).flatMap((file) =>
    Array.from(readFileSync(new URL(file, RAFT_BUGS), "utf8").matchAll(/name: "(.+)",/g), ([, name]) => name!),
  ),
};

describe("docs/internals/loss-windows.md", () => {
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
