import { expect, onTestFinished, test, vi } from "vitest";
import { ClientError } from "../client-error.ts";
import type { Cluster } from "../cluster.ts";
import { findQueues } from "./find-queues.ts";

/** Lists the queues of a cluster whose only listed node is down, and is fenced when the test says so. */
function listWithFailedNode(mayBeOutdated: boolean) {
  vi.useFakeTimers();
  onTestFinished(() => void vi.useRealTimers());
  const brokers = [1];
  const cluster = {
    describe: vi.fn(async () => ({ topics: [], mayBeOutdated })),
    brokers: async () => brokers,
    request: vi.fn(() => Promise.reject(new ClientError("UNREACHABLE", "cannot connect to node 1"))),
  };
  const onSettled = vi.fn();
  findQueues(cluster as unknown as Cluster).then(onSettled, (error) => onSettled(error.message));
  const callCount = () => cluster.describe.mock.calls.length + cluster.request.mock.calls.length;
  return { onSettled, callCount, fence: () => brokers.pop() };
}

test("fails after 5 s if there is no quorum to fence a failed node, and stops retrying", async () => {
  const { onSettled, callCount } = listWithFailedNode(true);
  await vi.advanceTimersByTimeAsync(5000);
  expect(onSettled).toHaveBeenCalledWith(expect.stringContaining("no reachable node knows a controller"));
  await vi.advanceTimersByTimeAsync(1000);
  // Not the number of timers, which includes those of clients that other test files have left in this process.
  const countAtEnd = callCount();
  await vi.advanceTimersByTimeAsync(60_000);
  expect(callCount()).toBe(countAtEnd);
});

test("waits longer for a quorum to fence a failed node", async () => {
  const { onSettled, fence } = listWithFailedNode(false);
  await vi.advanceTimersByTimeAsync(11_000);
  fence();
  await vi.advanceTimersByTimeAsync(1000);
  expect(onSettled).toHaveBeenCalledWith([]);
});
