import { describe, expect, it } from "vitest";
import { STANDARD_TOPIC_CONFIG } from "../config/effective-topic-config.ts";
import { partitionConfig } from "../partitions/replica/partition-config.ts";
import { shownTopicConfigs, TRANSACTIONS_TOPIC } from "./internal-topics.ts";
import { createTopic, TestCluster } from "./testing/cluster.ts";

const options = {
  topicDefaults: STANDARD_TOPIC_CONFIG,
  offsetsTopicSegmentBytes: 1000,
  transactions: { topicSegmentBytes: 2000 },
};

function topicOf(internal: { internal?: true }) {
  const cluster = new TestCluster();
  cluster.register(1);
  cluster.do(createTopic({ name: TRANSACTIONS_TOPIC, configs: [], ...internal }));
  return [...cluster.image.topics.values()][0]!;
}

describe("__transaction_state", () => {
  it("is compacted, uncompressed, and kept", () => {
    const config = partitionConfig(options, topicOf({ internal: true }));
    expect(config).toMatchObject({ segmentBytes: 2000, retention: null, compression: { type: "uncompressed" } });
    expect(config.compaction).not.toBeNull();
    expect(Object.fromEntries(shownTopicConfigs(topicOf({ internal: true }), options))).toEqual({
      "cleanup.policy": "compact",
      "compression.type": "uncompressed",
      "segment.bytes": "2000",
    });
  });

  it("is left unchanged if a client created it", () => {
    const config = partitionConfig(options, topicOf({}));
    expect(config).toMatchObject({ segmentBytes: STANDARD_TOPIC_CONFIG.segmentBytes, compaction: null });
    expect(config.retention).not.toBeNull();
    expect(shownTopicConfigs(topicOf({}), options)).toEqual(new Map());
  });
});
