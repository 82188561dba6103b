import { execFile } from "node:child_process";
import { promisify } from "node:util";
import { expect, it } from "vitest";
import { COLLECT_LESS_OFTEN, COLLECT_MORE_OFTEN } from "./v8-tuning.ts";

const GARBAGE = "const kept = []; for (let i = 0; i < 50_000; i++) kept[i % 400] = new Array(10_000).fill(i);";
/** Without background threads and timed heuristics, the counts do not depend on the speed of the machine. */
const OPTIONS = ["--trace-gc", "--single-threaded", "--no-incremental-marking-task"];

async function fullCollections(flag?: string) {
  const setup = flag === undefined ? "" : `require("node:v8").setFlagsFromString("${flag}")`;
  const program = `${setup}; new Function(${JSON.stringify(GARBAGE)})()`;
  const { stdout, stderr } = await promisify(execFile)(process.execPath, [...OPTIONS, "--eval", program]);
  // V8 only prints a message for an unknown flag.
  expect(stderr).toBe("");
  return stdout.match(/Mark-Compact/g)?.length ?? 0;
}

it("the flags exist and take effect if they are set at run time", { timeout: 240_000 }, async () => {
  const untuned = await fullCollections();
  expect(await fullCollections(COLLECT_LESS_OFTEN)).toBeLessThan(untuned);
  expect(await fullCollections(COLLECT_MORE_OFTEN)).toBeGreaterThan(untuned);
});
