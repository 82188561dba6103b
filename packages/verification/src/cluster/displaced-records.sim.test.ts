/** @module-tag long */

import { alterPartitionReassignments, createTopics, electLeaders, errorCodes } from "@chronik/kafka-protocol";
import { describe, expect, it } from "vitest";
import { TestClient } from "./testing/test-client.ts";
import { TestCluster } from "./testing/test-cluster.ts";

const TOPIC = "t";
const values = (name: string, count: number) => Array.from({ length: count }, (_, index) => `${name}-${index}.`);
const EARLY = values("early", 5);
const LATE = values("late", 5);

/** A partition with {@link EARLY} on the given nodes. The first one leads. */
function setup(brokerIds: number[]) {
  const world = new TestCluster({ seed: 1, knobs: { nodeCount: 5 } });
  world.startAll();
  const client = new TestClient(world);
  const assignments = [{ partitionIndex: 0, brokerIds }];
  const configs = [{ name: "min.insync.replicas", value: "1" }];
  const topics = [{ name: TOPIC, numPartitions: -1, replicationFactor: -1, assignments, configs }];
  expect(client.request(4, createTopics, { topics, timeoutMs: 5000 })!.topics[0]!.errorCode).toBe(errorCodes.NONE);
  const produce = (all: string[]) => {
    for (const value of all) client.produceAcked(TOPIC, [value]);
  };
  produce(EARLY);
  const machine = (node: number) => world.cluster.machine(node);
  return {
    world,
    client,
    machine,
    produce,
    /** The records in the node's stray directories. */
    kept(node: number): string[] {
      const files = [...machine(node).disk.files()].filter(([path]) => path.includes("-stray/"));
      const text = files.map(([, bytes]) => Buffer.from(bytes).toString("latin1")).join();
      return [...EARLY, ...LATE].filter((value) => text.includes(value));
    },
    electUncleanly(): void {
      world.queue.runFor(3000);
      const topicPartitions = [{ topic: TOPIC, partitions: [0] }];
      const response = client.request(4, electLeaders, { electionType: 1, topicPartitions, timeoutMs: 5000 })!;
      expect(response.replicaElectionResults[0]!.partitionResult[0]!.errorCode).toBe(errorCodes.NONE);
    },
  };
}

/** Node 1 alone has {@link LATE}, and is down. */
function withStaleReplica() {
  const rig = setup([1, 2]);
  rig.machine(2).kill();
  rig.produce(LATE);
  rig.machine(1).kill();
  rig.machine(2).start();
  return rig;
}

describe("records that an unclean election displaces", () => {
  it("are saved before their replica truncates them", () => {
    const { world, client, machine, produce, kept, electUncleanly } = withStaleReplica();
    electUncleanly();
    produce(["new"]);
    machine(1).start();
    world.until(() => world.isr(TOPIC, 2).length === 2);
    machine(1).powerCut();
    expect([kept(1), kept(2), client.consume(TOPIC)]).toEqual([LATE, [], [...EARLY, "new"]]);
    expect(world.fatal).toEqual([]);
  });

  it("are kept with their whole log if they cannot be copied", () => {
    const { world, machine, produce, kept, electUncleanly } = withStaleReplica();
    electUncleanly();
    produce(["new"]);
    machine(1).disk.plant({ on: "write", path: "-stray/", code: "EIO" });
    machine(1).start();
    world.until(() => world.isr(TOPIC, 2).length === 2);
    world.queue.runFor(5000);
    expect(kept(1)).toEqual(expect.arrayContaining(LATE));
  });

  it("are kept if the election completes a move away from their node", () => {
    const { world, client, machine, kept, electUncleanly } = setup([1]);
    machine(1).kill();
    world.queue.runFor(3000);
    const topics = [{ name: TOPIC, partitions: [{ partitionIndex: 0, replicas: [2] }] }];
    const moved = client.request(4, alterPartitionReassignments, { topics, timeoutMs: 5000 })!;
    expect(moved.responses[0]!.partitions[0]!.errorCode).toBe(errorCodes.NONE);
    electUncleanly();
    machine(1).start();
    world.until(() => !machine(1).disk.exists(`/data/${TOPIC}-0`));
    world.queue.runFor(1000);
    expect(kept(1)).toEqual(EARLY);
  });
});

describe("a node whose journal and checkpoint are lost", () => {
  const lose = ({ world, machine }: ReturnType<typeof setup>) => {
    // The segments are written at most a second after the journal.
    world.queue.runFor(1100);
    machine(1).kill();
    for (const name of ["journal", "checkpoint", "checkpoint.copy"]) machine(1).disk.remove(`/data/${name}`);
    machine(1).start();
  };

  it("rejoins the ISR without a stray directory", () => {
    const rig = setup([1, 2]);
    lose(rig);
    rig.produce(LATE);
    rig.world.until(() => rig.world.isr(TOPIC, 2).length === 2);
    expect([rig.kept(1), rig.client.consume(TOPIC)]).toEqual([[], [...EARLY, ...LATE]]);
  });

  it("does not lead automatically, and wins the unclean election with its rebuilt log", () => {
    const rig = setup([1, 2]);
    rig.machine(2).kill();
    rig.produce(LATE);
    lose(rig);
    rig.machine(2).start();
    rig.electUncleanly();
    expect(rig.client.consume(TOPIC)).toEqual([...EARLY, ...LATE]);
    expect(rig.world.fatal).toEqual([]);
  });
});

it("a learner rejoins the only voter after that has lost its journal", () => {
  const world = new TestCluster({ seed: 1, knobs: { nodeCount: 2, joinersVote: false, broker: { voters: [1] } } });
  world.startAll();
  const client = new TestClient(world);
  client.createTopic(TOPIC);
  client.produceAcked(TOPIC, EARLY);
  world.queue.runFor(1100);
  for (const node of [2, 1]) world.cluster.machine(node).kill();
  world.cluster.machine(1).disk.remove("/data/journal");
  world.startAll();
  expect(world.cluster.inspect(2)!.voting.quorum.configuration).toMatchObject({ voters: [1], learners: [2] });
  // The high watermark needs the follower.
  world.eventually(() => client.consume(TOPIC).length > 0);
  expect([client.consume(TOPIC), world.fatal]).toEqual([EARLY, []]);
});

it("an unclean election leaves logs in place whose first batch is lost", () => {
  const { world, client, machine } = setup([1, 2]);
  for (const node of [1, 2]) machine(node).terminate();
  world.queue.runFor(40_000);
  for (const node of [1, 2]) {
    machine(node).disk.remove(`/data/${TOPIC}-0/00000000000000000000.log`);
    machine(node).start();
  }
  world.queue.runFor(5000);
  const topicPartitions = [{ topic: TOPIC, partitions: [0] }];
  const response = client.request(4, electLeaders, { electionType: 1, topicPartitions, timeoutMs: 5000 })!;
  expect(response.replicaElectionResults[0]!.partitionResult[0]!.errorCode).toBe(
    errorCodes.ELIGIBLE_LEADERS_NOT_AVAILABLE,
  );
  const names = [1, 2].flatMap((node) => machine(node).disk.list("/data"));
  expect(names.filter((name) => name.startsWith(`${TOPIC}-0`))).toEqual([`${TOPIC}-0`, `${TOPIC}-0`]);
});
