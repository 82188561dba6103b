import { Scope } from "@chronik/wal/internal";
import { describe, expect, it } from "vitest";
import { createTopic, TOPIC_ID } from "../../metadata/testing/cluster.ts";
import { VirtualTime } from "../../metadata/testing/virtual-time.ts";
import { balanceLeaders } from "./leader-balance.ts";
import { FakeLogger, FakeMetadata } from "./testing/fake-metadata.ts";

const INTERVAL_MS = 5000;

/** Three nodes that each lead one partition. Node 1 then goes offline and rejoins every ISR. */
function setup(intervalMs: number | null = INTERVAL_MS) {
  const time = new VirtualTime();
  const metadata = new FakeMetadata();
  const logger = new FakeLogger();
  const { cluster } = metadata;
  cluster.register(1, 2, 3);
  cluster.do(createTopic({ partitionCount: 3, replicationFactor: 3 }));
  const scope = new Scope(time);
  const start = () => scope.run(balanceLeaders({ metadata, clock: time, logger, intervalMs }));
  const leaveAndReturn = () => {
    cluster.fence(1);
    cluster.unfence(1);
    for (const { partition, leader, leaderEpoch, partitionEpoch, replicas } of cluster.topic().partitions) {
      const isr = replicas.map((nodeId) => ({ nodeId, nodeEpoch: cluster.node(nodeId).nodeEpoch }));
      cluster.do({ kind: "changeIsr", topicId: TOPIC_ID, partition, leader, leaderEpoch, partitionEpoch, isr });
    }
  };
  const leaders = () => cluster.topic().partitions.map(({ leader }) => leader);
  return { time, metadata, logger, scope, start, leaveAndReturn, leaders };
}

describe("balanceLeaders", () => {
  it("gives leadership back once the preferred leader is in sync again", () => {
    const { time, metadata, start, leaveAndReturn, leaders } = setup();
    const before = leaders();
    start();
    time.advance(INTERVAL_MS);
    expect(metadata.proposed).toEqual([]);
    leaveAndReturn();
    expect(leaders()).not.toEqual(before);
    time.advance(INTERVAL_MS);
    const partitions = [{ topicId: TOPIC_ID, partitions: [before.indexOf(1)] }];
    expect(metadata.proposed).toEqual([{ kind: "electLeaders", partitions }]);
    metadata.commit();
    expect(leaders()).toEqual(before);
    time.advance(INTERVAL_MS);
    expect(metadata.proposed).toEqual([]);
  });

  it("has one proposal in flight and checks again after its result", () => {
    const { time, metadata, logger, start, leaveAndReturn } = setup();
    leaveAndReturn();
    start();
    time.advance(3 * INTERVAL_MS);
    expect(metadata.proposed).toHaveLength(1);
    metadata.reject(7);
    expect(logger.lines).toEqual(["warn preferred leader election failed"]);
    time.advance(INTERVAL_MS);
    expect(metadata.proposed).toHaveLength(1);
  });

  it("does not elect a preferred leader for five minutes after its log has failed again", () => {
    const [time, metadata] = [new VirtualTime(), new FakeMetadata()];
    metadata.cluster.register(1, 2).topicOn(1, 2);
    const scope = new Scope(time);
    const handOverAndRejoin = () => {
      metadata.change((cluster) => cluster.fail(1));
      metadata.change((cluster) => cluster.changeIsr(1, 2));
    };
    scope.run(balanceLeaders({ metadata, clock: time, logger: new FakeLogger(), intervalMs: INTERVAL_MS }));
    handOverAndRejoin();
    time.advance(INTERVAL_MS);
    metadata.commit();
    expect(metadata.cluster.partition().leader).toBe(1);
    handOverAndRejoin();
    time.advance(300_000 - INTERVAL_MS);
    expect(metadata.proposed).toEqual([]);
    time.advance(2 * INTERVAL_MS);
    metadata.commit();
    expect(metadata.cluster.partition().leader).toBe(1);
    scope.close();
    expect(metadata.listenerCount).toBe(0);
  });

  it("logs the result of a proposal that completes after it has stopped, and does not check again", () => {
    const { time, metadata, logger, scope, start, leaveAndReturn } = setup();
    leaveAndReturn();
    start();
    time.advance(INTERVAL_MS);
    scope.close();
    metadata.reject(7);
    time.advance(3 * INTERVAL_MS);
    expect([logger.lines, metadata.proposed]).toEqual([["warn preferred leader election failed"], []]);
  });

  it("does nothing when stopped or disabled", () => {
    const { time, metadata, scope, start, leaveAndReturn } = setup();
    leaveAndReturn();
    start();
    scope.close();
    time.advance(3 * INTERVAL_MS);
    const off = setup(null);
    off.leaveAndReturn();
    off.start();
    off.time.advance(3 * INTERVAL_MS);
    expect([metadata.proposed, off.metadata.proposed]).toEqual([[], []]);
  });
});
