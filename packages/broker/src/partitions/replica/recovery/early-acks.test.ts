import { describe, expect, it } from "vitest";
import { LONG_MAX } from "../../../config/config-definition.ts";
import { createTopic, TestCluster, TOPIC_ID } from "../../../metadata/testing/cluster.ts";
import { MemoryPartitionLog } from "../../../testing/memory-partition-log.ts";
import { RecordingLogger } from "../../../testing/recording-connection.ts";
import { logEarlyAcks, logPossibleLoss, unsyncedReplicas } from "./early-acks.ts";

const OTHER_ID = "00000000000000000000000000000002";

function cluster(flushMessages: string): TestCluster {
  const made = new TestCluster().register(1, 2, 3);
  const configs = [{ name: "flush.messages", value: flushMessages }];
  made.do(
    createTopic({
      assignments: [
        [1, 2],
        [2, 3],
        [2, 1],
      ],
      configs,
    }),
  );
  made.do(createTopic({ name: "safe", topicId: OTHER_ID, assignments: [[1]] }));
  return made;
}

describe("unsyncedReplicas", () => {
  it("lists the local replicas of topics that ever acknowledged early, with their log ends", () => {
    const log = new MemoryPartitionLog();
    const wal = { partition: ({ partition }: { partition: number }) => (partition === 0 ? log : undefined) };
    const relaxed = cluster("100");
    const replicas = [
      { topicId: TOPIC_ID, partition: 0, endOffset: 0 },
      { topicId: TOPIC_ID, partition: 2, endOffset: 0 },
    ];
    expect(unsyncedReplicas(relaxed.image, { self: 1, wal })).toEqual(replicas);
    relaxed.do({ kind: "alterTopicConfigs", topicId: TOPIC_ID, replace: true, changes: [] });
    expect(unsyncedReplicas(relaxed.image, { self: 1, wal })).toEqual(replicas);
    for (const strict of ["1", LONG_MAX]) {
      expect(unsyncedReplicas(cluster(strict).image, { self: 1, wal })).toEqual([]);
    }
  });
});

describe("the log reports", () => {
  it("topics that acknowledge before syncing", () => {
    const logger = new RecordingLogger();
    logEarlyAcks(logger, [
      ...cluster("100").image.topics.values(),
      ...cluster("1").image.topics.values(),
      ...cluster(LONG_MAX).image.topics.values(),
    ]);
    expect(logger.lines).toHaveLength(1);
  });

  it("partitions that the last replica leads after possibly losing records", () => {
    const { image } = cluster("100");
    const topic = image.topics.get(TOPIC_ID)!;
    const unclean = { requested: false, offers: [], last: { leaderEpoch: 0, endOffset: 7 } };
    const partitions = topic.partitions.map((partition) => ({ ...partition, unclean }));
    const logger = new RecordingLogger();
    logPossibleLoss(logger, { ...image, topics: image.topics.with(TOPIC_ID, { ...topic, partitions }) }, 1);
    expect(logger.lines).toHaveLength(1);
    logPossibleLoss(logger, image, 1);
    expect(logger.lines).toHaveLength(1);
  });
});
