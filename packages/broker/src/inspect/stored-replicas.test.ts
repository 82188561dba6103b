import { metadata } from "@chronik/kafka-protocol";
import { SeededRandom, SimDisk, SimScheduler } from "@chronik/wal/testing";
import { expect, it } from "vitest";
import type { MetadataCommand } from "../metadata/command.ts";
import { SimClient } from "../testing/sim-client.ts";
import { SimNode } from "../testing/sim-node.ts";
import { storeMetadata } from "../testing/store-metadata.ts";
import { storedNodes } from "./stored-nodes.ts";
import { storedReplicas } from "./stored-replicas.ts";

it("returns a partition's replicas without changing the disk", () => {
  const sim = new SimNode({ seed: 1 });
  sim.start();
  const client = new SimClient(sim);
  client.createTopic("t");
  const { topicId } = client.ask(metadata, { topics: [{ name: "t" }] })!.topics[0]!;
  sim.cutPower();
  const before = sim.disk.operations;
  expect(storedReplicas(sim.disk, "/data", { topicId, partition: 0 })).toEqual({ replicas: [1], mayLead: [1] });
  expect(storedReplicas(sim.disk, "/data", { topicId, partition: 1 })).toBeNull();
  expect(storedReplicas(sim.disk, "/data", { topicId: "0".repeat(32), partition: 0 })).toBeNull();
  expect(sim.disk.operations).toBe(before);
});

it("reports a corrupt Raft log", () => {
  const sim = new SimNode({ seed: 1 });
  sim.start();
  new SimClient(sim).createTopic("t");
  sim.cutPower();
  sim.disk.rot("/data/raft/00000000000000000001.journal", 60);
  expect(() => storedReplicas(sim.disk, "/data", { topicId: "0".repeat(32), partition: 0 })).toThrow(
    expect.objectContaining({ code: "journalDamaged" }),
  );
});

const TOPIC_ID = "1".repeat(32);

/** Nodes 1 to 3 hold the topic, and then node 1 is fenced. */
const HISTORY: readonly MetadataCommand[] = [
  ...[1, 2, 3].map((nodeId): MetadataCommand => {
    const identity = {
      nodeId,
      incarnation: `incarnation ${nodeId}`,
      directoryId: `directory ${nodeId}`,
      previousNodeEpoch: 0,
    };
    return { kind: "registerNode", ...identity, endpoints: [], rack: null, failed: [] };
  }),
  {
    kind: "createTopic",
    name: "t",
    topicId: TOPIC_ID,
    partitionCount: -1,
    replicationFactor: -1,
    placementSeed: 0,
    assignments: [[1, 2, 3]],
    configs: [],
  },
  { kind: "fenceNode", nodeId: 1, nodeEpoch: 1 },
];

/** A disk with a Raft log of these commands and the given commit index. */
function diskWith(commands: readonly MetadataCommand[], commit: number): SimDisk {
  const scheduler = new SimScheduler(new SeededRandom(1));
  const disk = new SimDisk(scheduler);
  disk.makeFolder("/data");
  disk.syncFolderNow("/");
  let stored = false;
  const { defer, timers } = scheduler;
  storeMetadata({ disk, dataDir: "/data", defer, timers }, { commands, commit }, (error) => {
    expect(error).toBeNull();
    stored = true;
  });
  scheduler.drain();
  expect(stored).toBe(true);
  return disk;
}

it.each([
  ["committed", 5, [2, 3]],
  ["not known to be committed", 4, [1, 2, 3]],
  ["after a commit index that is older than the topic", 2, [1, 2, 3]],
])("an ISR change that is %s", (_, commit, mayLead) => {
  const key = { topicId: TOPIC_ID, partition: 0 };
  expect(storedReplicas(diskWith(HISTORY, commit), "/data", key)).toEqual({ replicas: [1, 2, 3], mayLead });
});

it("lists the nodes", () => {
  expect(storedNodes(diskWith(HISTORY, 2), "/data")).toEqual([1, 2, 3]);
});

it("a replica that is eligible to lead without being in sync", () => {
  const commands = HISTORY.map((command): MetadataCommand => {
    return command.kind === "registerNode" ? { ...command, minInsyncReplicas: 3 } : command;
  });
  const key = { topicId: TOPIC_ID, partition: 0 };
  expect(storedReplicas(diskWith(commands, 5), "/data", key)).toEqual({ replicas: [1, 2, 3], mayLead: [1, 2, 3] });
});
