/** @module-tag long */

import { AsyncLocalStorage, AsyncResource } from "node:async_hooks";
import { spawnSync } from "node:child_process";
import inspector from "node:inspector";
import { setTimeout as sleep } from "node:timers/promises";
import { describe, expect, it, onTestFinished } from "vitest";
import { runProcess } from "./testing/run-process.ts";
import { outside } from "./virtual-process.ts";

const storage = new AsyncLocalStorage<string>();

function spin(): never {
  for (;;);
}

/** Without a limit on CPU time, a slow machine cannot reach that limit before the counter reaches its own. */
const NO_CPU_LIMIT = 0;

/** Asserts that the run fails at a line of this file, and that later code is unaffected. */
async function expectLimit(main: () => unknown, problem: string, cpuMsMax = NO_CPU_LIMIT): Promise<void> {
  await expect(runProcess(main, 1, cpuMsMax)).rejects.toThrow(
    new RegExp(`^process test-1 ${problem} in one callback, at .*watchdog\\.test\\.ts:\\d+`),
  );
  const startMs = performance.now();
  await sleep(1);
  expect(performance.now()).toBeGreaterThan(startMs);
  expect(storage.getStore()).toBeUndefined();
  expect((await runProcess(() => sleep(5000))).endMs).toBe(5000);
}

/** Runs a script, which can call `runProcess`, in a new Node.js process. */
function runScript(body: string) {
  const script = `import { runProcess } from "${new URL("./testing/run-process.ts", import.meta.url)}";${body}`;
  const args = ["--conditions=source", "--input-type=module", "--eval", script];
  return spawnSync(process.execPath, args, { encoding: "utf8", timeout: 100_000 });
}

describe("the watchdog", () => {
  const tooMany = "made more than 1000000 promises, timers and clock reads";

  it("ends a busy wait", async () => {
    await expectLimit(() => {
      const endMs = Date.now() + 1;
      while (Date.now() < endMs);
    }, tooMany);
  });

  it("names every function of a loop in the stack", async () => {
    const [one, two] = [async function first() {}, async function second() {}];
    const loop = async () => {
      for (;;) await one().then(two);
    };
    const { stack } = await runProcess(loop, 1, NO_CPU_LIMIT).catch((error) => error);
    expect(stack).toMatch(/at first/);
    expect(stack).toMatch(/at second/);
  });

  it("counts each callback separately", async () => {
    const { exit } = await runProcess(
      async () => {
        for (let count = 0; count < 1_100_000; count++) {
          Date.now();
          if (count % 400_000 === 0) await sleep(1);
        }
      },
      1,
      NO_CPU_LIMIT,
    );
    expect(exit).toEqual({ kind: "exited", code: 0 });
  });

  const tick = (): void => process.nextTick(tick);
  const microtask = (): void => queueMicrotask(microtask);
  const counted: Record<string, () => unknown> = {
    ticks: tick,
    microtasks: microtask,
    async promises() {
      for (;;) await null;
    },
    "clock reads that catches errors"() {
      for (;;) {
        try {
          performance.now();
        } catch {}
      }
    },
  };
  it.each(Object.entries(counted))("ends a loop of %s", { tags: "long" }, (_name, main) => expectLimit(main, tooMany));

  const spinning: Record<string, () => unknown> = {
    "the main function": spin,
    "a microtask": () => sleep(1).then(spin),
    "nested scopes": () => setTimeout(() => storage.run("a", () => new AsyncResource("a").runInAsyncScope(spin))),
    "two ticks": () => [process.nextTick(spin), process.nextTick(spin)],
    "a regular expression": () => /^(a+)+$/.test(`${"a".repeat(100)}b`),
  };
  it.each(Object.entries(spinning))("ends an endless loop in %s", { tags: "long" }, (_name, main) =>
    expectLimit(main, "used more than 0.2 s of CPU time", 200),
  );

  it("does not count time in which the callback is suspended, while another thread works", { tags: "long" }, () => {
    const { status, stdout, stderr } = runScript(`
      import { Worker } from "node:worker_threads";
      const shared = new Int32Array(new SharedArrayBuffer(4));
      const work = \`
        const shared = require("node:worker_threads").workerData;
        while (Atomics.load(shared, 0) === 0) Atomics.wait(shared, 0, 0, 10);
        while (process.threadCpuUsage().user < 3_000_000);
        Atomics.store(shared, 0, 2);
        Atomics.notify(shared, 0);\`;
      new Worker(work, { eval: true, execArgv: [], workerData: shared });
      const suspend = () => {
        Atomics.store(shared, 0, 1);
        Atomics.wait(shared, 0, 1);
        return shared[0];
      };
      console.log("result", (await runProcess(suspend, 1, 1000)).result === 2);`);
    expect({ status, stdout }, stderr).toEqual({ status: 0, stdout: expect.stringMatching(/result .*true/) });
  });

  it("has no CPU time limit while the inspector is open", { tags: "long" }, async () => {
    inspector.open(0, "127.0.0.1");
    onTestFinished(() => inspector.close());
    const work = () => {
      const start = outside(() => process.cpuUsage());
      while (outside(() => process.cpuUsage(start)).user < 800_000);
    };
    expect((await runProcess(work, 1, 1)).exit).toEqual({ kind: "exited", code: 0 });
  });

  it("prints the seed and ends Node.js if it cannot interrupt the callback", { tags: "long" }, () => {
    const { status, stderr } = runScript(`
      process.features.inspector = false;
      await runProcess(() => { for (;;); }, 7, 200);`);
    expect(stderr).toContain("seed 7: process test-1 used more than 0.2 s of CPU time in one callback");
    expect(status).not.toBe(0);
  });
});
