import { execFile } from "node:child_process";
import { promisify } from "node:util";
import { expect, it } from "vitest";

const hasGlibc = "glibcVersionRuntime" in (process.report.getReport() as { header: object }).header;

/** Allocates 200 MB of buffers, drops all but every hundredth, and prints once the process has shrunk. */
function programFor(measure: string) {
  return `import(${JSON.stringify(import.meta.resolve("./idle-memory.ts"))}).then(({ releaseMemoryWhenIdle }) => {
    releaseMemoryWhenIdle(gc, 200);
    const start = ${measure};
    globalThis.kept = Array.from({ length: 10_000 }, () => new Uint8Array(20_000).fill(1));
    gc();
    kept = kept.filter((_, at) => at % 100 === 99);
    const poll = setInterval(() => ${measure} - start < 50e6 && (console.log("released"), clearInterval(poll)), 100);
  })`;
}

function run(program: string, ...flags: string[]) {
  const args = ["--expose-gc", "--no-memory-reducer", ...flags, "--eval", program];
  return promisify(execFile)(process.execPath, args, { timeout: 100_000 });
}

it.runIf(hasGlibc)(
  "returns freed buffers that lie between live ones to the system, without a warning",
  async () => {
    expect(await run(programFor("process.memoryUsage.rss()"))).toEqual({ stdout: "released\n", stderr: "" });
  },
  120_000,
);

it("collects the garbage of an idle process that cannot call foreign functions", async () => {
  const output = await run(programFor("process.memoryUsage().external"), "--no-experimental-ffi");
  expect(output).toEqual({ stdout: "released\n", stderr: "" });
}, 120_000);
