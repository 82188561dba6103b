import { describe, expect, it } from "vitest";
import { InSyncReplicas } from "./in-sync-replicas.ts";

const lives = new Map([
  [2, 22],
  [3, 33],
]);
const incarnationOf = (node: number) => lives.get(node);

function leader(isr: number[]): InSyncReplicas {
  return new InSyncReplicas({ self: 1, isr, nowMs: 0 });
}

function durable(
  replicas: InSyncReplicas,
  node: number,
  durableEndOffset: number,
  at: { end?: number; nowMs?: number; life?: number } = {},
) {
  const { end = durableEndOffset, nowMs = 0, life = lives.get(node)! } = at;
  replicas.followerDurable({ node, incarnation: life, durableEndOffset, logEndOffset: end, nowMs });
}

describe("InSyncReplicas", () => {
  it("uses the lowest durable end offset, including the leader's", () => {
    const replicas = leader([1, 2, 3]);
    durable(replicas, 2, 8);
    durable(replicas, 3, 6);
    expect(replicas.leastDurable(10, incarnationOf)).toBe(6);
    expect(replicas.leastDurable(5, incarnationOf)).toBe(5);
  });

  it("has no result while a member has not reported or was forgotten", () => {
    const replicas = leader([1, 2, 3]);
    durable(replicas, 2, 8);
    expect(replicas.leastDurable(10, incarnationOf)).toBe(-1);
    durable(replicas, 3, 8);
    expect(replicas.leastDurable(10, incarnationOf)).toBe(8);
    replicas.forget(3);
    expect(replicas.leastDurable(10, incarnationOf)).toBe(-1);
  });

  it("ignores reports of an earlier incarnation (KIP-903)", () => {
    const replicas = leader([1, 2]);
    durable(replicas, 2, 8, { life: 11 });
    expect(replicas.leastDurable(10, incarnationOf)).toBe(-1);
    durable(replicas, 3, 10, { life: 11 });
    expect(replicas.readyToJoin(0, incarnationOf)).toEqual([]);
  });

  it("uses the maximal ISR: a joining member counts before the change commits, a leaving one until it does", () => {
    const replicas = leader([1, 2]);
    durable(replicas, 2, 10);
    durable(replicas, 3, 7);
    replicas.propose([1, 2, 3]);
    expect(replicas.leastDurable(10, incarnationOf)).toBe(7);
    replicas.rejectPending();
    expect(replicas.leastDurable(10, incarnationOf)).toBe(10);

    durable(replicas, 2, 4);
    replicas.propose([1]);
    expect(replicas.leastDurable(10, incarnationOf)).toBe(4);
    replicas.commit([1]);
    expect(replicas.leastDurable(10, incarnationOf)).toBe(10);
  });

  it("lets a follower join only when it reaches the floor", () => {
    const replicas = leader([1]);
    durable(replicas, 2, 9);
    expect(replicas.readyToJoin(10, incarnationOf)).toEqual([]);
    durable(replicas, 2, 10);
    expect(replicas.readyToJoin(10, incarnationOf)).toEqual([2]);
  });

  it("marks a follower as lagging if it has not been caught up within the limit", () => {
    const replicas = leader([1, 2]);
    durable(replicas, 2, 10, { end: 10, nowMs: 100 });
    const at = (nowMs: number, logEndOffset: number) => replicas.lagging({ nowMs, lagMaxMs: 1000, logEndOffset });
    expect(at(5000, 10)).toEqual([]);
    expect(at(5900, 20)).toEqual([]);
    expect(at(6001, 20)).toEqual([2]);
  });

  it("counts a follower as caught up if it reaches the log end as of its previous report", () => {
    const replicas = leader([1, 2]);
    durable(replicas, 2, 10, { end: 10, nowMs: 0 });
    durable(replicas, 2, 50, { end: 100, nowMs: 900 });
    durable(replicas, 2, 100, { end: 200, nowMs: 1800 });
    expect(replicas.lagging({ nowMs: 1850, lagMaxMs: 1000, logEndOffset: 200 })).toEqual([]);
    expect(replicas.lagging({ nowMs: 1901, lagMaxMs: 1000, logEndOffset: 200 })).toEqual([2]);
  });

  it("measures a follower that never reports from the start of the epoch", () => {
    const replicas = leader([1, 2]);
    expect(replicas.lagging({ nowMs: 1000, lagMaxMs: 1000, logEndOffset: 0 })).toEqual([]);
    expect(replicas.lagging({ nowMs: 1001, lagMaxMs: 1000, logEndOffset: 0 })).toEqual([2]);
  });

  it("measures a disconnected follower from when it was last caught up, even after it reconnects", () => {
    const replicas = leader([1, 2]);
    const at = (nowMs: number) => replicas.lagging({ nowMs, lagMaxMs: 1000, logEndOffset: 20 });
    durable(replicas, 2, 20, { nowMs: 100 });
    expect(at(5000)).toEqual([]);
    replicas.forget(2);
    replicas.forget(2);
    expect(at(5900)).toEqual([]);
    durable(replicas, 2, 10, { end: 20, nowMs: 5950 });
    expect(at(6000)).toEqual([]);
    expect(at(6001)).toEqual([2]);
  });
});
