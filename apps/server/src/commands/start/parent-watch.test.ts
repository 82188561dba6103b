import { afterEach, beforeEach, expect, it, vi } from "vitest";
import { watchParent } from "./parent-watch.ts";

beforeEach(() => void vi.useFakeTimers());
afterEach(() => void vi.useRealTimers());

it("reports a change of parent process once", () => {
  let parent = 17;
  const onExit = vi.fn();
  watchParent(onExit, () => parent);
  vi.advanceTimersByTime(5000);
  expect(onExit).not.toHaveBeenCalled();
  parent = 1;
  vi.advanceTimersByTime(5000);
  expect(onExit).toHaveBeenCalledTimes(1);
});
