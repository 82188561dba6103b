/** @module-tag long */

import type { NodeId } from "@chronik/raft-core";
import { seeds } from "@chronik/testkit/test-size";
import { describe, expect, it } from "vitest";
import { TestClient } from "./testing/test-client.ts";
import { TestCluster } from "./testing/test-cluster.ts";

const TOPIC = "t";

function voters(world: TestCluster, node: NodeId): readonly NodeId[] {
  return world.cluster.inspect(node)?.voting.quorum.configuration.voters ?? [];
}

function fenced(world: TestCluster, node: NodeId): NodeId[] {
  const nodes = world.cluster.node(node)?.status()?.nodes ?? [];
  return nodes.flatMap(({ nodeId, fenced }) => (fenced ? [nodeId] : [])).sort();
}

/** Returns the number of voters whose directory id is recorded in the configuration. */
function knownDirectoryCount(world: TestCluster, node: NodeId): number {
  return world.cluster.inspect(node)?.voting.quorum.configuration.identities?.length ?? 0;
}

/** Unregisters a node from the cluster. */
function unregister(world: TestCluster, nodeId: NodeId): void {
  const [node] = world.cluster.readyNodes.filter((id) => id !== nodeId);
  const { metadata } = world.cluster.inspect(node!)!.log;
  const nodeEpoch = metadata.image.nodes.get(nodeId)!.nodeEpoch;
  let error: number | undefined;
  metadata.propose({ kind: "unregisterNode", nodeId, nodeEpoch }, { timeoutMs: 10_000 }, (result) => {
    error = result.error;
  });
  world.until(() => error !== undefined);
  expect(error).toBe(0);
}

/** Transfers metadata quorum leadership to the node. */
function transferLeadershipTo(world: TestCluster, node: NodeId): boolean {
  const leader = world.cluster.node(node)?.status()?.raft.leader ?? null;
  if (leader !== null && leader !== node) world.cluster.inspect(leader)?.log.loop.transferLeadership(node);
  return leader === node;
}

function values(from: number, count: number): string[] {
  return Array.from({ length: count }, (_, index) => `v${from + index}`);
}

describe.each(seeds(2))("a running cluster of three, seed %i", (seed) => {
  it("adds a fourth and a fifth node, which vote and serve clients", () => {
    const world = new TestCluster({ seed });
    world.startAll();
    for (let joined = 0; joined < 2; joined++) world.cluster.add().start();
    world.until(() => world.cluster.ids.every((id) => voters(world, id).length === 5));
    world.until(() => world.cluster.readyNodes.length === 5);
    expect(world.fatal).toEqual([]);
    // Any three nodes are a majority of five.
    world.cluster.machine(1).powerCut();
    world.cluster.machine(2).powerCut();
    world.until(() => fenced(world, 5).join() === "1,2");
    const client = new TestClient(world);
    client.createTopic(TOPIC);
    for (let at = 0; at < 5; at++) client.produceAcked(TOPIC, values(at, 1));
    expect(client.consume(TOPIC)).toEqual(values(0, 5));
  });

  it("removes nodes permanently, including the leader, and does not readmit their directories", () => {
    const world = new TestCluster({ seed });
    world.startAll();
    for (let joined = 0; joined < 2; joined++) world.cluster.add().start();
    world.until(() => world.cluster.ids.every((id) => voters(world, id).length === 5));
    world.until(() => world.cluster.readyNodes.length === 5);
    const leader = world.cluster.node(1)!.status()!.raft.leader!;
    const leaving = [leader, ...world.cluster.ids.filter((id) => id !== leader)].slice(0, 2);
    for (const node of leaving) unregister(world, node);
    const staying = world.cluster.ids.filter((id) => !leaving.includes(id));
    world.until(() => staying.every((id) => voters(world, id).join() === staying.join()));
    world.until(() => leaving.every((id) => !world.cluster.liveNodes.includes(id)));
    expect(world.fatal.map(({ message }) => message)).toEqual(
      Array(2).fill(expect.stringMatching(/was removed from the cluster/)),
    );
    world.cluster.machine(leaving[1]!).start();
    world.queue.runFor(15_000);
    expect(staying.map((id) => voters(world, id))).toEqual(staying.map(() => staying));
    expect(world.cluster.readyNodes).toEqual(staying);
  });

  it("denies a vote to a voter with a wiped disk, and then lets it rejoin automatically", () => {
    const world = new TestCluster({ seed });
    world.startAll();
    world.until(() => world.cluster.ids.every((id) => knownDirectoryCount(world, id) === 3));
    // Wait until that is durable on every node.
    world.queue.runFor(100);
    const leader = world.cluster.node(1)!.status()!.raft.leader!;
    const [wiped, behind] = world.cluster.ids.filter((id) => id !== leader) as [NodeId, NodeId];
    world.cluster.machine(behind).kill();
    new TestClient(world).createTopic(TOPIC);
    const known = world.cluster.node(leader)!.status()!.raft.commitIndex;
    world.cluster.machine(leader).kill();
    world.cluster.machine(wiped).wipe();
    for (const id of [wiped, behind]) world.cluster.machine(id).start();
    // The two form a majority, and neither has the topic.
    world.queue.runFor(20_000);
    expect(world.cluster.readyNodes).toEqual([]);
    world.cluster.machine(leader).start();
    world.until(() => world.cluster.readyNodes.length === 3);
    world.until(() => world.cluster.ids.every((id) => voters(world, id).join() === "1,2,3"));
    expect(world.cluster.node(wiped)!.status()!.raft.commitIndex).toBeGreaterThan(known);
    expect(world.cluster.node(wiped)!.status()!.topicCount).toBe(1);
  });

  it("readmits a voter that was down while the leader lost its disk", () => {
    const world = new TestCluster({ seed });
    world.startAll();
    for (let joined = 0; joined < 2; joined++) world.cluster.add().start();
    world.until(() =>
      world.cluster.ids.every((id) => voters(world, id).length === 5 && knownDirectoryCount(world, id) === 5),
    );
    world.queue.runFor(100);
    world.cluster.machine(1).kill();
    world.cluster.machine(2).kill();
    world.cluster.machine(2).wipe();
    world.cluster.machine(2).start();
    const knowing = [2, 3, 4, 5];
    world.until(() => world.cluster.readyNodes.length === 4 && knowing.every((id) => voters(world, id).length === 5));
    world.until(() => transferLeadershipTo(world, 2));
    world.cluster.machine(1).start();
    world.until(() => world.cluster.readyNodes.length === 5);
    expect(world.cluster.node(1)!.status()!.raft.leader).toBe(2);
  });
});
