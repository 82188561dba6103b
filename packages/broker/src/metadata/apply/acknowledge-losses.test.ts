import { errorCodes } from "@chronik/kafka-protocol";
import { expect, test } from "vitest";
import { LEVELS } from "../feature-level.ts";
import { firstLostOffset, unacknowledgedLoss } from "../log-losses.ts";
import { decodeSnapshot, encodeSnapshot } from "../snapshot-codec.ts";
import { TestCluster, TOPIC_ID } from "../testing/cluster.ts";
import { OLD_LEVELS } from "../testing/old-levels.ts";

function clusterAt(featureLevel: number): TestCluster {
  const cluster = new TestCluster();
  cluster.image = { ...cluster.image, featureLevel };
  return cluster.register(1, 2).topicOn(1);
}

function acknowledge(cluster: TestCluster, leaderEpoch: number): number {
  const losses = [{ topicId: TOPIC_ID, partition: 0, leaderEpoch }];
  return cluster.apply({ kind: "acknowledgeLosses", losses }).refused?.[0]?.error ?? errorCodes.NONE;
}

const lossOf = (cluster: TestCluster) => unacknowledgedLoss(cluster.partition());

test("only the last loss can be acknowledged, which covers the earlier ones and keeps their history", () => {
  const cluster = clusterAt(OLD_LEVELS.safeguards);
  expect([lossOf(cluster), acknowledge(cluster, 0)]).toEqual([null, errorCodes.FENCED_LEADER_EPOCH]);
  cluster.truncate(1, 10);
  cluster.truncate(1, 30);
  expect(acknowledge(cluster, 1)).toBe(errorCodes.FENCED_LEADER_EPOCH);
  expect(lossOf(cluster)).toEqual({ partition: 0, leaderEpoch: 2, firstOffset: 10, isOpen: true });
  expect([acknowledge(cluster, 2), lossOf(cluster)]).toEqual([errorCodes.NONE, null]);
  expect(firstLostOffset(cluster.partition(), 0)).toBe(10);
  cluster.truncate(1, 50);
  expect(acknowledge(cluster, 2)).toBe(errorCodes.FENCED_LEADER_EPOCH);
  expect(lossOf(cluster)).toEqual({ partition: 0, leaderEpoch: 3, firstOffset: 50, isOpen: true });
});

test.each([true, false])("a loss that is acknowledged (%s) stays so through elections, moves and snapshots", (acks) => {
  const cluster = clusterAt(OLD_LEVELS.safeguards);
  cluster.truncate(1, 10);
  if (acks) acknowledge(cluster, 1);
  const before = lossOf(cluster);
  expect(before === null).toBe(acks);
  cluster.restart(1);
  cluster.reassign(1, 2);
  cluster.changeIsr(1, 2);
  cluster.reassign(2);
  expect(cluster.partition()).toMatchObject({ leader: 2, replicas: [2] });
  cluster.image = decodeSnapshot(encodeSnapshot({ image: cluster.image, appliedRequests: [] })).image;
  expect(lossOf(cluster)).toEqual(before);
});

test.each([OLD_LEVELS.shareGroups, OLD_LEVELS.backup])(
  "a loss at level %i is not open, and stores nothing new",
  (level) => {
    const cluster = clusterAt(level);
    cluster.truncate(1, 10);
    expect(cluster.partition()).not.toHaveProperty("lossReview");
    cluster.do({ kind: "setFeatureLevel", level: OLD_LEVELS.safeguards });
    expect(lossOf(cluster)).toEqual({ partition: 0, leaderEpoch: 1, firstOffset: 10, isOpen: false });
    expect([acknowledge(cluster, 1), lossOf(cluster)]).toEqual([errorCodes.NONE, null]);
  },
);

function recordGap(cluster: TestCluster, gapOffset: number): void {
  const { leaderEpoch, sealed: before } = cluster.partition();
  const previousVersion = before?.version ?? 0;
  const sealed = { version: previousVersion + 1, endOffset: 0, lastEpoch: -1, index: "" };
  cluster.do({ kind: "sealRecords", topicId: TOPIC_ID, partition: 0, leaderEpoch, previousVersion, sealed, gapOffset });
}

test("a gap is an open loss that rewinds no position, and an acknowledgment covers no later one", () => {
  const cluster = clusterAt(LEVELS.oldest);
  recordGap(cluster, 20);
  recordGap(cluster, 30);
  cluster.image = decodeSnapshot(encodeSnapshot({ image: cluster.image, appliedRequests: [] })).image;
  expect(acknowledge(cluster, 0)).toBe(errorCodes.FENCED_LEADER_EPOCH);
  expect(lossOf(cluster)).toEqual({ partition: 0, leaderEpoch: 1, firstOffset: 20, isOpen: true, isGap: true });
  expect(firstLostOffset(cluster.partition(), -1)).toBe(Number.POSITIVE_INFINITY);
  expect([acknowledge(cluster, 1), lossOf(cluster)]).toEqual([errorCodes.NONE, null]);
  cluster.truncate(1, 50);
  expect(lossOf(cluster)).toEqual({ partition: 0, leaderEpoch: 1, firstOffset: 50, isOpen: true });
  recordGap(cluster, 5);
  cluster.truncate(1, 40);
  expect(lossOf(cluster)).toEqual({ partition: 0, leaderEpoch: 2, firstOffset: 5, isOpen: true });
});
