/** @module-tag long */

import { STANDARD_TOPIC_CONFIG } from "@chronik/broker";
import { createTopics, electLeaders, errorCodes } from "@chronik/kafka-protocol";
import { describe, expect, it } from "vitest";
import { TestClient } from "./testing/test-client.ts";
import { TestCluster } from "./testing/test-cluster.ts";

const TOPIC = "t";
const DIRECTORY = `/data/${TOPIC}-0`;
const VALUES = Array.from({ length: 30 }, (_, index) => `record-${index}.`);
/** The corruption destroys the last record only. */
const INTACT = VALUES.slice(0, -1);

/** Small segments and frequent checkpoints, so that the journal cannot repair a segment. */
const KNOBS = {
  nodeCount: 5,
  storage: {
    journal: { fileBytes: 16_384, firstFileBytes: 4096, readyFilesMax: 2, reserveBytes: 512 },
    raftJournal: { fileBytes: 65_536, firstFileBytes: 4096, readyFilesMax: 1 },
    raftFrameBytesMax: 16_384,
    wal: { checkpointBytes: 2048, checkpointIntervalMs: 100 },
  },
  broker: { topicDefaults: { ...STANDARD_TOPIC_CONFIG, minInsyncReplicas: 1, segmentBytes: 512, retentionMs: -1 } },
};

/** A partition with {@link VALUES} on the given nodes. The first one leads. */
function setup(brokerIds: number[]) {
  const world = new TestCluster({ seed: 1, knobs: KNOBS });
  world.startAll();
  const client = new TestClient(world);
  const assignments = [{ partitionIndex: 0, brokerIds }];
  const topics = [{ name: TOPIC, numPartitions: -1, replicationFactor: -1, assignments, configs: [] }];
  expect(client.request(4, createTopics, { topics, timeoutMs: 5000 })!.topics[0]!.errorCode).toBe(errorCodes.NONE);
  for (const value of VALUES) client.produceAcked(TOPIC, [value]);
  world.queue.runFor(500);
  const machine = (node: number) => world.cluster.machine(node);
  const files = (node: number) => [...machine(node).disk.files()].filter(([path]) => path.startsWith(DIRECTORY));
  return {
    world,
    client,
    machine,
    directories: (node: number, suffix: string) =>
      machine(node)
        .disk.list("/data")
        .filter((name) => name.endsWith(suffix)),
    /** Stops the node and truncates its last segment. */
    corrupt(node: number): void {
      machine(node).kill();
      const segments = files(node).filter(([path]) => path.startsWith(`${DIRECTORY}/`) && path.endsWith(".log"));
      const [path, bytes] = segments.sort(([one], [other]) => one.localeCompare(other)).at(-1)!;
      machine(node).disk.place(path, bytes.slice(0, -5));
    },
    /** The records in the partition's directories on the node, including the retained and the stray ones. */
    stored(node: number): string[] {
      const text = files(node)
        .map(([, bytes]) => Buffer.from(bytes).toString("latin1"))
        .join();
      return VALUES.filter((value) => text.includes(value));
    },
    electUncleanly(): number {
      const topicPartitions = [{ topic: TOPIC, partitions: [0] }];
      const response = client.request(4, electLeaders, { electionType: 1, topicPartitions, timeoutMs: 5000 })!;
      return response.replicaElectionResults[0]!.partitionResult[0]!.errorCode;
    },
  };
}

describe("the last copy of a partition", () => {
  it("survives on a corrupt follower whose leader has lost its disk, and wins the unclean election", () => {
    const { world, client, machine, corrupt, stored, electUncleanly } = setup([3, 1]);
    corrupt(1);
    machine(1).start();
    world.until(() => world.replica(1, TOPIC)?.logState === "online");
    // Node 1 has started an empty log. The leader dies before it has sent anything.
    machine(3).kill();
    world.queue.runFor(500);
    machine(1).powerCut();
    machine(3).wipe();
    machine(1).start();
    machine(3).start();
    world.queue.runFor(10_000);
    expect(stored(1)).toEqual(INTACT);
    expect(electUncleanly()).toBe(errorCodes.NONE);
    world.until(() => world.isr(TOPIC, 1).length === 2);
    expect(client.consume(TOPIC)).toEqual(INTACT);
    expect(world.fatal).toEqual([]);
  });

  it("stays in quarantine while the leader in the metadata is dead, and wins the unclean election", () => {
    const { world, client, machine, corrupt, stored, electUncleanly } = setup([3, 1]);
    for (const node of [2, 3, 4, 5]) machine(node).kill();
    corrupt(1);
    for (const node of [1, 2, 4, 5]) machine(node).start();
    world.queue.runFor(30_000);
    expect(stored(1)).toEqual(INTACT);
    expect(world.replica(1, TOPIC)).toMatchObject({ logState: "quarantined", failed: [1] });
    expect(electUncleanly()).toBe(errorCodes.NONE);
    expect(client.consume(TOPIC)).toEqual(INTACT);
  });

  it("is not elected as if it were complete after a restart in the middle of its restore", () => {
    const { world, client, machine, corrupt, directories, electUncleanly } = setup([1]);
    corrupt(1);
    machine(1).start();
    world.until(() => world.replica(1, TOPIC)?.failed.length === 1);
    const lift = machine(1).disk.plant({ on: "open", path: "-retained/0", code: "EIO" });
    expect(electUncleanly()).toBe(errorCodes.ELIGIBLE_LEADERS_NOT_AVAILABLE);
    expect(directories(1, "-retained")).toHaveLength(1);
    machine(1).kill();
    lift();
    machine(1).start();
    world.queue.runFor(5000);
    expect(world.replica(1, TOPIC)).toMatchObject({ leader: -1, failed: [], logEndOffset: 0 });
    expect(electUncleanly()).toBe(errorCodes.NONE);
    expect(client.consume(TOPIC)).toEqual(INTACT);
  });

  it("is kept by a follower whose leader was elected with an empty disk", () => {
    const { world, client, machine, stored, directories, electUncleanly } = setup([3, 1]);
    machine(1).kill();
    world.until(() => world.isr(TOPIC, 3).length === 1);
    machine(3).kill();
    machine(3).wipe();
    machine(3).start();
    world.queue.runFor(10_000);
    expect(electUncleanly()).toBe(errorCodes.NONE);
    client.produceAcked(TOPIC, ["new"]);
    machine(1).start();
    world.until(() => world.isr(TOPIC, 3).length === 2);
    world.queue.runFor(1000);
    expect([stored(1), directories(1, "-stray").length]).toEqual([VALUES, 1]);
    expect(client.consume(TOPIC)).toEqual(["new"]);
  });

  it("is not needed if the leader is healthy: the old log is deleted when the new one has caught up", () => {
    const { world, machine, corrupt, stored, directories } = setup([3, 1]);
    corrupt(1);
    machine(1).start();
    world.until(() => directories(1, "-retained").length === 1);
    world.until(() => directories(1, "-retained").length === 0);
    expect([stored(1), world.isr(TOPIC, 3), directories(1, "-stray")]).toEqual([VALUES, [3, 1], []]);
  });
});
