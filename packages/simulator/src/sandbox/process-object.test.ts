import { EventEmitter } from "node:events";
import os from "node:os";
import { setTimeout as sleep } from "node:timers/promises";
import { describe, expect, test } from "vitest";
import { runProcess } from "./testing/run-process.ts";

const error = new Error("expected");
const fail = () => {
  throw error;
};

test.each<[string, number, () => unknown]>([
  ["exit()", 0, () => process.exit()],
  ["exit(3)", 3, () => process.exit(3)],
  ["exit() after setting exitCode", 4, () => Object.assign(process, { exitCode: 4 }).exit()],
  ["abort()", 134, () => process.abort()],
  ["kill(pid)", 143, () => process.kill(process.pid)],
  ["kill(pid, 9)", 137, () => process.kill(process.pid, 9)],
])("%s ends only the simulated process, with code %i", async (_, code, end) => {
  const { exit, output, endMs } = await runProcess(async () => {
    setInterval(() => {}, 10);
    await sleep(5);
    try {
      end();
    } finally {
      console.log("after the end");
    }
  });
  expect({ exit, output, endMs }).toEqual({ exit: { kind: "exited", code }, output: [], endMs: 5 });
  expect(process.exitCode).toBeUndefined();
});

test("exitCode belongs to the process", async () => {
  const { exit, result } = await runProcess(async () => {
    process.exitCode = 2;
    await sleep(1);
    return process.exitCode;
  });
  expect([exit, result, process.exitCode]).toEqual([{ kind: "exited", code: 2 }, 2, undefined]);
});

test("listeners belong to the process, which can signal itself", async () => {
  const counts = () => ["SIGTERM", "exit"].map((event) => process.listenerCount(event));
  const before = counts();
  const { exit, output, result } = await runProcess(() => {
    process.once("SIGTERM", (signal) => console.log(signal)).on("exit", (code) => console.log("exit", code));
    process.kill(process.pid);
    return counts();
  });
  expect([exit, output, result]).toEqual([{ kind: "exited", code: 0 }, ["SIGTERM", "exit 0"], [1, 1]]);
  expect(counts()).toEqual(before);
});

test("the process id and the host name are derived from the name of the instance", async () => {
  const real = [process.pid, os.hostname()];
  expect((await runProcess(() => [process.pid, os.hostname()])).result).toEqual([24298, "test-1"]);
  expect([process.pid, os.hostname()]).toEqual(real);
});

test("checking for another process fails the run", async () => {
  const { pid } = process;
  await expect(runProcess(() => process.kill(process.pid + 1, 0))).rejects.toThrow(/called process\.kill\(\d+\)/);
  expect((await runProcess(() => process.kill(pid, 0))).result).toBe(true);
});

describe.each<[string, string, () => unknown]>([
  ["a timer", "uncaughtException", () => setTimeout(fail, 1)],
  ["an immediate", "uncaughtException", () => setImmediate(fail)],
  ["a tick", "uncaughtException", () => process.nextTick(fail)],
  ["a microtask", "uncaughtException", () => queueMicrotask(fail)],
  ["an error event", "uncaughtException", () => setTimeout(() => new EventEmitter().emit("error", error))],
  ["a promise", "unhandledRejection", () => Promise.reject(error)],
])("an error in %s", (_, event, cause) => {
  test("crashes only the simulated process", async () => {
    const { exit } = await runProcess(() => void [cause(), cause(), setInterval(() => {}, 1000)]);
    expect(exit).toEqual({ kind: "threw", error });
  });

  test.each([...new Set([event, "uncaughtException"])])("goes to the process's %s listener", async (listened) => {
    const { exit, result } = await runProcess(async () => {
      const seen: unknown[] = [];
      process.on(listened, (thrown) => seen.push(thrown, os.hostname()));
      void [cause(), cause()];
      await sleep(10);
      return seen;
    });
    expect([exit, result]).toEqual([{ kind: "exited", code: 0 }, [error, "test-1", error, "test-1"]]);
  });
});

test("an error in an uncaughtException listener crashes the process", async () => {
  const { exit } = await runProcess(() => {
    process.on("uncaughtException", fail);
    throw new Error("first");
  });
  expect(exit).toEqual({ kind: "threw", error });
});
