import { execFile } from "node:child_process";
import { promisify } from "node:util";
import { expect, it } from "vitest";
import { garbageCheck } from "./garbage.ts";

it("collects garbage whenever the buffers have grown by 16 MiB, but not again for those that are in use", () => {
  let mib = 0;
  const collectedAt: number[] = [];
  const check = garbageCheck(
    () => mib * 1024 * 1024,
    () => collectedAt.push(mib),
  );
  for (mib of [15, 16, 16, 31, 5, 20, 21]) check();
  expect(collectedAt).toEqual([16, 21]);
});

it("frees the buffers of a thread's job before its next job, on a node with less than 2 GiB", async () => {
  const load = (path: string) => `import(${JSON.stringify(new URL(path, import.meta.url).href)})`;
  const thread = `${load("./garbage.ts")}.then(({ collectingGarbage, externalBytes }) => {
    const sizes = [];
    const handle = collectingGarbage(() => {
      sizes.push(externalBytes());
      new Uint8Array(20e6);
    });
    for (let job = 0; job < 6; job++) handle();
    console.log(Math.max(...sizes) - sizes[0]);
  })`;
  const program = `${load("../node/v8-tuning.ts")}.then(({ tuneV8 }) => {
    tuneV8("usual");
    new (require("node:worker_threads").Worker)(${JSON.stringify(thread)}, { eval: true });
  })`;
  const { stdout } = await promisify(execFile)(process.execPath, ["--eval", program]);
  expect(Number.parseInt(stdout, 10)).toBeLessThan(20e6);
}, 120_000);

it("frees new buffers after a few megabytes", async () => {
  const program = `import(${JSON.stringify(import.meta.resolve("./garbage.ts"))}).then(async ({ externalBytes, newGarbageCheck }) => {
    const [check, start] = [newGarbageCheck(gc), externalBytes()];
    let peak = 0;
    for (let count = 0; count < 30; count++) {
      new Uint8Array(1e6);
      check();
      peak = Math.max(peak, externalBytes() - start);
    }
    console.log(String(peak));
  })`;
  const flags = ["--expose-gc", "--single-threaded-gc"];
  const { stdout } = await promisify(execFile)(process.execPath, [...flags, "--eval", program]);
  expect(Number(stdout)).toBeLessThan(10e6);
}, 120_000);

it("frees the old buffers of an idle thread, even on a node with plenty of memory", async () => {
  const load = (file: string) => `import(${JSON.stringify(import.meta.resolve(file))})`;
  // Without the periodic check, the thread never ends: nothing else that it does starts a full collection.
  const thread = `${load("./garbage.ts")}.then(({ collectGarbagePeriodically, externalBytes }) => {
    const start = externalBytes();
    collectGarbagePeriodically();
    globalThis.kept = new Uint8Array(30e6);
    gc();
    globalThis.kept = null;
    const poll = setInterval(() => externalBytes() - start < 10e6 && (console.log("freed"), clearInterval(poll)), 100);
  })`;
  const program = `${load("../node/v8-tuning.ts")}.then(({ tuneV8 }) => {
    tuneV8("much");
    new (require("node:worker_threads").Worker)(${JSON.stringify(thread)}, { eval: true });
  })`;
  const flags = ["--no-memory-reducer", "--eval", program];
  expect((await promisify(execFile)(process.execPath, flags, { timeout: 100_000 })).stdout).toBe("freed\n");
}, 120_000);
