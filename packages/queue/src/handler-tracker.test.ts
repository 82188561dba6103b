import { expect, it, onTestFinished, vi } from "vitest";
import { HandlerTracker } from "./handler-tracker.ts";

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
