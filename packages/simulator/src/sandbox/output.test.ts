import nodeConsole from "node:console";
import fs from "node:fs";
import { promisify } from "node:util";
import { expect, test } from "vitest";
import { runProcess } from "./testing/run-process.ts";

const { log } = console;

test.each<[string, () => unknown, unknown[]]>([
  ["console.log", () => console.log("%s=%d", "a", 1, { b: 2 }), ["a=1 { b: 2 }"]],
  ["console.error", () => console.error("a"), ["a"]],
  ["console.dir", () => console.dir({ a: 1 }), ["{ a: 1 }"]],
  ["console.table", () => console.table([1]), [expect.stringContaining("(index)")]],
  ["console.trace", () => console.trace("a"), [expect.stringMatching(/^Trace: a\n/)]],
  ["console.assert", () => console.assert(false, "a"), ["Assertion failed: a"]],
  ["console.group", () => [console.group("a"), console.count()], ["a", "  default: 1"]],
  ["console.time", () => [console.time(), setTimeout(console.timeEnd, 20)], ["default: 20ms"]],
  ["a saved console method", () => log("a"), ["a"]],
  ["node:console", () => nodeConsole.warn("a"), ["a"]],
  ["process.stdout", () => new Promise((resolve) => process.stdout.write("a\n", resolve)), ["a"]],
  ["process.stderr", () => process.stderr.write(Buffer.from("a")), ["a"]],
  [
    "fs.writeSync",
    () => console.log(fs.writeSync(1, "é\n"), fs.writeSync(2, Buffer.from("abc"), 1)),
    ["é", "bc", "3 2"],
  ],
  ["fs.write", () => fs.write(1, "a", (error, size) => console.log(error, size)), ["a", "null 1"]],
  ["fs.writev", () => promisify(fs.writev)(1, [Buffer.from("a"), Buffer.from("b")]), ["ab"]],
  ["fs.writeFileSync", () => [fs.writeFileSync(1, "a"), fs.fsyncSync(1)], ["a"]],
  ["process.emitWarning", () => process.emitWarning("a", "DeprecationWarning"), ["DeprecationWarning: a"]],
])("captures %s", async (_, main, expected) => {
  // Twice, because no state may carry over.
  for (const { exit, output } of [await runProcess(main), await runProcess(main)]) {
    expect({ exit, output }).toEqual({ exit: { kind: "exited", code: 0 }, output: expected });
  }
});

test("completes a write although the process dies, so that a shared logger keeps working", async () => {
  let isDone = false;
  await runProcess((process) => {
    fs.write(1, "a", () => {
      isDone = true;
    });
    process.exit({ kind: "killed" });
  });
  expect(isDone).toBe(true);
});
