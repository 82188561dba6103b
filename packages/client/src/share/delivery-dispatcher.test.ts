import { nodeClock } from "@chronik/common";
import { expect, it, onTestFinished, vi } from "vitest";
import { DeliveryDispatcher } from "./delivery-dispatcher.ts";
import type { RecordLock } from "./record-lock.ts";

it.each([
  [2000, 100],
  [20_000, 250],
])("leaves time for I/O after a handler that blocks for %i ms", async (blockMs, restMs) => {
  let blockedMs = 0;
  const clock = vi.spyOn(nodeClock, "monotonicMs").mockImplementation(() => blockedMs);
  vi.useFakeTimers();
  onTestFinished(() => {
    vi.useRealTimers();
    clock.mockRestore();
  });
  const start = vi.fn(() => {
    blockedMs += blockMs;
  });
  const dispatcher = new DeliveryDispatcher(start);
  for (let count = 0; count < 2; count++) dispatcher.add({} as RecordLock, false);
  await vi.advanceTimersByTimeAsync(restMs - 1);
  dispatcher.add({} as RecordLock, false);
  await vi.advanceTimersByTimeAsync(0);
  expect(start).toHaveBeenCalledTimes(1);
  await vi.advanceTimersByTimeAsync(2 * restMs);
  expect(start).toHaveBeenCalledTimes(3);
});
