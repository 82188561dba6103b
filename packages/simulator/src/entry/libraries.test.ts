/** These tests need a process of Node.js that has not loaded the simulator's dependencies yet. */
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect, onTestFinished, test } from "vitest";
import { runProcess } from "../sandbox/testing/run-process.ts";
import { CodeCache, openEntry } from "./index.ts";

test("dependencies that load at their first use add no globals to the process or the test", async () => {
  const cwd = mkdtempSync(join(tmpdir(), "chronik-libraries-"));
  onTestFinished(() => rmSync(cwd, { recursive: true }));
  // Another test file in this worker may have loaded tslib, whose globals the simulator did not add.
  for (const key of ["__extends", "__assign"]) {
    const earlier = Object.getOwnPropertyDescriptor(globalThis, key);
    if (earlier === undefined) continue;
    Reflect.deleteProperty(globalThis, key);
    onTestFinished(() => void Object.defineProperty(globalThis, key, earlier));
  }
  // The service's own copy of tslib would set `__assign`.
  const main = `import { writeFileSync } from "node:fs";
    import "./other.mjs";
    global.__assign = "own";
    writeFileSync(new URL("log", import.meta.url), "");
    setTimeout(() => console.log(Object.keys(global).filter((key) => key.startsWith("__")).join(), __assign), 1);`;
  writeFileSync(join(cwd, "main.mjs"), main);
  writeFileSync(join(cwd, "other.mjs"), "");
  const entry = openEntry(new CodeCache(), { entry: "main.mjs", cwd, env: {}, args: [] });
  const { output } = await runProcess(entry.run);
  expect(output).toEqual([expect.not.stringContaining("__extends")]);
  expect(output[0]).toMatch(/__assign own$/);
  expect((await runProcess(entry.run)).output).toEqual(output);
  expect(["__extends", "__assign"].filter((key) => key in globalThis)).toEqual([]);
});
