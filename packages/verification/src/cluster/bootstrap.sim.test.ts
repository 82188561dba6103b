/** @module-tag long */

import { rebuildMetadata } from "@chronik/broker/internal";
import { planRecovery, type RecoveryPlan, recoverQuorum } from "@chronik/broker/recovery";
import { INITIAL_VOTERS_WAIT_MS } from "@chronik/broker/testing";
import { createTopics } from "@chronik/kafka-protocol";
import { type NodeId, rankSurvivors } from "@chronik/raft-core";
import { seeds } from "@chronik/testkit/test-size";
import { SeededRandom, SimScheduler } from "@chronik/wal/testing";
import { describe, expect, it } from "vitest";
import { TestClient } from "./testing/test-client.ts";
import { TestCluster } from "./testing/test-cluster.ts";

const TOPIC = "t";
/** The policy under which a second cluster is possible. */
const MAJORITY = { broker: { bootstrapPolicy: "majority" } } as const;

function topicCount(world: TestCluster, node: NodeId): number | undefined {
  return world.cluster.node(node)?.status()?.topicCount;
}

function instanceId(world: TestCluster, node: NodeId): string | undefined {
  return world.cluster.inspect(node)?.log.metadata.image.clusterInstanceId;
}

function leader(world: TestCluster, node: NodeId): NodeId | null | undefined {
  return world.cluster.node(node)?.status()?.raft.leader;
}

/** Starts a cluster of three with a topic, in which each initial voter's directory id is recorded. */
function running(seed: number): TestCluster {
  const world = new TestCluster({ seed, knobs: MAJORITY });
  world.startAll();
  new TestClient(world).createTopic(TOPIC);
  const isWritten = (id: NodeId) => world.cluster.inspect(id)?.voting.quorum.configuration.identities?.length === 3;
  world.until(() => world.cluster.ids.every(isWritten));
  // Wait until that is durable on every node.
  world.queue.runFor(100);
  return world;
}

function loseDisks(world: TestCluster, ...nodes: NodeId[]): void {
  for (const id of nodes) world.cluster.machine(id).kill();
  for (const id of nodes) world.cluster.machine(id).wipe();
}

function start(world: TestCluster, ...nodes: NodeId[]): void {
  for (const id of nodes) world.cluster.machine(id).start();
}

/** `chronik member recover --yes`. */
function recover(world: TestCluster, nodeId: NodeId): void {
  const machine = world.cluster.machine(nodeId);
  const scheduler = new SimScheduler(new SeededRandom(1));
  const disk = machine.disk.fork(scheduler);
  const { defer, timers } = scheduler;
  const outcomes: unknown[] = [];
  const incarnation = "f".repeat(32);
  recoverQuorum({ disk, dataDir: "/data", nodeId, incarnation, defer, timers }, (error) => outcomes.push(error));
  scheduler.drain();
  expect(outcomes).toEqual([null]);
  machine.rollBackTo({ disk });
}

function plan(world: TestCluster, nodeId: NodeId): RecoveryPlan {
  const found = planRecovery({ disk: world.cluster.machine(nodeId).disk, dataDir: "/data", nodeId });
  if ("refusal" in found) throw new Error(found.refusal);
  return found;
}

describe.each(seeds(2))("initial voters with empty directories, seed %i", (seed) => {
  it("bootstrap immediately if all of them are up", () => {
    const world = new TestCluster({ seed });
    world.startAll();
    expect(world.queue.nowMs).toBeLessThan(1000);
  });

  it("bootstrap without a missing voter after a delay, and add it when it starts", () => {
    const world = new TestCluster({ seed, knobs: MAJORITY });
    start(world, 1);
    world.queue.runFor(2 * INITIAL_VOTERS_WAIT_MS);
    start(world, 2);
    const startedMs = world.queue.nowMs;
    world.queue.runFor(INITIAL_VOTERS_WAIT_MS - 100);
    expect(world.cluster.node(1)!.status()!.raft.lastIndex).toBe(0);
    world.until(() => world.cluster.readyNodes.length === 2);
    expect(world.queue.nowMs - startedMs).toBeLessThan(INITIAL_VOTERS_WAIT_MS + 2000);
    start(world, 3);
    world.until(() => world.cluster.readyNodes.length === 3, 2000);
  });

  it("do not bootstrap if another node still has the cluster's data, even if it starts a little later", () => {
    for (const isLate of [false, true]) {
      const world = running(seed);
      loseDisks(world, 1, 2);
      if (isLate) world.cluster.machine(3).kill();
      start(world, 1, 2);
      world.queue.runFor(isLate ? INITIAL_VOTERS_WAIT_MS - 1000 : 0);
      if (isLate) start(world, 3);
      world.queue.runFor(20_000);
      expect(world.cluster.readyNodes.filter((id) => id !== 3)).toEqual([]);
      expect(topicCount(world, 3)).toBe(1);
      // They remember that the cluster exists, even while the node that reported it is down.
      world.cluster.machine(3).kill();
      world.queue.runFor(20_000);
      expect(world.cluster.readyNodes).toEqual([]);
    }
  });

  it("wait for a node that is reachable but has not responded yet", () => {
    const world = running(seed);
    loseDisks(world, 1, 2);
    world.cluster.machine(3).pause();
    start(world, 1, 2);
    world.queue.runFor(30_000);
    world.cluster.machine(3).resume();
    world.queue.runFor(10_000);
    expect(world.cluster.readyNodes.filter((id) => id !== 3)).toEqual([]);
    expect(topicCount(world, 3)).toBe(1);
  });

  it("are readmitted if the disks are lost one at a time", () => {
    const world = running(seed);
    for (const id of [1, 2]) {
      loseDisks(world, id);
      start(world, id);
      world.until(() =>
        world.cluster.ids.every((each) => world.cluster.inspect(each)?.voting.quorum.isVoter(id) === true),
      );
      world.until(() => world.cluster.readyNodes.length === 3);
      world.until(() => world.isr(TOPIC, id).length === 3);
    }
    expect(world.cluster.ids.map((id) => topicCount(world, id))).toEqual([1, 1, 1]);
  });

  it("elect the node that kept its disk in a cluster of two", () => {
    const world = new TestCluster({ seed, knobs: { nodeCount: 2 } });
    world.startAll();
    new TestClient(world).createTopic(TOPIC);
    world.queue.runFor(1000);
    const lost = leader(world, 1)!;
    loseDisks(world, lost);
    start(world, lost);
    world.until(() => world.cluster.readyNodes.length === 2);
    expect(topicCount(world, lost)).toBe(1);
  });

  it("bootstrap a new cluster if no node with data responds, and the two clusters never mix", () => {
    const world = running(seed);
    const old = instanceId(world, 3);
    loseDisks(world, 1, 2);
    world.cluster.machine(3).kill();
    start(world, 1, 2);
    world.until(() => world.cluster.readyNodes.length === 2);
    start(world, 3);
    world.queue.runFor(10_000);
    for (const id of [1, 2]) world.cluster.machine(id).kill();
    start(world, 1, 2);
    world.until(() => world.cluster.readyNodes.length === 2);
    world.queue.runFor(10_000);
    expect(world.cluster.readyNodes).toEqual([1, 2]);
    expect(world.fatal).toEqual([]);
    expect(instanceId(world, 1)).toBe(instanceId(world, 2));
    expect([instanceId(world, 3), topicCount(world, 3), topicCount(world, 1)]).toEqual([old, 1, 0]);
    expect(instanceId(world, 1)).not.toBe(old);
  });

  it("join the node that a quorum was recovered from, and leave the other cluster alone until then", () => {
    const world = running(seed);
    const old = instanceId(world, 3);
    loseDisks(world, 1, 2);
    world.cluster.machine(3).kill();
    start(world, 1, 2);
    world.until(() => world.cluster.readyNodes.length === 2);
    const other = instanceId(world, 1);
    recover(world, 3);
    start(world, 3);
    world.until(() => world.cluster.readyNodes.length === 3);
    world.queue.runFor(10_000);
    expect(world.cluster.ids.map((id) => instanceId(world, id))).toEqual([other, other, old]);
    expect(world.cluster.ids.map((id) => topicCount(world, id))).toEqual([0, 0, 1]);
    expect(world.cluster.ids.map((id) => leader(world, id) === 3)).toEqual([false, false, true]);
    const reportsOtherCluster = () =>
      world.cluster
        .inspect(3)!
        .health.checks.report()
        .findings.some(({ kind }) => kind === "otherCluster");
    expect(reportsOtherCluster()).toBe(true);
    loseDisks(world, 1, 2);
    start(world, 1, 2);
    const voters = () => world.cluster.inspect(3)!.voting.quorum.configuration.voters.join();
    world.until(() => world.cluster.readyNodes.length === 3 && voters() === "1,2,3");
    world.until(() => world.isr(TOPIC, 3).length === 3);
    expect(reportsOtherCluster()).toBe(false);
    expect(world.fatal).toEqual([]);
  });

  it("keep the records of a topic that the recovered metadata does not have", () => {
    const world = new TestCluster({ seed, knobs: { nodeCount: 5 } });
    world.startAll();
    world.queue.runFor(1000);
    world.cluster.machine(5).kill();
    world.queue.runFor(3000);
    const client = new TestClient(world);
    const assignments = [{ partitionIndex: 0, brokerIds: [4, 3] }];
    const topics = [{ name: TOPIC, numPartitions: -1, replicationFactor: -1, assignments, configs: [] }];
    client.request(4, createTopics, { topics, timeoutMs: 5000 });
    client.produceAcked(TOPIC, ["the only copy"]);
    world.queue.runFor(2000);
    world.cluster.machine(4).kill();
    loseDisks(world, 1, 2, 3);
    recover(world, 5);
    start(world, 1, 2, 3, 4, 5);
    world.until(() => world.cluster.readyNodes.length === 5, 60_000);
    world.queue.runFor(5000);
    const kept = [...world.cluster.machine(4).disk.files()].filter(([path]) => path.includes("-stray/"));
    expect(topicCount(world, 4)).toBe(0);
    expect(kept.some(([, bytes]) => Buffer.from(bytes).includes("the only copy"))).toBe(true);
  });

  it("join after a recovery together with another survivor, which keeps its directory", () => {
    const world = new TestCluster({ seed, knobs: { nodeCount: 5 } });
    world.startAll();
    new TestClient(world).createTopic(TOPIC);
    world.queue.runFor(1000);
    for (const id of [4, 5]) world.cluster.machine(id).kill();
    loseDisks(world, 1, 2, 3);
    const commits = [4, 5].map((id) => plan(world, id).survivor);
    const [best] = rankSurvivors(commits);
    recover(world, best!.survivor.id);
    start(world, 1, 2, 3, 4, 5);
    const voters = () => world.cluster.inspect(best!.survivor.id)?.voting.quorum.configuration.voters.join();
    world.until(() => world.cluster.readyNodes.length === 5 && voters() === "1,2,3,4,5", 60_000);
    expect(world.cluster.ids.map((id) => topicCount(world, id))).toEqual([1, 1, 1, 1, 1]);
    expect(world.fatal).toEqual([]);
  });
});

describe("metadata that is rebuilt on node 1", () => {
  function rebuilt(world: TestCluster) {
    const { directoryId } = world.cluster.inspect(1)!.log.metadata.image.nodes.get(1)!;
    const incarnation = "f".repeat(32);
    const machine = world.cluster.machine(1);
    machine.kill();
    return rebuildMetadata({ disk: machine.disk, dataDir: "/data" }, { nodeId: 1, directoryId, incarnation }, []);
  }

  it("is that of a new cluster instance if the node has peers, which would otherwise follow it", () => {
    const world = running(1);
    const old = instanceId(world, 1);
    expect(old).toBeDefined();
    expect(rebuilt(world).metadata.image.clusterInstanceId).not.toBe(old);
  });
});
