import { STANDARD_TOPIC_CONFIG } from "@chronik/broker";
import { SeededRandom } from "@chronik/wal/testing";
import { describe, expect, it } from "vitest";
import { corruptSegment, type SegmentCorruption } from "../scenario/bit-rot.ts";
import { TestClient } from "./testing/test-client.ts";
import { TestCluster } from "./testing/test-cluster.ts";

const TOPIC = "t";
const DIRECTORY = `/data/${TOPIC}-0`;
const SEGMENT = `${DIRECTORY}/00000000000000000000.log`;

/** Small segments and frequent checkpoints, so that some data exists only in segments. */
const KNOBS = {
  storage: {
    journal: { fileBytes: 16_384, firstFileBytes: 4096, readyFilesMax: 2, reserveBytes: 512 },
    raftJournal: { fileBytes: 65_536, firstFileBytes: 4096, readyFilesMax: 1 },
    raftFrameBytesMax: 16_384,
    wal: { checkpointBytes: 2048, checkpointIntervalMs: 100 },
  },
  broker: {
    topicDefaults: {
      ...STANDARD_TOPIC_CONFIG,
      minInsyncReplicas: 2,
      segmentBytes: 512,
      segmentMs: 604_800_000,
      messageBytesMax: 1024,
      messageTimestampType: "CreateTime" as const,
      retentionMs: -1,
      retentionBytes: -1,
    },
  },
};

/** Starts a cluster of three with thirty records in a topic led by `leader`. */
function setup(seed: number) {
  const world = new TestCluster({ seed, knobs: KNOBS });
  world.startAll();
  const client = new TestClient(world);
  client.createTopic(TOPIC);
  const acked: string[] = [];
  const produce = (count: number) => {
    for (; count > 0; count--) {
      acked.push(`v${acked.length}`);
      client.produceAcked(TOPIC, [acked.at(-1)!]);
    }
  };
  produce(30);
  world.queue.runFor(500);
  const leader = client.leader(TOPIC, 0)!;
  const waitForFullIsr = () => {
    // The corruption is detected shortly after startup. Until then, the node appears healthy.
    world.queue.runFor(1000);
    world.until(() => world.cluster.readyNodes.length === 3);
    world.until(() => world.cluster.ids.every((id) => world.isr(TOPIC, id).length === 3));
    world.until(() => world.cluster.ids.every((id) => world.replica(id, TOPIC)!.highWatermark === acked.length));
    for (const id of world.cluster.ids) {
      expect(world.replica(id, TOPIC)).toMatchObject({ failed: [], logState: "online", logEndOffset: acked.length });
    }
    expect(client.consume(TOPIC)).toEqual(acked);
  };
  return { world, client, leader, machine: world.cluster.machine(leader), produce, waitForFullIsr };
}

describe("the leader's log", () => {
  it.each<[string, SegmentCorruption]>([
    ["has a flipped bit", { path: SEGMENT, position: 100, mask: 4 }],
    ["is truncated", { path: SEGMENT, lost: "end" }],
    ["is missing a file", { path: SEGMENT, lost: "all" }],
  ])("%s: leadership moves, no corrupt data is served, and the other replicas repair it", (_, rot) => {
    const { world, client, machine, leader, waitForFullIsr } = setup(1);
    machine.kill();
    corruptSegment(machine.disk, rot, new SeededRandom(1));
    machine.start();
    world.queue.runFor(1000);
    world.until(() => world.isr(TOPIC, leader).length === 3);
    // Corruption below the producer snapshot is detected by the first read, which returns an error.
    if (client.leader(TOPIC, 0) === leader) expect(() => client.consume(TOPIC)).toThrow("fetch failed with error 56");
    waitForFullIsr();
    expect(world.replica(leader, TOPIC)!.leader).not.toBe(leader);
    expect(world.fatal).toEqual([]);
  });

  it("is unwritable: leadership moves immediately, and it catches up once the disk works again", () => {
    const { world, machine, leader, produce, waitForFullIsr } = setup(2);
    const lift = machine.disk.plant({ on: "write", path: `${DIRECTORY}/`, code: "EIO" });
    produce(10);
    world.until(() => world.isr(TOPIC, leader).length === 2);
    expect(world.replica(leader, TOPIC)!.failed).toEqual([leader]);
    lift();
    produce(5);
    waitForFullIsr();
    expect(world.fatal).toEqual([]);
  });

  it("has no free space at startup: the node starts anyway, and catches up without loss once there is space", () => {
    const { world, machine, produce, waitForFullIsr } = setup(3);
    // None of these records is in a checkpoint.
    produce(3);
    machine.kill();
    world.until(() => world.cluster.readyNodes.length === 2);
    const lift = machine.disk.plant({ on: "write", path: `${DIRECTORY}/`, code: "ENOSPC" });
    machine.start();
    world.until(() => world.cluster.readyNodes.length === 3);
    produce(5);
    lift();
    waitForFullIsr();
    expect(world.fatal).toEqual([]);
  });
});
