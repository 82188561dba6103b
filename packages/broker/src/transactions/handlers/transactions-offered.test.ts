import { describe, expect, it } from "vitest";
import { LEVELS } from "../../metadata/feature-level.ts";
import { TRANSACTIONS_TOPIC } from "../../metadata/internal-topics.ts";
import { createTopic, TestCluster } from "../../metadata/testing/cluster.ts";
import { RecordingLogger } from "../../testing/recording-connection.ts";
import { TransactionsOffered } from "./transactions-offered.ts";

function setup() {
  const cluster = new TestCluster();
  cluster.register(1);
  cluster.image = { ...cluster.image, featureLevel: LEVELS.transactions };
  const clock = { nowMs: 0, monotonicMs: () => clock.nowMs };
  const logger = new RecordingLogger();
  const offered = new TransactionsOffered({ image: () => cluster.image, clock, logger });
  return { cluster, clock, logger, offered };
}

describe("transactions are available", () => {
  it("if all nodes support them, with or without their topic", () => {
    const { cluster, offered, logger } = setup();
    expect(offered.whyNot("x")).toBeNull();
    cluster.do(createTopic({ name: TRANSACTIONS_TOPIC, internal: true }));
    expect(offered.whyNot("x")).toBeNull();
    expect(logger.lines).toEqual([]);
  });

  it("not while a node runs an older version, which is logged once a minute", () => {
    const { cluster, clock, logger, offered } = setup();
    cluster.image = { ...cluster.image, featureLevel: LEVELS.kafkaConfigs };
    for (const nowMs of [0, 1000, 59_999, 60_000]) {
      clock.nowMs = nowMs;
      expect(offered.whyNot("x")).toContain("upgrade the others");
    }
    expect(logger.lines).toHaveLength(2);
  });

  it("not while a client-created topic has their topic's name", () => {
    const { cluster, offered } = setup();
    cluster.do(createTopic({ name: TRANSACTIONS_TOPIC }));
    expect(offered.whyNot("x")).toContain("delete it");
    const [topic] = [...cluster.image.topics.values()];
    cluster.do({ kind: "deleteTopic", topicId: topic!.topicId });
    expect(offered.whyNot("x")).toBeNull();
  });
});
