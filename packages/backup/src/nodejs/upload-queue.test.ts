import { ManualTime } from "@chronik/testkit";
import { mapTasks } from "@chronik/wal/internal";
import { expect, it, vi } from "vitest";
import { Bucket } from "../bucket/bucket.ts";
import type { ObjectStore } from "../ports.ts";
import { attempt } from "../task-errors.ts";
import { MemoryStore } from "../testing/memory-store.ts";
import { SLOT_BYTES, type Start } from "./transfer-queue.ts";
import { UploadQueue } from "./upload-queue.ts";

const STEP_MS = 250;
const NODES = 3;
/** Those of a round's packs and segments, and of the background work, with some that have many small partitions. */
const SIZES_MB = [32, 16, 32, 1, 32, 0.3, 32, 0.1, 16];

interface Link {
  readonly mbitPerS: number;
  /** What a socket or a proxy accepts before the bytes have crossed the link. */
  readonly bufferBytes: number;
}

/** Lets each node upload as much at once as it can, over a link that the connections share equally. */
function upload({ mbitPerS, bufferBytes }: Link, isQueued = true) {
  const time = new ManualTime();
  const running = new Set<(bytes: number) => void>();
  let [nowMs, concurrencyMax] = [0, 0];
  const step = () => {
    nowMs += STEP_MS;
    concurrencyMax = Math.max(concurrencyMax, running.size);
    const bytes = (mbitPerS * 125 * STEP_MS) / running.size;
    for (const carry of [...running]) carry(bytes);
    time.set(STEP_MS, step);
  };
  time.set(STEP_MS, step);
  const connect =
    (sizeBytes: number): Start<Error | null> =>
    (done, onProgress) => {
      let [carriedBytes, acceptedBytes] = [0, 0];
      const carry = (bytes: number) => {
        carriedBytes += bytes;
        for (; acceptedBytes < Math.min(sizeBytes, carriedBytes + bufferBytes); acceptedBytes += SLOT_BYTES) {
          onProgress(SLOT_BYTES);
        }
        if (carriedBytes >= sizeBytes && running.delete(carry)) done(null);
      };
      running.add(carry);
      return () => void running.delete(carry);
    };
  const puts = Array.from({ length: NODES }).flatMap(() => {
    const queue = new UploadQueue(time, () => nowMs);
    const put: ObjectStore["put"] = (_key, { chunks: [chunk] }, done, onProgress) =>
      isQueued
        ? queue.add(chunk!.length, connect(chunk!.length), done, onProgress!)
        : connect(chunk!.length)(done, onProgress!);
    const bucket = new Bucket({ url: "link:", put } as ObjectStore, "");
    return SIZES_MB.map((size) => attempt(bucket.put("key", [{ length: size * 1e6 } as Uint8Array])));
  });
  const results = new MemoryStore(time).run(mapTasks(puts, puts.length, (put) => put));
  const utilization = (NODES * SIZES_MB.reduce((sum, size) => sum + size) * 8000) / (mbitPerS * nowMs);
  return { failures: results.filter((result) => result instanceof Error).length, concurrencyMax, utilization };
}

it.each([2, 5, 20].flatMap((mbitPerS) => [500_000, 6_000_000].map((bufferBytes) => ({ mbitPerS, bufferBytes }))))(
  "fills the link %j without a timeout",
  (link) => {
    const { failures, utilization } = upload(link);
    expect(failures).toBe(0);
    expect(utilization).toBeGreaterThan(0.95);
  },
);

it("prevents the timeouts that the same uploads have if they all start at once", () => {
  expect(upload({ mbitPerS: 5, bufferBytes: 6_000_000 }, false).failures).toBeGreaterThan(0);
});

it("runs all large uploads at once on a fast link, after the first of each node", () => {
  const { concurrencyMax } = upload({ mbitPerS: 200, bufferBytes: 500_000 });
  expect(concurrencyMax).toBe(NODES * (SIZES_MB.filter((size) => size * 1e6 >= SLOT_BYTES).length - 1));
});

it("returns to one large upload at a time after one has timed out", () => {
  const queue = new UploadQueue(new ManualTime(), () => 0);
  const started: ((error: Error | null) => void)[] = [];
  const start: Start<Error | null> = (done) => {
    started.push(done);
    return vi.fn();
  };
  const add = () => queue.add(SLOT_BYTES, start, vi.fn(), vi.fn());
  add();
  started[0]!(null);
  for (const abort of [add(), add()]) abort();
  for (const _ of [1, 2]) add();
  expect(started).toHaveLength(4);
});
