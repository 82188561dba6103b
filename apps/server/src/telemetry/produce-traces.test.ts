import { afterEach, beforeEach, expect, it, vi } from "vitest";
import { ProduceTraces } from "./produce-traces.ts";

beforeEach(() => void vi.useFakeTimers());
afterEach(() => void vi.useRealTimers());

it("traces no requests before start, 100 per second while running, and none after stop", () => {
  const traces = new ProduceTraces();
  const wanted = () => Array.from({ length: 50 }, () => traces.wants()).filter(Boolean).length;
  expect(wanted()).toBe(0);
  traces.start(() => {});
  let inSecond = 0;
  for (let elapsedMs = 0; elapsedMs < 1000; elapsedMs += 50) {
    inSecond += wanted();
    vi.advanceTimersByTime(50);
  }
  expect(inSecond).toBe(100);
  traces.stop();
  vi.advanceTimersByTime(1000);
  wanted();
  expect(wanted()).toBe(0);
});
