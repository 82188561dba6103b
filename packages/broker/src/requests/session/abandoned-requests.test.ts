import { describeGroups, fetch, joinGroup, metadata, offsetCommit, syncGroup } from "@chronik/kafka-protocol";
import { afterEach, describe, expect, it, vi } from "vitest";
import type { InterceptedRequest } from "../../ports.ts";
import { SimClient } from "../../testing/sim-client.ts";
import { SimConnection } from "../../testing/sim-connection.ts";
import { SimNode, type SimNodeOptions } from "../../testing/sim-node.ts";
import { RequestMemoryPool } from "./memory-pool.ts";

afterEach(() => vi.restoreAllMocks());

/** Starts a node with a topic of one record, and opens a connection to it. */
function setUp(options: Omit<SimNodeOptions, "seed"> = {}) {
  const sim = new SimNode({ seed: 3, ...options });
  sim.start();
  const client = new SimClient(sim);
  client.createTopic("t");
  client.produceAcked("t", ["x".repeat(10_000)]);
  const enter = vi.spyOn(RequestMemoryPool.prototype, "enter");
  const connection = new SimConnection(sim);
  return { sim, client, connection, pool: enter.mock.contexts[0] as RequestMemoryPool };
}

function fetchFrom(fetchOffset: number, session = { sessionId: 0, sessionEpoch: -1 }) {
  const topics = [{ topic: "t", partitions: [{ partition: 0, fetchOffset, partitionMaxBytes: 100_000 }] }];
  return { maxWaitMs: 600_000, minBytes: 1, topics, ...session };
}

const join = {
  groupId: "g",
  sessionTimeoutMs: 10_000,
  rebalanceTimeoutMs: 10_000,
  memberId: "",
  protocolType: "consumer",
  protocols: [{ name: "range", metadata: new Uint8Array(50_000) }],
};

function setUpGroups() {
  const rig = setUp();
  rig.client.createTopic("__consumer_offsets");
  rig.sim.eventually(() => rig.client.ask(joinGroup, join, { version: 3 })!.errorCode === 0);
  return rig;
}

describe("a request that waits for a rebalance is released when its connection closes", () => {
  it("JoinGroup", () => {
    const { sim, connection, pool } = setUpGroups();
    const pending = connection.send(joinGroup, join, 3);
    sim.advance(1000);
    expect([pending.settled, pool.used > 50_000]).toEqual([false, true]);
    connection.close();
    expect(pool).toMatchObject({ used: 0, inFlightBytes: 0 });
    sim.advance(30_000);
    expect(pool).toMatchObject({ used: 0, inFlightBytes: 0 });
  });

  it("SyncGroup", () => {
    const { sim, connection, pool } = setUpGroups();
    // The first member never rejoins, so the first of these two becomes the leader.
    const joins = [new SimConnection(sim), connection].map((each) => each.send(joinGroup, join, 3));
    sim.until(() => joins.every(({ settled }) => settled));
    const { memberId, generationId } = joins[1]!.response!;
    const pending = connection.send(syncGroup, { groupId: "g", memberId, generationId, assignments: [] }, 2);
    sim.advance(1000);
    expect([pending.settled, pool.used > 0]).toEqual([false, true]);
    connection.close();
    expect(pool).toMatchObject({ used: 0, inFlightBytes: 0 });
  });
});

describe("a request whose connection has closed is charged until", () => {
  it("its offsets are committed", () => {
    const { sim, connection, pool } = setUpGroups();
    const topics = [{ name: "t", partitions: [{ partitionIndex: 0, committedOffset: 1, committedMetadata: null }] }];
    connection.send(offsetCommit, { groupId: "other", topics }, 8);
    connection.close();
    expect(pool.used).toBeGreaterThan(0);
    sim.until(() => pool.used === 0);
  });

  it("its remaining parts are dropped", () => {
    const { sim, connection, pool } = setUp();
    connection.send(describeGroups, { groups: Array.from({ length: 5000 }, (_, at) => `group-${at}`) }, 4);
    connection.close();
    expect(pool.used).toBeGreaterThan(50_000);
    sim.until(() => pool.used === 0);
  });
});

describe("a fetch is released when its connection closes", () => {
  it.each([
    { waitsFor: "records", offset: 1, hasSession: false },
    { waitsFor: "records", offset: 1, hasSession: true },
    { waitsFor: "memory", offset: 0, hasSession: false },
    { waitsFor: "memory", offset: 0, hasSession: true },
  ])("%o", ({ offset, hasSession }) => {
    const { sim, connection, pool } = setUp({ options: { queuedResponseBytesMax: 1000 } });
    const opening = { ...fetchFrom(1, { sessionId: 0, sessionEpoch: 0 }), maxWaitMs: 0 };
    const session = hasSession
      ? { sessionId: connection.ask(fetch, opening, 11).sessionId, sessionEpoch: 1 }
      : undefined;
    // A client that does not read fills the response pool.
    new SimConnection(sim, { write: () => false }).send(fetch, fetchFrom(0), 11);
    sim.advance(100);
    const pending = connection.send(fetch, fetchFrom(offset, session), 11);
    sim.advance(100);
    expect([pending.settled, pool.used > 0]).toEqual([false, true]);
    connection.close();
    expect(pool).toMatchObject({ used: 0, inFlightBytes: 0 });
  });
});

it("a finished request is released although its response waits behind a fetch", () => {
  const { sim, connection, pool } = setUp();
  const waiting = connection.send(fetch, fetchFrom(1), 11);
  const large = connection.send(metadata, { topics: Array.from({ length: 100 }, () => ({ name: "t".repeat(200) })) });
  sim.advance(100);
  expect([waiting.settled, large.settled, pool.used < 1000]).toEqual([false, false, true]);
  sim.advance(600_000);
  expect(large.response).toBeDefined();
  expect(pool).toMatchObject({ used: 0, inFlightBytes: 0 });
});

it.each<[string, (request: InterceptedRequest) => void]>([
  ["ignores it", () => {}],
  ["closes the connection", ({ context }) => context.close("test")],
  ["drops the response", ({ handle }) => handle(() => {})],
])("a request is released with its connection if an interceptor %s", (_, effect) => {
  let intercept = ({ handle, respond }: InterceptedRequest): void => handle(respond);
  const { sim, connection, pool } = setUp({ ports: { intercept: (request) => intercept(request) } });
  intercept = effect;
  connection.send(metadata, { topics: null });
  sim.advance(100);
  connection.close();
  expect(pool).toMatchObject({ used: 0, inFlightBytes: 0 });
});
