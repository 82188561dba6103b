/** @module-tag long */

import type { BrokerOptions } from "@chronik/broker";
import { errorCodes, incrementalAlterConfigs } from "@chronik/kafka-protocol";
import { SMALL_STORAGE } from "@chronik/simulator/internal";
import { seeds } from "@chronik/testkit/test-size";
import { describe, expect, it } from "vitest";
import { TestClient } from "./testing/test-client.ts";
import { TestCluster } from "./testing/test-cluster.ts";

const TOPIC = "t";
/** Longer than a node takes to dial its peer again. */
const MEETING_MS = 2000;

function setup(seed: number, nodeCount: number, storage = SMALL_STORAGE) {
  /** Nodes read this at each start. */
  const broker: { -readonly [Name in keyof BrokerOptions]?: BrokerOptions[Name] } = { mayHaveUnlistedPeers: true };
  const world = new TestCluster({ seed, knobs: { nodeCount, broker, storage } });
  const { cluster } = world;
  const client = new TestClient(world);
  const each = (action: "start" | "kill" | "wipe", ...ids: number[]) => {
    for (const id of ids) cluster.machine(id)[action]();
  };
  const serve = (...ids: number[]) => {
    each("start", ...ids);
    world.until(() => ids.every((id) => cluster.readyNodes.includes(id)));
  };
  /** Returns the error of a write to the cluster of this node. */
  const write = (node: number, value: string) => {
    world.eventually(() => client.leader(TOPIC, 0, node) !== undefined);
    return client.produce(TOPIC, [value], { node: client.leader(TOPIC, 0, node)! })?.errorCode;
  };
  const accept = (node: number, value: string) => world.eventually(() => write(node, value) === 0);
  const instanceOf = (id: number) => cluster.inspect(id)?.log.metadata.image.clusterInstanceId;
  return { world, cluster, broker, client, each, serve, write, accept, instanceOf };
}

/** A single node that has grown to three voters, with a topic on all of them. Node 1 then loses its disk. */
function grown(seed: number) {
  const scene = setup(seed, 1);
  const { world, cluster, broker, each, serve, accept } = scene;
  broker.replicationFactorDefault = null;
  serve(1, cluster.add().id, cluster.add().id);
  world.until(() => cluster.inspect(1)!.voting.quorum.configuration.voters.length === 3);
  accept(1, "before");
  world.until(() => world.isr(TOPIC, 2).length === 3);
  world.queue.runFor(1000);
  each("wipe", 1);
  world.queue.runFor(10_000);
  return scene;
}

describe.each(seeds(3))("seed %i", (seed) => {
  it("the first node of a grown cluster rejoins it after losing its disk, and votes again", () => {
    const { world, cluster, client, serve, instanceOf } = grown(seed);
    serve(1);
    expect(instanceOf(1)).toBe(instanceOf(2));
    world.until(() => world.isr(TOPIC, 1).length === 3 && cluster.inspect(2)!.voting.quorum.isVoter(1));
    expect(client.consume(TOPIC)).toEqual(["before"]);
  });

  it("a cluster that was bootstrapped while the other nodes were down rejects writes once they return", () => {
    const { world, cluster, client, each, serve, write, accept } = grown(seed);
    each("kill", 2, 3);
    serve(1);
    accept(1, "young");
    // Its metadata log becomes the longer one.
    for (let count = 0; count < 50; count++) client.createTopic(`other-${count}`);
    serve(2, 3);
    world.queue.runFor(MEETING_MS);
    expect(write(1, "late")).toBe(errorCodes.NOT_ENOUGH_REPLICAS);
    expect(client.consume(TOPIC, 1)).toEqual(["young"]);
    accept(2, "old");
    expect(cluster.inspect(1)!.health.checks.report().findings).toContainEqual(
      expect.objectContaining({ kind: "otherCluster" }),
    );

    each("kill", 1, 2, 3);
    serve(1);
    expect(write(1, "late")).toBe(errorCodes.NOT_ENOUGH_REPLICAS);
    const configs = [{ name: "cluster.superseded", configOperation: 1, value: null }];
    client.request(1, incrementalAlterConfigs, { resources: [{ resourceType: 4, resourceName: "", configs }] });
    accept(1, "kept");
  });

  it("voters that were all empty reject writes once one of the old disks is mounted", () => {
    const { world, cluster, client, each, serve, write, accept } = setup(seed, 3);
    serve(1, 2, 3);
    for (let count = 0; count < 10; count++) client.createTopic(`other-${count}`);
    world.queue.runFor(1000);
    each("kill", 1, 2, 3);
    const disk = cluster.machine(3).takeSnapshot();
    each("wipe", 1, 2, 3);
    serve(1, 2, 3);
    accept(1, "young");
    cluster.machine(3).rollBackTo(disk);
    each("start", 3);
    world.queue.runFor(3 * MEETING_MS);
    expect(write(1, "late")).toBe(errorCodes.NOT_ENOUGH_REPLICAS);
  });

  it("of nodes that each have a cluster, and then get the same list of voters, only one accepts writes", () => {
    // An imported log starts with a snapshot. Without one, a node rejects other initial voters.
    const storage = { ...SMALL_STORAGE, raftSnapshotEntries: 3 };
    const { world, broker, each, serve, write, accept } = setup(seed, 3, storage);
    broker.replicationFactorDefault = 1;
    for (const id of [1, 2, 3]) {
      broker.voters = [id];
      serve(id);
      accept(id, "own");
      world.queue.runFor(1000);
      each("kill", id);
    }
    broker.voters = [1, 2, 3];
    serve(1, 2, 3);
    world.queue.runFor(MEETING_MS);
    expect([1, 2, 3].filter((id) => write(id, "late") === 0)).toHaveLength(1);
  });

  it("one voter's evidence keeps the others from bootstrapping", () => {
    const { world, cluster, broker, each } = setup(seed, 3);
    each("start", 1, 2);
    world.queue.runFor(100);
    broker.clusterEvidence = "it has a backup";
    each("start", 3);
    world.queue.runFor(20_000);
    expect(cluster.readyNodes).toEqual([]);
    expect(cluster.node(3)!.bootstrapBlocker).toContain("waits to join an existing cluster");
    expect(cluster.node(1)!.bootstrapBlocker).toContain("according to the log of node 3");
  });

  it("empty nodes that wait to join do not keep the first node from bootstrapping", () => {
    const { world, cluster, each, serve } = setup(seed, 1);
    each("start", 1, cluster.add().id, cluster.add().id);
    world.queue.runFor(2000);
    // The others now dial it as their peer.
    each("kill", 1);
    world.queue.runFor(500);
    serve(1, 2, 3);
    expect(cluster.inspect(1)!.log.metadata.image.nodes.size).toBe(3);
  });
});
