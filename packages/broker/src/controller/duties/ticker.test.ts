import type { Configuration } from "@chronik/raft-core";
import { expect, it } from "vitest";
import { VirtualTime } from "../../metadata/testing/virtual-time.ts";
import { TICK_MS } from "../raft/raft-ticker.ts";
import { CONTROLLER_DEFAULTS, Controller } from "./controller.ts";
import { FakeLogger, FakeMetadata } from "./testing/fake-metadata.ts";
import { nodeTicker } from "./ticker.ts";

const { sessionTimeoutMs } = CONTROLLER_DEFAULTS;

/** Node 1 leads and is alone. Nodes that join never respond. */
function setup(quietTicks = 0) {
  const time = new VirtualTime();
  const metadata = new FakeMetadata();
  metadata.cluster.register(1);
  const logger = new FakeLogger();
  const liveness = { silences: () => () => Number.POSITIVE_INFINITY, disconnectedMs: () => null };
  const controller = new Controller({ nodeId: 1, metadata, liveness, clock: time, logger });
  const state = { ticks: 0, leader: 1, voters: [1] };
  const loop = {
    tick: () => void state.ticks++,
    quietTicks: () => quietTicks,
    basicStatus: () => ({ leader: state.leader }),
  };
  const quorum = {
    get configuration(): Configuration {
      const noNodes = { votersOutgoing: [], learners: [], learnersNext: [], witnesses: [] };
      return { voters: state.voters, ...noNodes, autoLeave: false };
    },
  };
  const ports = { clock: time, timers: time };
  const ticker = nodeTicker({ self: 1, ports, loop, controller, placement: { tick: () => {} }, metadata, quorum });
  controller.start(1);
  ticker.start();
  const ticksIn = (ms: number) => {
    const before = state.ticks;
    time.advance(ms);
    return state.ticks - before;
  };
  return { time, metadata, logger, state, ticker, ticksIn };
}

it("lets a single node sleep until another voter joins", () => {
  const { state, ticker, ticksIn } = setup();
  expect(ticksIn(10_000)).toBeLessThanOrEqual(10);
  state.voters = [1, 2];
  ticker.wake();
  expect(ticksIn(1000)).toBe(1000 / TICK_MS);
  state.voters = [1];
  ticksIn(1000);
  expect(ticksIn(10_000)).toBeLessThanOrEqual(10);
});

it("never sleeps unless this node is the leader", () => {
  const { state, ticksIn } = setup();
  state.leader = 0;
  ticksIn(1000);
  expect(ticksIn(1000)).toBe(1000 / TICK_MS);
});

it.each([0, 7, 1000])("fences a new node in time, if Raft lets it sleep for %i ticks", (quietTicks) => {
  const { time, metadata, logger } = setup(quietTicks);
  time.advance(10_500);
  metadata.change((cluster) => cluster.register(2));
  time.advance(sessionTimeoutMs - TICK_MS);
  expect(metadata.proposed).toEqual([]);
  time.advance(3 * TICK_MS);
  expect(metadata.proposed).toMatchObject([{ kind: "fenceNode", nodeId: 2 }]);
  expect(logger.lines.filter((line) => line.includes("was paused"))).toEqual([]);
});
