import { describe, expect, test } from "vitest";
import { ModelLog } from "./testing/model-log.ts";
import { SinkBench } from "./testing/sink-bench.ts";
import { partitionKey } from "./testing/source-bench.ts";

describe("following", () => {
  test("starts with a subscription that carries the log end", () => {
    const bench = new SinkBench();
    bench.fill(3, 4);
    bench.follow();
    const ends = { logEndOffset: 3, lastEpoch: 4, durableEndOffset: 3 };
    expect(bench.network.takeOne("subscribe", 1)).toEqual({
      kind: "subscribe",
      ...partitionKey(),
      leaderEpoch: 5,
      session: 100,
      ...ends,
    });
  });

  test("with an emptied log reports no epoch, even if it remembers one", () => {
    const bench = new SinkBench();
    bench.fill(3, 4);
    bench.log.deleteBefore(3);
    expect(bench.log.lastEpoch).toBe(4);
    bench.follow();
    expect(bench.network.takeOne("subscribe", 1)).toMatchObject({ logEndOffset: 3, lastEpoch: -1 });
  });

  test("the same leader again changes nothing", () => {
    const bench = new SinkBench();
    bench.followed();
    bench.follow();
    expect(bench.network.take()).toEqual([]);
  });

  test("a new epoch starts a new session; a new leader also unsubscribes from the old one", () => {
    const bench = new SinkBench();
    const session = bench.followed();
    bench.follow({ leaderEpoch: 6 });
    const second = bench.network.takeOne("subscribe", 1);
    expect(second.leaderEpoch).toBe(6);
    expect(second.session).toBeGreaterThan(session);
    bench.follow({ leader: 3, leaderEpoch: 7 });
    expect(bench.network.takeOne("unsubscribe", 1).session).toBe(second.session);
    expect(bench.network.takeOne("subscribe", 3).session).toBeGreaterThan(second.session);
  });

  test("an older epoch is a caller error", () => {
    const bench = new SinkBench();
    bench.follow({ leaderEpoch: 5 });
    expect(() => bench.follow({ leaderEpoch: 4 })).toThrow(/epoch never goes back/);
  });

  test("unfollow sends one unsubscribe", () => {
    const bench = new SinkBench();
    const session = bench.followed();
    bench.unfollow();
    bench.unfollow();
    expect(bench.network.takeOne("unsubscribe", 1).session).toBe(session);
    bench.loop.runUntilIdle(10);
    expect(bench.network.take()).toEqual([]);
  });

  test("and unfollowing in the same turn sends nothing", () => {
    const bench = new SinkBench();
    bench.loop.turn(() => {
      bench.sink.follow(partitionKey(), { leader: 1, leaderEpoch: 5, log: bench.log });
      bench.sink.unfollow(partitionKey());
    });
    bench.loop.runUntilIdle(10);
    expect(bench.network.take()).toEqual([]);
  });
});

describe("batches", () => {
  test("are appended at the log end and acknowledged when durable, once per turn", () => {
    const bench = new SinkBench();
    const session = bench.followed();
    bench.batches(session, 0, 2);
    bench.batches(session, 2, 1);
    expect(bench.log.logEndOffset).toBe(3);
    expect(bench.network.take()).toEqual([]);
    bench.sync();
    expect(bench.network.takeOne("acknowledge", 1)).toEqual({
      kind: "acknowledge",
      ...partitionKey(),
      leaderEpoch: 5,
      session,
      durableEndOffset: 3,
      logStartOffset: 0,
    });
    bench.sync();
    expect(bench.network.take()).toEqual([]);
  });

  test("are acknowledged once, before they are durable, if the log allows it", () => {
    const bench = new SinkBench();
    const session = bench.followed();
    bench.log.acksEarly = true;
    bench.batches(session, 0, 2, { highWatermark: 2 });
    expect(bench.network.takeOne("acknowledge", 1)).toMatchObject({ durableEndOffset: 2 });
    expect(bench.progress.at(-1)).toMatchObject({ highWatermark: 2 });
    bench.sync();
    expect(bench.network.take()).toEqual([]);
  });

  test("that are deleted from the start are acknowledged too, and again in the next session", () => {
    const bench = new SinkBench();
    const session = bench.followed();
    bench.batches(session, 0, 3);
    bench.sync();
    bench.network.take();
    const deleted = () => bench.loop.turn(() => bench.sink.durableAdvanced(partitionKey()));
    bench.log.deleteBefore(2);
    deleted();
    expect(bench.network.takeOne("acknowledge", 1)).toMatchObject({ durableEndOffset: 3, logStartOffset: 2 });
    deleted();
    expect(bench.network.take()).toEqual([]);
    bench.refused(session, "sessionEnded");
    const next = bench.network.takeOne("subscribe", 1).session;
    bench.batches(next, 3, 0);
    expect(bench.network.takeOne("acknowledge", 1)).toMatchObject({ session: next, logStartOffset: 2 });
  });

  test.each([
    ["leave a gap", 3],
    ["are duplicates", 1],
  ])("that %s are not appended; a new session begins", (_name, baseOffset) => {
    const bench = new SinkBench();
    const session = bench.followed();
    bench.batches(session, 0, 2);
    bench.batches(session, baseOffset, 1);
    expect(bench.log.logEndOffset).toBe(2);
    bench.batches(session, 2, 1);
    expect(bench.log.logEndOffset).toBe(2);
    bench.loop.runUntil(bench.loop.nowMs + 50);
    const again = bench.network.takeOne("subscribe", 1);
    expect(again).toMatchObject({ logEndOffset: 2, durableEndOffset: 0 });
    expect(again.session).toBeGreaterThan(session);
  });

  test("of an earlier session, another epoch or another node are dropped", () => {
    const bench = new SinkBench();
    const first = bench.followed();
    bench.progress.length = 0;
    bench.follow({ leaderEpoch: 6 });
    const { session } = bench.network.takeOne("subscribe", 1);
    bench.batches(first, 0, 1);
    bench.batches(first, 0, 1, { leaderEpoch: 6 });
    bench.batches(session, 0, 1, { leaderEpoch: 5 });
    bench.batches(session + 1, 0, 1, { leaderEpoch: 6 });
    const payload = new Uint8Array(0);
    const stray = { kind: "batches", ...partitionKey(), leaderEpoch: 6, session, baseOffset: 0, payload } as const;
    bench.receive({ ...stray, highWatermark: 9, logStartOffset: 0 }, 2);
    expect(bench.log.logEndOffset).toBe(0);
    expect(bench.progress).toEqual([]);
  });

  test("without a session do not match a follower that has none", () => {
    const bench = new SinkBench();
    bench.followed();
    bench.loop.turn(() => bench.sink.nodeDown(1));
    bench.batches(-1, 0, 1);
    expect(bench.log.logEndOffset).toBe(0);
  });

  test("that are unsolicited are declined, so that they do not occupy the leader's window", () => {
    const bench = new SinkBench();
    const session = bench.followed();
    bench.unfollow();
    bench.network.take();
    bench.batches(session, 0, 1);
    expect(bench.log.logEndOffset).toBe(0);
    expect(bench.network.takeOne("unsubscribe", 1).session).toBe(session);
  });

  test("of the last session that become durable in this one are acknowledged in this one", () => {
    const bench = new SinkBench();
    const first = bench.followed();
    bench.batches(first, 0, 2);
    bench.loop.turn(() => bench.sink.nodeDown(1));
    bench.loop.turn(() => bench.sink.nodeUp(1));
    const { session, durableEndOffset } = bench.network.takeOne("subscribe", 1);
    expect(durableEndOffset).toBe(0);
    bench.sync();
    expect(bench.network.take()).toEqual([]);
    bench.batches(session, 2, 0);
    expect(bench.network.takeOne("acknowledge", 1)).toMatchObject({ session, durableEndOffset: 2 });
  });

  test("appended as leader are acknowledged when the owner reports them durable", () => {
    const bench = new SinkBench();
    const leaderTime = new SinkBench();
    leaderTime.fill(2, 4);
    bench.log.append(leaderTime.log.batches);
    const session = bench.followed(2);
    expect(bench.progress).toEqual([{ partition: 0, highWatermark: 0, logStartOffset: 0 }]);
    bench.loop.turn(() => {
      bench.log.sync();
      bench.sink.durableAdvanced(partitionKey());
      bench.sink.durableAdvanced(partitionKey(7));
    });
    expect(bench.network.takeOne("acknowledge", 1)).toMatchObject({ session, durableEndOffset: 2 });
    expect(bench.progress.at(-1)).toMatchObject({ highWatermark: 2 });
  });
});

describe("a full network", () => {
  test("delays the subscription", () => {
    const bench = new SinkBench();
    bench.network.closed.add(1);
    bench.follow();
    expect(bench.network.take()).toEqual([]);
    bench.network.closed.clear();
    bench.fill(1, 4);
    bench.loop.turn(() => bench.sink.writable(1));
    expect(bench.network.takeOne("subscribe", 1)).toMatchObject({ logEndOffset: 1 });
  });

  test("delays acknowledgements, which cover everything durable at send time", () => {
    const bench = new SinkBench();
    const session = bench.followed();
    bench.network.closed.add(1);
    bench.batches(session, 0, 1);
    bench.sync();
    bench.batches(session, 1, 1);
    bench.sync();
    expect(bench.network.rejections).toBe(1);
    bench.network.closed.clear();
    bench.loop.turn(() => bench.sink.writable(1));
    expect(bench.network.takeOne("acknowledge", 1).durableEndOffset).toBe(2);
  });

  test("delays a final acknowledgement without losing it", () => {
    const bench = new SinkBench();
    const session = bench.followed();
    bench.network.closed.add(1);
    bench.batches(session, 0, 1);
    bench.sync();
    bench.network.closed.clear();
    bench.loop.turn(() => bench.sink.writable(1));
    expect(bench.network.takeOne("acknowledge", 1).durableEndOffset).toBe(1);
  });

  test("delays an unsubscribe, which does not end a later session", () => {
    const bench = new SinkBench();
    const session = bench.followed();
    bench.network.closed.add(1);
    bench.unfollow();
    bench.follow();
    bench.network.closed.clear();
    bench.loop.turn(() => bench.sink.writable(1));
    const [unsubscribe, subscribe] = bench.network.take(1);
    expect(unsubscribe).toMatchObject({ kind: "unsubscribe", session });
    expect(subscribe?.kind).toBe("subscribe");
    expect(subscribe?.session).toBeGreaterThan(session);
  });
});

describe("the high watermark", () => {
  test("is reported only up to the local durable offset", () => {
    const bench = new SinkBench();
    const session = bench.followed();
    bench.progress.length = 0;
    bench.batches(session, 0, 3, { highWatermark: 2, logStartOffset: 1 });
    expect(bench.progress).toEqual([]);
    bench.loop.turn(() => bench.log.syncNext());
    expect(bench.progress).toEqual([{ partition: 0, highWatermark: 2, logStartOffset: 1 }]);
    bench.batches(session, 3, 0, { highWatermark: 50 });
    expect(bench.progress.at(-1)).toEqual({ partition: 0, highWatermark: 3, logStartOffset: 1 });
  });

  test("does not decrease within an epoch, and restarts with the next", () => {
    const bench = new SinkBench();
    bench.fill(4, 4);
    const session = bench.followed(3);
    bench.batches(session, 4, 0, { highWatermark: 2 });
    bench.batches(session, 4, 0, { highWatermark: 3 });
    expect(bench.progress.map(({ highWatermark }) => highWatermark)).toEqual([3]);
    bench.follow({ leaderEpoch: 6 });
    const second = bench.network.takeOne("subscribe", 1).session;
    bench.batches(second, 4, 0, { highWatermark: 1, leaderEpoch: 6 });
    expect(bench.progress.map(({ highWatermark }) => highWatermark)).toEqual([3, 1]);
  });

  test("does not decrease even if the leader lost data and forces a truncation", () => {
    const bench = new SinkBench();
    bench.fill(4, 4);
    bench.refused(bench.followed(3), "sessionEnded");
    bench.diverged(bench.network.takeOne("subscribe", 1).session, { epoch: 4, endOffset: 2 });
    bench.sync();
    bench.batches(bench.network.takeOne("subscribe", 1).session, 2, 0, { highWatermark: 2 });
    expect(bench.log.logEndOffset).toBe(2);
    expect(bench.progress.map(({ highWatermark }) => highWatermark)).toEqual([3]);
  });

  test("is ignored until the truncation is durable and the logs match (KAFKA-14704)", () => {
    const bench = new SinkBench();
    bench.fill(6, 4);
    bench.follow();
    const first = bench.network.takeOne("subscribe", 1).session;
    bench.diverged(first, { epoch: 4, endOffset: 2 });
    bench.batches(first, 2, 0, { highWatermark: 6 });
    bench.batches(first, 6, 0, { highWatermark: 6 });
    expect(bench.network.take()).toEqual([]);
    bench.sync();
    const { session, logEndOffset } = bench.network.takeOne("subscribe", 1);
    expect(logEndOffset).toBe(2);
    expect(bench.progress).toEqual([]);
    bench.batches(session, 2, 0, { highWatermark: 6 });
    expect(bench.progress).toEqual([{ partition: 0, highWatermark: 2, logStartOffset: 0 }]);
  });
});

describe("a diverging log", () => {
  test("is truncated by its own epochs, round by round (KIP-279)", () => {
    const bench = new SinkBench();
    bench.fill(3, 0);
    bench.fill(2, 1);
    bench.fill(2, 3);
    bench.follow();
    bench.diverged(bench.network.takeOne("subscribe", 1).session, { epoch: 2, endOffset: 6 });
    bench.sync();
    const second = bench.network.takeOne("subscribe", 1);
    expect(second).toMatchObject({ logEndOffset: 5, lastEpoch: 1, durableEndOffset: 5 });
    bench.diverged(second.session, { epoch: 0, endOffset: 3 });
    bench.sync();
    expect(bench.network.takeOne("subscribe", 1)).toMatchObject({ logEndOffset: 3, lastEpoch: 0 });
  });

  test("does not resubscribe before the truncation is durable, even in a new epoch", () => {
    const bench = new SinkBench();
    bench.fill(4, 4);
    bench.follow();
    bench.diverged(bench.network.takeOne("subscribe", 1).session, { epoch: 4, endOffset: 1 });
    bench.follow({ leaderEpoch: 6 });
    bench.loop.turn(() => bench.sink.nodeUp(1));
    bench.loop.runUntil(60_000);
    expect(bench.network.take()).toEqual([]);
    bench.sync();
    expect(bench.network.takeOne("subscribe", 1)).toMatchObject({ leaderEpoch: 6, logEndOffset: 1 });
  });

  test("does not resubscribe when only an earlier, abandoned truncation is durable", () => {
    const bench = new SinkBench();
    bench.fill(6, 4);
    bench.follow();
    bench.diverged(bench.network.takeOne("subscribe", 1).session, { epoch: 4, endOffset: 4 });
    bench.unfollow();
    bench.follow();
    bench.diverged(bench.network.takeOne("subscribe", 1).session, { epoch: 4, endOffset: 2 });
    bench.loop.turn(() => bench.log.syncNext());
    expect(bench.network.take()).toEqual([]);
    bench.sync();
    expect(bench.network.takeOne("subscribe", 1).logEndOffset).toBe(2);
  });

  test("that ends before the leader's log start is reset to it", () => {
    const bench = new SinkBench();
    bench.fill(4, 4);
    bench.follow();
    const { session } = bench.network.takeOne("subscribe", 1);
    bench.diverged(session, { epoch: 4, endOffset: 50, logStartOffset: 20 });
    bench.sync();
    const again = bench.network.takeOne("subscribe", 1);
    expect(again).toMatchObject({ logEndOffset: 20, lastEpoch: -1, durableEndOffset: 20 });
    expect(bench.log.logStartOffset).toBe(20);
  });

  test("reported by a late response is left unchanged", () => {
    const bench = new SinkBench();
    bench.fill(4, 4);
    const session = bench.followed();
    bench.diverged(session, { epoch: 4, endOffset: 1 });
    bench.diverged(session - 1, { epoch: 4, endOffset: 1 });
    expect(bench.log.logEndOffset).toBe(4);
  });

  test("with nothing to repair resubscribes after a delay", () => {
    const bench = new SinkBench();
    bench.fill(4, 4);
    bench.follow();
    bench.diverged(bench.network.takeOne("subscribe", 1).session, { epoch: 4, endOffset: 9 });
    expect(bench.network.take()).toEqual([]);
    expect(bench.log.pendingCount).toBe(0);
    bench.loop.runUntil(bench.loop.nowMs + 50);
    expect(bench.network.takeOne("subscribe", 1).logEndOffset).toBe(4);
  });
});

test("data that becomes durable after unfollowing is reported to the owner, which may now be the leader", () => {
  const bench = new SinkBench();
  bench.batches(bench.followed(), 0, 2);
  bench.unfollow();
  expect(bench.durable).toEqual([]);
  bench.sync();
  expect(bench.durable).toEqual([0]);
});

describe("two partitions of one leader", () => {
  test("share its connection and nothing else", () => {
    const bench = new SinkBench();
    const other = new ModelLog();
    bench.loop.turn(() => {
      bench.sink.follow(partitionKey(0), { leader: 1, leaderEpoch: 5, log: bench.log });
      bench.sink.follow(partitionKey(1), { leader: 1, leaderEpoch: 5, log: other });
    });
    const [first, second] = bench.network.take(1);
    bench.batches(first?.session ?? -1, 0, 1);
    bench.batches(second?.session ?? -1, 0, 2, partitionKey(1));
    bench.loop.turn(() => {
      bench.log.sync();
      other.sync();
    });
    expect(bench.network.take(1)).toMatchObject([
      { kind: "acknowledge", partition: 0, durableEndOffset: 1 },
      { kind: "acknowledge", partition: 1, durableEndOffset: 2 },
    ]);
  });
});
