import { expect, it, onTestFinished, vi } from "vitest";
import type { ApiRequest } from "./api-request.ts";
import { readQueueCounts } from "./queues.ts";

it("returns null counts with a warning if the node does not respond", async () => {
  vi.useFakeTimers();
  onTestFinished(() => void vi.useRealTimers());
  const cluster = { describe: () => new Promise(() => {}), request: () => new Promise(() => {}) };
  const counts = readQueueCounts({ cluster } as unknown as ApiRequest, ["jobs", "jobs"]);
  await vi.advanceTimersByTimeAsync(8000);
  const warnings = [expect.stringContaining("no response within 8 s")];
  expect(await counts).toEqual({ waiting: null, active: null, delayed: null, dead: null, warnings });
});
