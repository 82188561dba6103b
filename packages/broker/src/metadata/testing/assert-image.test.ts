import { describe, expect, it } from "vitest";
import type { MetadataImage, NodeRegistration, PartitionImage } from "../image.ts";
import { PersistentMap } from "../persistent-map.ts";
import { assertImage, assertSuccession } from "./assert-image.ts";
import { TestCluster, TOPIC_ID } from "./cluster.ts";

const { image } = new TestCluster().register(1, 2, 3).topicOn(2, 1);

function withPartition(change: Partial<PartitionImage>): MetadataImage {
  const topic = image.topics.get(TOPIC_ID)!;
  const partitions = [{ ...topic.partitions[0]!, ...change }];
  return { ...image, topics: PersistentMap.of([[TOPIC_ID, { ...topic, partitions }]]) };
}

function withNode(change: Partial<NodeRegistration>): MetadataImage {
  return { ...image, nodes: new Map(image.nodes).set(2, { ...image.nodes.get(2)!, ...change }) };
}

/** A reassignment with only node 2 in sync. */
function moving(adding: readonly number[], removing: readonly number[]): MetadataImage {
  return withPartition({ isr: [2], reassignment: { adding, removing } });
}

describe("assertImage", () => {
  it("accepts a valid image", () => {
    expect(() => assertImage(image)).not.toThrow();
    expect(() => assertImage(withPartition({ isr: [2] }))).not.toThrow();
    expect(() => assertImage(withPartition({ isr: [2], failed: [1] }))).not.toThrow();
    expect(() => assertImage(withPartition({ leader: -1, isr: [2], failed: [2] }))).not.toThrow();
    expect(() => assertImage(moving([1], []))).not.toThrow();
  });

  it.each<[string, MetadataImage]>([
    ["a name without topic", { ...image, topicIdByName: PersistentMap.of([...image.topicIdByName, ["x", TOPIC_ID]]) }],
    ["a topic under another name", { ...image, topicIdByName: PersistentMap.of([["x", TOPIC_ID]]) }],
    ["a node under another id", withNode({ nodeId: 3 })],
    ["a node from the future", withNode({ nodeEpoch: 99 })],
    ["a partition out of place", withPartition({ partition: 1 })],
    ["a replica twice", withPartition({ replicas: [2, 1, 1] })],
    ["an unregistered replica", withPartition({ replicas: [2, 1, 9] })],
    ["an empty ISR", withPartition({ isr: [] })],
    ["an ISR in another order", withPartition({ isr: [1, 2] })],
    ["an ISR beyond the replicas", withPartition({ isr: [2, 1, 3] })],
    ["a leader outside of the ISR", withPartition({ isr: [1] })],
    ["a fenced node in an ISR of two", withNode({ fenced: true })],
    ["a failed leader", withPartition({ isr: [2], failed: [2] })],
    ["a failed replica in an ISR of two", withPartition({ failed: [1] })],
    ["an empty list of failed replicas", withPartition({ failed: [] })],
    ["failed replicas in another order", withPartition({ isr: [2], failed: [1, 2] })],
    ["a failed node that is not a replica", withPartition({ failed: [3] })],
    ["a leader that awaits a directory", withPartition({ awaitsDirectoryId: "x" })],
    ["an offline partition with an ISR of two", withPartition({ leader: -1 })],
    ["an offline partition without reason", withPartition({ leader: -1, isr: [2] })],
    [
      "an offline partition whose awaited directory is present",
      withPartition({ leader: -1, isr: [2], awaitsDirectoryId: "disk-2" }),
    ],
    ["an empty reassignment", moving([], [])],
    ["a replica that is both added and removed", moving([1], [1])],
    ["a reassignment to a node that is no replica", moving([3], [])],
    ["a reassignment that leaves nothing", moving([], [2, 1])],
    ["a reassignment that should have completed", moving([], [1])],
    ["an empty ELR", withPartition({ isr: [2], elr: [] })],
    ["an ELR inside of the ISR", withPartition({ elr: [1] })],
    ["an ELR although the leader commits alone", withPartition({ isr: [2], elr: [1] })],
    ["an eligible replica that has failed", withPartition({ isr: [2], elr: [1], failed: [1] })],
    ["an offline partition with an electable replica", withPartition({ leader: -1, isr: [2], failed: [2], elr: [1] })],
    ["a negative epoch", withPartition({ leaderEpoch: -1 })],
    ["a leader epoch beyond the partition epoch", withPartition({ leaderEpoch: 1 })],
  ])("finds %s", (_, broken) => {
    expect(() => assertImage(broken)).toThrow("does not hold");
  });
});

describe("assertSuccession", () => {
  const later = (broken: MetadataImage): MetadataImage => ({ ...broken, appliedIndex: image.appliedIndex + 1 });

  it("accepts a valid step", () => {
    expect(() => assertSuccession(image, later(image))).not.toThrow();
    expect(() => assertSuccession(image, later(withPartition({ isr: [2], partitionEpoch: 1 })))).not.toThrow();
  });

  it.each<[string, MetadataImage]>([
    ["an index that does not advance", image],
    ["reused producer ids", later({ ...image, nextProducerId: -1 })],
    ["a node that vanishes", later({ ...image, nodes: new Map() })],
    ["a node of an earlier epoch", later(withNode({ nodeEpoch: 0 }))],
    ["a replica that leaves within an epoch", later(withPartition({ replicas: [2], isr: [2], partitionEpoch: 1 }))],
    ["a new replica that is in sync", later(withPartition({ replicas: [2, 1, 3], isr: [2, 3], partitionEpoch: 1 }))],
    ["a change without partition epoch", later(withPartition({ isr: [2] }))],
    ["another leader in the same epoch", later(withPartition({ leader: 1, partitionEpoch: 1 }))],
    ["a leader epoch that jumps", later(withPartition({ leaderEpoch: 2, partitionEpoch: 1 }))],
  ])("finds %s", (_, after) => {
    expect(() => assertSuccession(image, after)).toThrow("does not hold");
  });
});
