import v8 from "node:v8";
import { describe, expect, it, onTestFinished, vi } from "vitest";
import type * as Module from "./handler-tracker.ts";

// A copy of the module, because only the first open tracker installs hooks, and an earlier file may have left one open.
const copy = "./handler-tracker.ts?copy";
const { HandlerTracker }: typeof Module = await import(copy);

const never = () => new Promise<void>(() => {});

it.each([
  ["a job is in progress", never, 1],
  ["only the broker is slow", () => Promise.resolve(), 0],
])("warns of a long wait outside a handler once or not at all if %s", async (_, drained, count) => {
  vi.useFakeTimers();
  const warn = vi.spyOn(process, "emitWarning").mockImplementation(() => {});
  onTestFinished(() => {
    vi.useRealTimers();
    warn.mockRestore();
  });
  const closing = new HandlerTracker(() => {}).exceptWaiting(never(), drained);
  void closing.then();
  void closing.then();
  await vi.advanceTimersByTimeAsync(29_000);
  expect(warn).not.toHaveBeenCalled();
  await vi.advanceTimersByTimeAsync(60_000);
  expect(warn).toHaveBeenCalledTimes(count);
});

describe("if promise hooks are not implemented", () => {
  it.each(["run", "track"] as const)("a function started by %s does not wait for its own job", async (method) => {
    const tracker = trackerWith(failingHooks("ERR_NOT_IMPLEMENTED"));
    tracker.open();
    const warn = vi.spyOn(process, "emitWarning");
    const status = { isRunning: true };
    const handler = async () => {
      await new Promise(setImmediate);
      await tracker.exceptWaiting(never(), (exemptCount) => (exemptCount() === 1 ? Promise.resolve() : never()));
    };
    await (method === "run" ? tracker.run(status, handler, null) : tracker.track(status, handler));
    expect(warn).not.toHaveBeenCalled();
  });

  it("another caller waits for all jobs", async () => {
    const tracker = trackerWith(failingHooks("ERR_NOT_IMPLEMENTED"));
    tracker.open();
    void tracker.run({ isRunning: true }, never, null);
    const closing = tracker.exceptWaiting(never(), () => Promise.resolve());
    expect(await Promise.race([closing, new Promise((resolve) => setImmediate(resolve, "waiting"))])).toBe("waiting");
  });
});

it("does not hide another failure of the promise hooks", () => {
  expect(() => trackerWith(failingHooks("ERR_OTHER")).open()).toThrow("ERR_OTHER");
});

function failingHooks(code: string): object {
  return {
    createHook() {
      throw Object.assign(new Error(code), { code });
    },
  };
}

function trackerWith(promiseHooks: object | undefined): Module.HandlerTracker {
  vi.spyOn(v8, "promiseHooks", "get").mockReturnValue(promiseHooks as v8.PromiseHooks);
  const tracker = new HandlerTracker(() => {});
  onTestFinished(() => tracker.close());
  return tracker;
}
