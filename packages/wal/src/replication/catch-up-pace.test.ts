import { expect, test } from "vitest";
import { CatchUpPace } from "./catch-up-pace.ts";
import { FollowerStream } from "./follower-stream.ts";
import { defaultSourceLimits } from "./limits.ts";
import type { Batches } from "./message.ts";
import { EventLoop } from "./testing/event-loop.ts";
import { modelBatch } from "./testing/model-batch.ts";
import { partitionKey, SourceBench } from "./testing/source-bench.ts";

const LIMITS = {
  ...defaultSourceLimits,
  catchUpGain: 1.5,
  catchUpIntervalMs: 5,
  catchUpIntervalBytesMin: 100,
  catchUpWindowBytesMax: 10_000,
};

function setUp() {
  const loop = new EventLoop();
  const resumed: FollowerStream[] = [];
  const pace = new CatchUpPace({ timers: loop, limits: LIMITS, resume: (stream) => resumed.push(stream) });
  const follower = (node: number) => new FollowerStream(node, { repliesMax: 1, allowance: pace.begin() });
  /** Exhausts the allowance and returns the next interval's. */
  const next = (stream: FollowerStream) => {
    stream.allowance.leftBytes = 0;
    pace.exhausted(stream);
    loop.step();
    return stream.allowance.leftBytes;
  };
  return { loop, pace, follower, next, wentOn: resumed };
}

test("a follower is sent more than the produce rate, and never less than the minimum", () => {
  const { pace, follower, next, wentOn: resumed } = setUp();
  const stream = follower(2);
  expect(stream.allowance.leftBytes).toBe(100);
  pace.appended(1000);
  expect(next(stream)).toBe(1500);
  pace.appended(10);
  expect(next(stream)).toBe(100);
  expect(resumed).toEqual([stream, stream]);
});

test("an overdraft is deducted, and unused allowance accumulates up to the window", () => {
  const { loop, pace, follower } = setUp();
  const stream = follower(2);
  stream.allowance.leftBytes = -700;
  pace.appended(1000);
  pace.exhausted(stream);
  loop.step();
  expect(stream.allowance.leftBytes).toBe(800);
  pace.appended(1_000_000);
  pace.exhausted(stream);
  loop.step();
  expect(stream.allowance.leftBytes).toBe(10_000);
});

test("each follower is credited for everything produced since its last refill", () => {
  const { pace, follower, next } = setUp();
  const [one, other] = [follower(2), follower(3)];
  pace.appended(1000);
  expect(next(one)).toBe(1500);
  pace.appended(1000);
  expect(next(one)).toBe(1500);
  expect(next(other)).toBe(3000);
});

test("a follower is not throttled while there are no producers", () => {
  const { loop, pace, follower, next } = setUp();
  const stream = follower(2);
  while (loop.nowMs < 95) expect(next(stream)).toBe(100);
  expect(next(stream)).toBe(10_000);
  pace.appended(200);
  expect(next(stream)).toBe(300);
});

test("no timer runs unless an allowance is exhausted", () => {
  const { loop, pace, follower, next } = setUp();
  next(follower(2));
  pace.appended(1000);
  expect(loop.step()).toBe(false);
});

test("a follower catches up with a leader that is being written to", () => {
  const bench = new SourceBench({ ...LIMITS, catchUpTurnBytes: 1000 });
  bench.lead({ inSync: [3] });
  bench.fill({ count: 50, sizeBytes: 100 });
  bench.subscribe();
  let sentOffset = 0;
  let appended = 0;
  const lag = () => bench.log().logEndOffset - sentOffset;
  for (const before = lag(); lag() > 0; appended++) {
    expect(appended).toBeLessThan(4 * before);
    const baseOffset = bench.log().logEndOffset;
    const batch = modelBatch({ baseOffset, leaderEpoch: 5, value: appended, sizeBytes: 100 });
    bench.loop.turn(() => {
      bench.log().append([batch]);
      bench.source.appended(partitionKey(), { baseOffset, endOffset: baseOffset + 1, payload: batch.bytes });
    });
    bench.loop.runUntil(bench.loop.nowMs + LIMITS.catchUpIntervalMs);
    const batches = bench.network.take(2).filter((message): message is Batches => message.kind === "batches");
    const last = batches.at(-1);
    if (last !== undefined) sentOffset = last.baseOffset + last.payload.byteLength / 100;
    bench.acknowledge(sentOffset);
  }
});
