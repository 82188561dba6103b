import { expect, it, onTestFinished, vi } from "vitest";
import { ClientError } from "../client-error.ts";
import type { Cluster, Destination } from "../cluster.ts";
import { LeaderTracker } from "./leader-tracker.ts";

it("tries each broker in turn, however often sessions request a refresh while one is down", async () => {
  vi.useFakeTimers();
  onTestFinished(() => void vi.useRealTimers());
  const asked: Destination[] = [];
  const describe = async (_topics: unknown, _creating: unknown, from: Destination) => {
    asked.push(from);
    if (from === 1) throw new ClientError("UNREACHABLE", "node 1 is down");
    return { brokers: [1, 2, 3].map((nodeId) => ({ nodeId })), topics: [] };
  };
  const stop = new AbortController();
  const options = { topics: [], signal: stop.signal, onUpdate: () => {}, onError: () => {} };
  const tracker = new LeaderTracker({ describe } as unknown as Cluster, options);
  const running = tracker.run();
  while (asked.length < 5) {
    tracker.refresh();
    await vi.advanceTimersByTimeAsync(10);
  }
  stop.abort();
  await running;
  expect(asked).toEqual(["any", 1, 2, 3, "any"]);
});
