/**
 * Appends a line for each test file to the file that `CHRONIK_TEST_TIMES` names: wall seconds, CPU seconds and the
 * path. The times include the modules that the file is the first of its worker to import.
 */
import { appendFileSync, readFileSync } from "node:fs";
import { relative, resolve } from "node:path";
import { afterAll, expect } from "vitest";

const ROOT = resolve(import.meta.dirname, "..");
const CLOCK_TICKS_PER_SECOND = 100;

/** Returns the CPU time of this process and, on Linux, of its child processes that have exited. */
function cpuSeconds(): number {
  const { user, system } = process.cpuUsage();
  const own = (user + system) / 1e6;
  if (process.platform !== "linux") return own;
  // Fields 16 and 17. The second field is the command in parentheses, which may contain spaces.
  const [childUser, childSystem] = readFileSync("/proc/self/stat", "utf8").split(") ").at(-1)!.split(" ").slice(13);
  return own + (Number(childUser) + Number(childSystem)) / CLOCK_TICKS_PER_SECOND;
}

const output = resolve(ROOT, process.env.CHRONIK_TEST_TIMES!);
const start = { wall: process.uptime(), cpu: cpuSeconds() };

afterAll(() => {
  const times = [process.uptime() - start.wall, cpuSeconds() - start.cpu].map((seconds) => seconds.toFixed(2));
  appendFileSync(output, `${times.join("\t")}\t${relative(ROOT, expect.getState().testPath!)}\n`);
});
