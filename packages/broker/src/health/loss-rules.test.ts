import { expect, test } from "vitest";
import { mapPartitions, withLoss } from "../metadata/index.ts";
import { createTopic, TestCluster } from "../metadata/testing/cluster.ts";
import { OLD_LEVELS } from "../metadata/testing/old-levels.ts";
import { describeLosses, hasUnacknowledgedLoss } from "./loss-rules.ts";

function findingsOf({ image }: TestCluster) {
  return describeLosses([...image.topics.values()].filter(hasUnacknowledgedLoss));
}

test.each([
  [OLD_LEVELS.safeguards, true, /chronik log dump --records .* acknowledge the loss$/],
  [OLD_LEVELS.backup, false, /acknowledge the loss$/],
])("a loss recorded at level %i is a problem: %s", (featureLevel, isProblem, advice) => {
  const cluster = new TestCluster().register(1).topicOn(1);
  cluster.image = { ...cluster.image, featureLevel };
  expect(findingsOf(cluster)).toEqual([]);
  cluster.truncate(1, 7);
  expect(findingsOf(cluster)).toMatchObject([
    {
      kind: "lostRecords",
      isProblem,
      topic: "orders",
      message: "topic orders may have lost records in partition 0 from offset 7",
      advice: expect.stringMatching(advice),
      commands: [{ args: ["partitions", "acknowledge-loss", "orders"] }],
    },
  ]);
});

test("losses in all partitions give one short finding per topic, with one command for all", () => {
  const cluster = new TestCluster().register(1).topicOn(1);
  cluster.do(createTopic({ name: "__consumer_offsets", topicId: "2".repeat(32), partitionCount: 50, internal: true }));
  cluster.image = mapPartitions(cluster.image, (each) =>
    withLoss({ ...each, leaderEpoch: 1 }, { endOffset: each.partition === 41 ? 9 : 0 }, OLD_LEVELS.safeguards),
  );
  const commands = [{ args: ["partitions", "acknowledge-loss", "--all"] }];
  const message = expect.stringMatching(/in partitions 0 from offset 0, .*, 41 from offset 9 and 45 more$/);
  expect(findingsOf(cluster)).toMatchObject([
    { topic: "orders", commands },
    { topic: "__consumer_offsets", message, commands },
  ]);
});
