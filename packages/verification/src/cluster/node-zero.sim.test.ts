import { seeds } from "@chronik/testkit/test-size";
import { describe, expect, it } from "vitest";
import { TestClient } from "./testing/test-client.ts";
import { TestCluster } from "./testing/test-cluster.ts";

const TOPIC = "t";

describe.each(seeds(2))("nodes 0, 1 and 2, seed %i", (seed) => {
  it("form a normal cluster: node 0 leads, is killed, restarts, loses its disk and votes again", () => {
    const world = new TestCluster({ seed, knobs: { firstId: 0 } });
    const { cluster } = world;
    const metadataLeader = (of: number) => cluster.node(of)?.status()?.raft.leader;
    const isHealthy = () => cluster.ids.every((id) => world.isr(TOPIC, id).length === 3);
    const restart = (id: number) => {
      cluster.machine(id).kill();
      world.until(() => cluster.liveNodes.every((other) => ![id, null, undefined].includes(metadataLeader(other))));
      cluster.machine(id).start();
      world.until(isHealthy);
    };
    world.startAll();
    expect(cluster.ids).toEqual([0, 1, 2]);
    const client = new TestClient(world);
    client.createTopic(TOPIC);
    world.until(isHealthy);
    client.produceAcked(TOPIC, ["first"]);

    for (let tries = 0; metadataLeader(1) !== 0 && tries < 20; tries++) restart(metadataLeader(1)!);
    expect(cluster.ids.map(metadataLeader)).toEqual([0, 0, 0]);
    restart(0);
    client.produceAcked(TOPIC, ["second"]);

    cluster.machine(0).wipe();
    cluster.machine(0).start();
    world.until(isHealthy);
    world.until(() => cluster.ids.every((id) => cluster.inspect(id)!.voting.quorum.isVoter(0)));
    const other = client.leader(TOPIC, 0) === 1 ? 1 : 2;
    cluster.machine(other).kill();
    client.produceAcked(TOPIC, ["third"]);
    expect(client.consume(TOPIC)).toEqual(["first", "second", "third"]);

    for (const machine of cluster.machines) machine.powerCut();
    world.startAll();
    world.eventually(() => client.leader(TOPIC, 0) !== undefined && client.offset(TOPIC, -1) === 3);
    expect(world.fatal).toEqual([]);
  });
});
