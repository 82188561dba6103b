import { AsyncLocalStorage } from "node:async_hooks";
import { once } from "node:events";
import timers from "node:timers/promises";
import { promisify } from "node:util";
import { describe, expect, it } from "vitest";
import { runProcess } from "./testing/run-process.ts";
import { adoptImmediate, adoptTimeout } from "./timers.ts";
import type { VirtualProcess } from "./virtual-process.ts";

/** Runs a process, and returns what it logged as `name@milliseconds`. */
async function logOf(main: (log: (name: unknown) => void, process: VirtualProcess) => unknown): Promise<string> {
  const lines: string[] = [];
  const { exit } = await runProcess((process) => main((name) => lines.push(`${name}@${process.nowMs}`), process));
  expect(exit).toEqual({ kind: "exited", code: 0 });
  return lines.join(" ");
}

describe("timers in a simulated process", () => {
  it("fire by time, and simultaneous ones in the order of their creation", async () => {
    const log = await logOf((log) => {
      setTimeout(log, 60_000, "c");
      setTimeout(log, 5, "a");
      setTimeout(() => Promise.resolve("microtask").then(log), 5);
      setTimeout(log, 5.9, "b");
      setTimeout(log, 0, "zero");
      setImmediate(log, "immediate");
    });
    expect(log).toBe("immediate@0.05 zero@1 a@5 microtask@5 b@5 c@60000");
  });

  it("can be cleared by a callback of the same millisecond", async () => {
    const log = await logOf((log) => {
      setTimeout(() => clearTimeout(timeout), 5);
      const timeout = setTimeout(log, 5, "timeout");
      setImmediate(() => clearImmediate(immediate));
      const immediate = setImmediate(log, "immediate");
    });
    expect(log).toBe("");
  });

  it("can clear an immediate after the real one has run", async () => {
    const log = await logOf((log) => {
      for (let count = 0; count < 300; count++) setImmediate(() => {});
      setImmediate(() => clearImmediate(immediate));
      const immediate = setImmediate(log, "cleared");
      setImmediate(log, "kept");
    });
    expect(log).toBe("kept@0.05");
  });

  it("support close, numeric ids, unref and ref", async () => {
    const log = await logOf((log) => {
      setTimeout(log, 1, "closed").close();
      clearTimeout(+setTimeout(log, 1, "cleared"));
      const id = +setInterval(() => log("interval"), 10);
      setTimeout(() => clearInterval(id), 25);
      setTimeout(log, 30, "early").unref();
      setTimeout(log, 40, "ref").unref().ref();
      setTimeout(log, 50, "late").unref();
    });
    expect(log).toBe("interval@10 interval@20 early@30 ref@40");
  });

  it("support refresh before and after they fire, but not after they are cleared", async () => {
    const log = await logOf(async (log) => {
      const timer = setTimeout(log, 10, "fired");
      for (const delayMs of [5, 20, 20]) {
        await timers.setTimeout(delayMs);
        timer.refresh();
      }
      clearTimeout(timer);
      timer.refresh();
    });
    expect(log).toBe("fired@15 fired@35");
  });

  it("keep their id if they refresh themselves", async () => {
    const log = await logOf((log) => {
      const timer = setTimeout(() => {
        log("fired");
        timer.refresh();
      }, 10);
      setTimeout(clearTimeout, 25, +timer);
    });
    expect(log).toBe("fired@10 fired@20");
  });

  it("include the promise-based timers and AbortSignal.timeout", async () => {
    const log = await logOf(async (log) => {
      log(await timers.setTimeout(1000, "timeout"));
      log(await promisify(setTimeout)(1000, "promisified"));
      await timers.scheduler.wait(1000);
      for await (const value of timers.setInterval(1000, "interval")) {
        log(value);
        break;
      }
      const signal = AbortSignal.timeout(1000);
      await once(signal, "abort");
      log(signal.reason.name);
      log(await timers.setImmediate("immediate"));
    });
    expect(log).toBe("timeout@1000 promisified@2000 interval@4000 TimeoutError@5000 immediate@5000.05");
  });

  it("can be aborted", async () => {
    const { result, endMs } = await runProcess(async () => {
      const controller = new AbortController();
      const options = { signal: controller.signal };
      const pending = Promise.allSettled([
        timers.setTimeout(1000, 0, options),
        timers.setImmediate(0, options),
        timers.setInterval(1000, 0, options)[Symbol.asyncIterator]().next(),
        timers.scheduler.wait(1000, options),
      ]);
      controller.abort();
      return pending;
    });
    expect(result).toMatchObject(Array(4).fill({ reason: { name: "AbortError" } }));
    expect(endMs).toBe(0);
  });

  it("preserve the caller's AsyncLocalStorage", async () => {
    const storage = new AsyncLocalStorage<string>();
    const log = await logOf((log) => {
      const logStore = () => log(storage.getStore());
      storage.run("a", () => setImmediate(logStore));
      storage.run("b", () => setTimeout(logStore, 1));
      storage.run("c", () => timers.setTimeout(2).then(logStore));
      setTimeout(logStore, 3);
    });
    expect(log).toBe("a@0.05 b@1 c@2 undefined@3");
  });

  it("wait for the end of a pause, after which an interval fires once", async () => {
    const log = await logOf((log, process) => {
      const interval = setInterval(log, 10, "interval");
      setTimeout(() => clearTimeout(cleared), 20);
      const cleared = setTimeout(log, 30, "cleared");
      setTimeout(log, 40, "timeout");
      setTimeout(clearInterval, 115, interval);
      process.pause();
      process.environment.loop.queue.after(100, () => process.resume());
    });
    expect(log).toBe("interval@100 timeout@100 interval@110");
  });

  it("leave no handle or event behind when they are cleared or have fired", async () => {
    const { result } = await runProcess(async ({ handles, environment: { loop } }) => {
      const eventCount = loop.queue.size;
      for (let count = 0; count < 100; count++) clearTimeout(setTimeout(() => {}, 60_000));
      for (let count = 0; count < 100; count++) await timers.setTimeout(1);
      return [handles.size, loop.queue.size - eventCount];
    });
    expect(result).toEqual([0, 0]);
  });

  it("leave no real timer behind when the process dies", async () => {
    const created: object[] = [];
    await runProcess((process) => {
      created.push(setInterval(() => {}, 10));
      created.push(setTimeout(() => {}, 1));
      created.push(setTimeout(() => {}, 1000).unref());
      created.push(setTimeout(() => process.exit({ kind: "killed" }), 50));
    });
    expect(created.map((timer) => Reflect.get(timer, "_destroyed"))).toEqual([true, true, true, true]);
  });

  it("never fire if a dead process creates them", async () => {
    let count = 0;
    await runProcess((process) => {
      process.exit({ kind: "killed" });
      setInterval(() => count++, 1);
      setImmediate(() => count++);
    });
    await timers.setTimeout(5);
    expect(count).toBe(0);
  });

  it("include a timer from outside that the process refreshes", async () => {
    let onTimeout = () => {};
    const timer = setTimeout(() => onTimeout(), 1);
    await timers.setTimeout(5);
    const log = await logOf((log) => {
      onTimeout = () => log("fired");
      timer.refresh();
    });
    expect(log).toBe("fired@1");
  });

  it.each([adoptTimeout, adoptImmediate])("fail the run if Node.js lacks a private field (%#)", async (adopt) => {
    await expect(runProcess((process) => adopt(process, {}))).rejects.toThrow(/timers have no _on\w+ in Node.js v/);
  });
});
