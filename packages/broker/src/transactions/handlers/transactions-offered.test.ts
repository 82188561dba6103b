import { describe, expect, it } from "vitest";
import { TRANSACTIONS_TOPIC } from "../../metadata/internal-topics.ts";
import { createTopic, TestCluster } from "../../metadata/testing/cluster.ts";
import { RecordingLogger } from "../../testing/recording-connection.ts";
import { TransactionsOffered } from "./transactions-offered.ts";

function setup() {
  const cluster = new TestCluster();
  cluster.register(1);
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

  it("a rejection is logged once a minute", () => {
    const { cluster, clock, logger, offered } = setup();
    cluster.do(createTopic({ name: TRANSACTIONS_TOPIC }));
    for (const nowMs of [0, 1000, 59_999, 60_000]) {
      clock.nowMs = nowMs;
      expect(offered.whyNot("x")).toContain("a client has created a topic");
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
