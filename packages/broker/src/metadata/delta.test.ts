import { describe, expect, it } from "vitest";
import { hasSameLeadership, imageDelta, mayHideRemoval } from "./delta.ts";
import { EMPTY_IMAGE } from "./image.ts";
import { PersistentMap } from "./persistent-map.ts";
import { decodeSnapshot, encodeSnapshot } from "./snapshot-codec.ts";
import { createTopic, TestCluster, TOPIC_ID } from "./testing/cluster.ts";
import { OLD_LEVELS } from "./testing/old-levels.ts";

const NOTHING = {
  topicsCreated: [],
  topicsDeleted: [],
  deletedChanged: [],
  partitionsChanged: [],
  configsChanged: [],
  nodesChanged: [],
  nodeConfigsChanged: [],
};

describe("imageDelta", () => {
  it("is empty if only the applied index changed", () => {
    const { image } = new TestCluster().register(1).topicOn(1);
    expect(imageDelta(image, { ...image, appliedIndex: 99 })).toEqual(NOTHING);
  });

  it("lists nodes and topics that are new, all of them from the empty image", () => {
    const cluster = new TestCluster().register(1).topicOn(1);
    expect(imageDelta(EMPTY_IMAGE, cluster.image)).toEqual({
      ...NOTHING,
      topicsCreated: [cluster.topic()],
      nodesChanged: [{ before: null, after: cluster.node(1) }],
    });
    expect(imageDelta(cluster.image, EMPTY_IMAGE)).toEqual({
      ...NOTHING,
      topicsDeleted: [cluster.topic()],
      nodesChanged: [{ before: cluster.node(1), after: null }],
    });
  });

  it("lists the partitions that changed and no others", () => {
    const cluster = new TestCluster().register(1, 2);
    cluster.do(createTopic({ assignments: [[1], [2]] }));
    const before = cluster.image;
    cluster.fence(2);
    expect(imageDelta(before, cluster.image)).toEqual({
      ...NOTHING,
      partitionsChanged: [
        {
          topic: cluster.topic(),
          before: before.topics.get(TOPIC_ID)!.partitions[1],
          after: cluster.partition(1),
        },
      ],
      nodesChanged: [{ before: before.nodes.get(2), after: cluster.node(2) }],
    });
  });

  it("treats a recreated topic as a deletion and a creation", () => {
    const cluster = new TestCluster().register(1).topicOn(1);
    const before = cluster.image;
    cluster.do({ kind: "deleteTopic", topicId: TOPIC_ID });
    cluster.do(createTopic({ topicId: "f".repeat(32) }));
    const delta = imageDelta(before, cluster.image);
    expect(delta.topicsDeleted.map(({ topicId }) => topicId)).toEqual([TOPIC_ID]);
    expect(delta.topicsCreated.map(({ topicId }) => topicId)).toEqual(["f".repeat(32)]);
  });

  it("lists added partitions and changed configurations", () => {
    const { image } = new TestCluster().register(1).topicOn(1);
    const topic = image.topics.get(TOPIC_ID)!;
    const added = { ...topic.partitions[0]!, partition: 1 };
    const later = { ...topic, partitions: [...topic.partitions, added], configs: new Map([["a", "b"]]) };
    const after = { ...image, topics: PersistentMap.of([[TOPIC_ID, later]]) };
    expect(imageDelta(image, after)).toEqual({
      ...NOTHING,
      partitionsChanged: [{ topic: later, before: null, after: added }],
      configsChanged: [later],
    });
  });
});

describe("mayHideRemoval", () => {
  function afterChanges(change: (cluster: TestCluster) => void): boolean {
    const cluster = new TestCluster().register(1, 2, 3).topicOn(1, 2, 3);
    const before = cluster.partition();
    change(cluster);
    return mayHideRemoval(before, cluster.partition());
  }

  it("is true after a replica was removed and added again", () => {
    expect(afterChanges((cluster) => [cluster.reassign(1, 2), cluster.reassign(1, 2, 3)])).toBe(true);
  });

  // Otherwise two replicas that are being filled could make each other start over indefinitely.
  it("is false after a single change that ends the leader epoch", () => {
    expect(afterChanges((cluster) => cluster.fail(2))).toBe(false);
  });

  it("is false after any number of changes within a leader epoch", () => {
    expect(afterChanges((cluster) => [cluster.changeIsr(1, 2), cluster.changeIsr(1)])).toBe(false);
  });
});

describe("hasSameLeadership", () => {
  function afterChanges(featureLevel: number, change: (cluster: TestCluster) => void): boolean {
    const cluster = new TestCluster().register(1, 2, 3).topicOn(1, 2, 3);
    cluster.image = { ...cluster.image, featureLevel };
    const before = cluster.partition();
    change(cluster);
    expect(cluster.partition().leader).toBe(before.leader);
    const { image } = decodeSnapshot(encodeSnapshot({ image: cluster.image, appliedRequests: [] }));
    expect(image.topics.get(TOPIC_ID)).toEqual(cluster.topic());
    return hasSameLeadership(before, cluster.partition());
  }
  const twoBumps = (cluster: TestCluster) => [cluster.fail(3), cluster.reassign(1, 2)];

  it("is true after any number of epochs under one leader", () => {
    expect(afterChanges(OLD_LEVELS.safeOperations, twoBumps)).toBe(true);
  });

  it("is false if another node has led in between", () => {
    const leadAgain = (cluster: TestCluster) => {
      cluster.fail(3);
      cluster.fence(1);
      cluster.unfence(1);
      cluster.changeIsr(1, 2);
      cluster.fence(2);
      cluster.reassign(1, 2);
    };
    expect(afterChanges(OLD_LEVELS.safeOperations, leadAgain)).toBe(false);
  });

  it("is true only for consecutive epochs below the feature level", () => {
    expect(afterChanges(OLD_LEVELS.shareGroups, (cluster) => cluster.fail(3))).toBe(true);
    expect(afterChanges(OLD_LEVELS.shareGroups, twoBumps)).toBe(false);
  });
});
