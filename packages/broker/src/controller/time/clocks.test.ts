import type { NodeId } from "@chronik/raft-core";
import { Scope } from "@chronik/wal/internal";
import { describe, expect, it } from "vitest";
import { RecordingLogger } from "../../testing/recording-connection.ts";
import { ManualTurns } from "../../testing/turns.ts";
import { CLOCK } from "../quorum/peer-requests.ts";
import { ClockExchange } from "./clock-exchange.ts";
import { ClusterClock } from "./cluster-clock.ts";

const HOUR_MS = 3_600_000;
const DAY_MS = 24 * HOUR_MS;
const TRUE_MS = 1000 * DAY_MS;
const ROUND_TRIP_MS = 20;

/** Node 1 and its peers, with the given clock skews; null for a node that does not respond. */
function cluster(ownSkewMs: number, ...others: (number | null)[]) {
  const turns = new ManualTurns();
  const logger = new RecordingLogger();
  const skews = [ownSkewMs, ...others];
  const members = { others: others.map((_, index) => index + 2) as NodeId[], voterCount: skews.length };
  const clock = new ClusterClock({
    clock: { monotonicMs: () => turns.nowMs, nowMs: () => TRUE_MS + turns.nowMs + skews[0]! },
    logger,
  });
  const exchange = new ClockExchange({
    clock,
    others: () => members.others,
    isVoterMajority: (nodes) => 1 + nodes.filter((node) => node <= members.voterCount).length > members.voterCount / 2,
    addressOf: (node) => ({ host: "node", port: node }),
    network: {
      ask: ({ port }, request, done) => {
        expect([...request]).toEqual([CLOCK.kind]);
        turns.set(ROUND_TRIP_MS / 2, () => {
          const skewMs = skews[port - 1]!;
          const response =
            skewMs === null
              ? new Error("no response")
              : CLOCK.response.encode({ wallMs: TRUE_MS + turns.nowMs + skewMs });
          turns.set(ROUND_TRIP_MS / 2, () => done(response));
        });
      },
    },
  });
  new Scope(turns).run(exchange.run());
  turns.advance(1000 + ROUND_TRIP_MS);
  /** The error of the node's effective time, and whether retention may rely on it. */
  const state = () => [clock.nowMs() - TRUE_MS - turns.nowMs, clock.isTrusted];
  const logged = () => logger.lines.splice(0).map(({ level, message }) => `${level}: ${message}`);
  return { turns, skews, members, clock, state, observed: logged };
}

describe("a node whose clock differs from most others' by more than a minute", () => {
  it.each([
    [400 * DAY_MS, "400 days ahead of"],
    [-400 * DAY_MS, "400 days behind"],
    [90_000, "90 s ahead of"],
  ])("uses their time, deletes nothing, and logs once: %i ms", (skewMs, difference) => {
    const { turns, skews, state, observed: logged } = cluster(skewMs, 0, 0);
    expect(state()).toEqual([0, false]);
    expect(logged()).toEqual([expect.stringContaining(`error: the clock of this machine is wrong: ${difference}`)]);
    turns.advance(HOUR_MS);
    expect(logged()).toEqual([]);
    skews[0] = 0;
    expect(state()).toEqual([0, true]);
    turns.advance(60_000);
    expect(logged()).toEqual([expect.stringContaining("info: the clock of this machine agrees with the other nodes")]);
  });

  it("detects a jump immediately, between polls", () => {
    const { skews, state } = cluster(0, 0, null);
    expect(state()).toEqual([0, true]);
    skews[0] = 400 * DAY_MS;
    expect(state()).toEqual([0, false]);
  });

  it("is not logged repeatedly when the difference hovers around a minute", () => {
    const { turns, skews, observed: logged } = cluster(60_100, 0, 0);
    expect(logged()).toHaveLength(1);
    for (let poll = 0; poll < 10; poll++) {
      skews[0] = poll % 2 === 0 ? 59_900 : 60_100;
      turns.advance(60_000);
    }
    expect(logged()).toEqual([]);
  });
});

it("trusts a clock that most others agree with, regardless of the rest", () => {
  for (const others of [
    [0, 400 * DAY_MS],
    [null, 30_000],
    [400 * DAY_MS, 0, -400 * DAY_MS, 0],
  ]) {
    const { state, observed: logged } = cluster(0, ...others);
    expect(state()).toEqual([0, true]);
    expect(logged()).toEqual([]);
  }
});

it("follows the majority when all their clocks are corrected", () => {
  const { turns, skews, state, observed: logged } = cluster(0, 0, 0);
  skews.fill(-DAY_MS);
  turns.advance(60_000);
  expect(state()).toEqual([-DAY_MS, true]);
  expect(logged()).toEqual([]);
});

describe("without an agreeing majority", () => {
  it("nothing is deleted, and the latest clock wins so that records do not expire early", () => {
    for (const [own, other] of [
      [0, -400 * DAY_MS],
      [-400 * DAY_MS, 0],
    ] as const) {
      const { turns, skews, state, observed: logged } = cluster(own, other);
      turns.advance(HOUR_MS);
      expect(state()).toEqual([0, false]);
      expect(logged()).toEqual([expect.stringContaining("error: the clocks of the nodes differ")]);
      skews.fill(0);
      turns.advance(60_000);
      expect(state()).toEqual([0, true]);
    }
  });

  it("a node keeps the last agreed time when another returns with a wrong clock", () => {
    const { turns, skews, state, observed: logged } = cluster(0, 0);
    skews[1] = 400 * DAY_MS;
    turns.advance(HOUR_MS);
    expect(state()).toEqual([0, true]);
    expect(logged()).toEqual([]);
  });
});

it("trusts its own clock if it is alone, or after an hour without responses", () => {
  const alone = cluster(5 * DAY_MS);
  expect(alone.state()).toEqual([5 * DAY_MS, true]);
  alone.members.others = [2];
  expect(alone.state()).toEqual([5 * DAY_MS, false]);
  const { turns, members, state } = cluster(5 * DAY_MS, null, null);
  expect(state()).toEqual([5 * DAY_MS, false]);
  turns.advance(HOUR_MS);
  expect(state()).toEqual([5 * DAY_MS, true]);
  members.others = [];
  expect(state()).toEqual([5 * DAY_MS, true]);
});

it("compares its clock within a second after a second node has joined", () => {
  const { turns, members, skews, clock } = cluster(0);
  turns.advance(5000);
  skews.push(0);
  members.others = [2];
  turns.advance(1000 + ROUND_TRIP_MS);
  expect(clock.isAgreed).toBe(true);
});

describe("while only a majority of the voters responds", () => {
  it.each([
    [1, [null]],
    [3, [0, null, null, null]],
  ])("records are scheduled, but nothing is deleted: %i voters", (voterCount, others) => {
    const { turns, members, skews, clock } = cluster(0, ...others);
    expect([clock.isCompared, clock.isAgreed]).toEqual([false, false]);
    members.voterCount = voterCount;
    turns.advance(5000);
    expect([clock.isCompared, clock.isAgreed, clock.isTrusted]).toEqual([true, true, false]);
    skews[0] = DAY_MS;
    expect(clock.isAgreed).toBe(false);
  });

  it("a clock that differs from another is not confirmed", () => {
    const { turns, members, clock } = cluster(DAY_MS, 0, null, null, null);
    members.voterCount = 3;
    turns.advance(60_000);
    expect([clock.isCompared, clock.isAgreed]).toEqual([false, false]);
  });
});
