import { expect, it, vi } from "vitest";
import { DownloadQueue } from "./download-queue.ts";

const STEP_MS = 10;
const SIZE_BYTES = 4_000_000;

interface Link {
  readonly bytesPerS: number;
  readonly connectionBytesPerS: number;
  readonly latencyMs: number;
}

/** Downloads objects over a link that its connections share equally. */
function download({ bytesPerS, connectionBytesPerS, latencyMs }: Link, count: number) {
  let nowMs = 0;
  const queue = new DownloadQueue(() => nowMs);
  const running = new Set<{ readonly fromMs: number; receive(bytes: number): void }>();
  const result = { concurrencyMax: 0, silenceMsMax: 0, utilization: 0 };
  for (let at = 0; at < count; at++) {
    let [leftBytes, heardMs] = [SIZE_BYTES, 0];
    const start = (done: (result: null) => void, onProgress: (bytes: number) => void) => {
      const receive = (bytes: number) => {
        onProgress(Math.min(bytes, leftBytes));
        leftBytes -= bytes;
        if (leftBytes <= 0 && running.delete(connection)) done(null);
      };
      const connection = { fromMs: nowMs + latencyMs, receive };
      running.add(connection);
      return () => {};
    };
    const onProgress = () => {
      result.silenceMsMax = Math.max(result.silenceMsMax, nowMs - heardMs);
      heardMs = nowMs;
    };
    queue.add(SIZE_BYTES, start, () => {}, onProgress);
  }
  for (; running.size > 0; nowMs += STEP_MS) {
    result.concurrencyMax = Math.max(result.concurrencyMax, running.size);
    const receiving = [...running].filter(({ fromMs }) => fromMs <= nowMs);
    const bytes = (Math.min(connectionBytesPerS, bytesPerS / receiving.length) * STEP_MS) / 1000;
    for (const connection of receiving) connection.receive(bytes);
  }
  return { ...result, utilization: (count * SIZE_BYTES) / ((bytesPerS * nowMs) / 1000) };
}

it.each([
  [250_000, 4],
  [2_500_000, 15],
])("fills a link of %i bytes per second with %i downloads, and keeps the others from timing out", (bytesPerS, most) => {
  const result = download({ bytesPerS, connectionBytesPerS: bytesPerS, latencyMs: 50 }, 20);
  expect(result.concurrencyMax).toBe(most);
  expect(result.utilization).toBeGreaterThan(0.95);
  expect(result.silenceMsMax).toBeLessThan(1000);
});

it("fills a fast link to a distant store, whose connections are slow", () => {
  const link = { bytesPerS: 50_000_000, connectionBytesPerS: 1_000_000, latencyMs: 300 };
  expect(download(link, 200).utilization).toBeGreaterThan(0.8);
});

it("starts small downloads while large ones wait, and passes on the slot of one that is aborted", () => {
  const queue = new DownloadQueue(() => 0);
  const started: string[] = [];
  const abortRequest = vi.fn();
  const add = (name: string, sizeBytes: number) => {
    const start = () => {
      started.push(name);
      return abortRequest;
    };
    return queue.add(sizeBytes, start, vi.fn(), vi.fn());
  };
  const aborts = [..."abcdefg"].map((name) => add(name, SIZE_BYTES));
  add("page", 10_000);
  for (const at of [4, 0, 0]) aborts[at]!();
  expect(started).toEqual(["a", "b", "c", "d", "page", "f"]);
  expect(abortRequest).toHaveBeenCalledOnce();
});
