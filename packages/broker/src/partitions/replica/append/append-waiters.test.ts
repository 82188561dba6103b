import { describe, expect, it } from "vitest";
import { AppendWaiters } from "./append-waiters.ts";

function waiting(...offsets: [offset: number, deadlineMs: number][]) {
  const waiters = new AppendWaiters();
  const results: [offset: number, error: number][] = [];
  for (const [requiredOffset, deadlineMs] of offsets) {
    waiters.add({ requiredOffset, deadlineMs, done: (error) => results.push([requiredOffset, error]) });
  }
  return { waiters, results };
}

describe("AppendWaiters", () => {
  it("completes the waiters below the high watermark once, in order", () => {
    const { waiters, results } = waiting([3, 10], [5, 10], [9, 10]);
    waiters.committed(5);
    waiters.committed(5);
    expect(results).toEqual([
      [3, 0],
      [5, 0],
    ]);
    expect(waiters.count).toBe(1);
  });

  it("fails only the expired waiters", () => {
    const { waiters, results } = waiting([3, 20], [5, 10], [9, Number.POSITIVE_INFINITY]);
    waiters.expire(10, 7);
    expect(results).toEqual([[5, 7]]);
    waiters.failBounded(20);
    expect(results.slice(1)).toEqual([[3, 20]]);
    waiters.committed(9);
    expect(results.slice(2)).toEqual([[9, 0]]);
  });

  it("lets a callback add waiters", () => {
    const { waiters, results } = waiting([3, 10]);
    waiters.add({
      requiredOffset: 4,
      deadlineMs: 10,
      done: () => waiters.add({ requiredOffset: 4, deadlineMs: 10, done: () => {} }),
    });
    waiters.failAll(6);
    expect(results).toEqual([[3, 6]]);
    expect(waiters.count).toBe(1);
  });
});
