import { expect, test } from "vitest";
import type { Batches } from "./message.ts";
import { partitionKey, SourceBench } from "./testing/source-bench.ts";

const BATCH_BYTES = 100;
const LIMITS = {
  catchUpTurnBytes: 300,
  catchUpWindowBytesMax: 1000,
  catchUpIntervalBytesMin: 1000,
  windowBytesMax: 2000,
};

/** Node 2 is out of sync and 50 batches behind on partition 0. */
function benchWithFollowerBehind(): SourceBench {
  const bench = new SourceBench(LIMITS);
  bench.lead({ inSync: [3] });
  bench.fill({ count: 50, sizeBytes: BATCH_BYTES });
  bench.subscribe();
  return bench;
}

function bytesSent(bench: SourceBench, node = 2, partition = 0): number {
  const batches = bench.network.take(node).filter((message): message is Batches => message.kind === "batches");
  return batches.reduce((sum, batch) => sum + (batch.partition === partition ? batch.payload.byteLength : 0), 0);
}

test("an out-of-sync follower is sent a limited amount per turn, in a separate window", () => {
  const bench = benchWithFollowerBehind();
  expect(bytesSent(bench)).toBe(300);
  bench.loop.step();
  expect(bytesSent(bench)).toBe(300);
  bench.loop.runUntilIdle(10);
  expect(bytesSent(bench)).toBe(400);
  bench.acknowledge(6);
  bench.loop.runUntilIdle(10);
  expect(bytesSent(bench)).toBe(600);
});

test("in-sync partitions never wait for out-of-sync ones, even on the same node", () => {
  const bench = benchWithFollowerBehind();
  bench.loop.runUntilIdle(10);
  bench.lead({ partition: 1 });
  bench.subscribe({ partition: 1 });
  bytesSent(bench);
  bench.fill({ partition: 1, count: 30, sizeBytes: BATCH_BYTES });
  bench.loop.turn(() => bench.source.appended(partitionKey(1)));
  expect(bytesSent(bench, 2, 1)).toBe(LIMITS.windowBytesMax);
});

test("once in sync, a follower and its in-flight bytes move to the regular window", () => {
  const bench = benchWithFollowerBehind();
  bench.loop.runUntilIdle(10);
  bench.lead({ log: bench.log(), inSync: [2, 3] });
  bytesSent(bench);
  bench.loop.turn(() => bench.source.appended(partitionKey()));
  expect(bytesSent(bench)).toBe(LIMITS.windowBytesMax - LIMITS.catchUpWindowBytesMax);
  bench.acknowledge(20);
  expect(bytesSent(bench)).toBe(2000);
});

test("uncached data is prefetched one part at a time, without delaying in-sync partitions", () => {
  const bench = new SourceBench(LIMITS);
  const reads: (() => void)[] = [];
  for (const partition of [0, 1]) {
    bench.lead({ partition, inSync: [3] });
    bench.fill({ partition, count: 5, sizeBytes: BATCH_BYTES });
    Object.assign(bench.log(partition), {
      isRecent: () => false,
      readAhead: (_range: unknown, done: (part: null) => void) => reads.push(() => done(null)),
    });
    bench.subscribe({ partition });
  }
  bench.loop.runUntilIdle(10);
  expect([reads.length, bytesSent(bench)]).toEqual([1, 0]);
  bench.lead({ partition: 2 });
  bench.subscribe({ partition: 2 });
  bench.fill({ partition: 2, count: 5, sizeBytes: BATCH_BYTES });
  bench.loop.turn(() => bench.source.appended(partitionKey(2)));
  expect(bytesSent(bench, 2, 2)).toBe(500);
  bench.loop.turn(reads.shift()!);
  expect(bytesSent(bench)).toBe(300);
  bench.loop.runUntilIdle(10);
  expect(reads).toHaveLength(1);
});
