import { execFile } from "node:child_process";
import { mkdtempSync, readFileSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { promisify } from "node:util";
import { build } from "esbuild";
import { expect, it, onTestFinished } from "vitest";
import { openNode } from "./fixture.ts";

const PACKAGE_DIRECTORY = join(import.meta.dirname, "..");
const APPLICATION = `
  import { once } from "node:events";
  import { Queue, Worker } from "@chronik/queue";
  const brokers = process.argv[2];
  for (const compression of ["gzip", "snappy", "lz4", "zstd"]) {
    const queue = new Queue(compression, { brokers, compression });
    queue.add(compression).then(async () => {
      const worker = new Worker(compression, ({ data }) => console.log(data), { brokers });
      await once(worker, "completed");
      await Promise.all([worker.close(), queue.close()]);
    });
  }`;

it.for(["cjs", "esm"] as const)("runs every codec from a %s bundle without node_modules", async (format) => {
  const directory = mkdtempSync(join(tmpdir(), "chronik-queue-"));
  onTestFinished(() => rmSync(directory, { recursive: true }));
  const outfile = join(directory, format === "cjs" ? "main.cjs" : "main.mjs");
  const stdin = { contents: APPLICATION, resolveDir: PACKAGE_DIRECTORY };
  await build({ stdin, outfile, format, bundle: true, platform: "node", logLevel: "error" });
  const { brokers } = await openNode();
  const options = { env: { ...process.env, NODE_PATH: "" }, timeout: 60_000 };
  const { stdout } = await promisify(execFile)(process.execPath, [outfile, brokers.join()], options);
  expect(stdout.trim().split("\n").sort()).toEqual(["gzip", "lz4", "snappy", "zstd"]);
});

it("has a CommonJS build without import(), which Jest rejects", () => {
  expect(readFileSync(join(PACKAGE_DIRECTORY, "dist/cjs/index.js"), "utf8")).not.toMatch(/\bimport\(/);
});

it("has no namespace import of Node.js modules, whose missing members break webpack's ESM output", () => {
  expect(readFileSync(join(PACKAGE_DIRECTORY, "dist/index.js"), "utf8")).not.toMatch(/import \* as \w+ from "node:/);
});

it.for(["before", "after"])("runs a job if the timers are replaced %s it is loaded", async (when) => {
  const script = `
    if (${when === "after"}) require("@chronik/queue");
    const timers = ["setTimeout", "setInterval", "setImmediate", "queueMicrotask"];
    for (const name of timers) globalThis[name] = Object.assign(() => ({ unref() {} }), { clock: {} });
    const { Queue, Worker } = require("@chronik/queue");
    const brokers = process.argv[1];
    const queue = new Queue("jobs", { brokers });
    queue.add("done").then(() => {
      const worker = new Worker("jobs", ({ data }) => console.log(data), { brokers });
      worker.once("completed", () => Promise.all([worker.close(), queue.close()]));
    });`;
  const { brokers } = await openNode();
  const options = { cwd: PACKAGE_DIRECTORY, timeout: 20_000 };
  const { stdout } = await promisify(execFile)(process.execPath, ["-e", script, brokers.join()], options);
  expect(stdout).toBe("done\n");
});

it("lets a handler await close() on a runtime without promise hooks, such as Bun", async () => {
  const script = `
    require("node:v8").promiseHooks.createHook = () => {
      throw Object.assign(new Error("not implemented"), { code: "ERR_NOT_IMPLEMENTED" });
    };
    const { Queue, Worker } = require("@chronik/queue");
    const brokers = process.argv[1];
    const queue = new Queue("jobs", { brokers });
    queue.add("done").then(() => {
      const worker = new Worker("jobs", async ({ data }) => {
        await queue.close();
        await worker.close();
        console.log(data);
      }, { brokers });
    });`;
  const { brokers } = await openNode();
  const options = { cwd: PACKAGE_DIRECTORY, timeout: 60_000 };
  const { stdout, stderr } = await promisify(execFile)(process.execPath, ["-e", script, brokers.join()], options);
  expect(stdout).toBe("done\n");
  expect(stderr).not.toContain("close() or pause()");
});

it("schedules lock renewal as a microtask, so that it runs between handlers that block", async () => {
  const script = `
    let microtaskCount = 0;
    const enqueue = queueMicrotask;
    globalThis.queueMicrotask = (task) => enqueue(() => (microtaskCount++, task()));
    const { Queue, Worker } = require("@chronik/queue");
    const brokers = process.argv[1];
    const queue = new Queue("jobs", { brokers });
    queue.add("job").then(() => {
      const worker = new Worker("jobs", async () => {
        await new Promise(setImmediate);
        // Outlasts the minimum interval between two pulses of the handler tracker.
        Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, 150);
        microtaskCount = 0;
        // The pulse is queued after the first continuation. The event loop does not turn in between.
        await null;
        await null;
        console.log(microtaskCount > 0 ? "pulse" : "no pulse");
      }, { brokers });
      worker.once("completed", () => Promise.all([worker.close(), queue.close()]));
    });`;
  const { brokers } = await openNode();
  const options = { cwd: PACKAGE_DIRECTORY, timeout: 60_000 };
  const { stdout } = await promisify(execFile)(process.execPath, ["-e", script, brokers.join()], options);
  expect(stdout).toBe("pulse\n");
});
