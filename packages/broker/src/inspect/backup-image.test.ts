import { expect, test } from "vitest";
import { storedTopic, unacknowledgedLoss, withStoredTopics } from "../metadata/index.ts";
import { TestCluster, TOPIC_ID } from "../metadata/testing/cluster.ts";
import { advanceCounters } from "./advance-counters.ts";
import { decodeBackupImage, encodeBackupImage } from "./backup-image.ts";

test("a restored cluster has the losses that were open at its restore point", () => {
  const cluster = new TestCluster().register(1).topicOn(1);
  const restoredLoss = () => {
    const { topics } = advanceCounters(decodeBackupImage(encodeBackupImage(cluster.image)), 0);
    return unacknowledgedLoss(topics.get(TOPIC_ID)!.partitions[0]!);
  };
  cluster.truncate(1, 7);
  expect(restoredLoss()).toEqual({ partition: 0, leaderEpoch: 1, firstOffset: 7, isOpen: true });
  cluster.do({ kind: "acknowledgeLosses", losses: [{ topicId: TOPIC_ID, partition: 0, leaderEpoch: 1 }] });
  expect(restoredLoss()).toBeNull();
});

test.each([false, true])(
  "a restore omits the throttle of a move, but not that of all replicas (deleted: %s)",
  (isDeleted) => {
    const cluster = new TestCluster().register(1).topicOn(1);
    if (isDeleted) cluster.do({ kind: "deleteTopic", topicId: TOPIC_ID, timeMs: 1 });
    const kept = { "leader.replication.throttled.replicas": "*", "retention.ms": "5" };
    const all = { ...kept, "follower.replication.throttled.replicas": "0:4,1000000000:4,2000000000:1" };
    const topic = { ...storedTopic(cluster.image, TOPIC_ID)!, configs: new Map(Object.entries(all)) };
    const restored = decodeBackupImage(encodeBackupImage(withStoredTopics(cluster.image, [topic])));
    expect(Object.fromEntries(storedTopic(restored, TOPIC_ID)!.configs)).toEqual(kept);
    expect(restored.topics.has(TOPIC_ID)).toBe(!isDeleted);
  },
);
