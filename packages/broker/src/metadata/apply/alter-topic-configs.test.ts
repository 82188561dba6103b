import { errorCodes } from "@chronik/kafka-protocol";
import { describe, expect, it } from "vitest";
import { ACKNOWLEDGED_EARLY } from "../acknowledged-early.ts";
import type { AlterTopicConfigs, ConfigChange } from "../command.ts";
import { createTopic, TestCluster, TOPIC_ID } from "../testing/cluster.ts";
import { OLD_LEVELS } from "../testing/old-levels.ts";

type Operation = ConfigChange["operation"];

function alter(
  changes: [name: string, operation: Operation, value?: string][],
  overrides: Partial<AlterTopicConfigs> = {},
): AlterTopicConfigs {
  const made = changes.map(([name, operation, value = ""]) => ({ name, operation, value }));
  return { kind: "alterTopicConfigs", topicId: TOPIC_ID, replace: false, changes: made, ...overrides };
}

function withConfigs(configs: Record<string, string>): TestCluster {
  const cluster = new TestCluster().register(1);
  cluster.do(createTopic({ configs: Object.entries(configs).map(([name, value]) => ({ name, value })) }));
  return cluster;
}

const configsOf = (cluster: TestCluster) => Object.fromEntries(cluster.topic().configs);

describe("alterTopicConfigs", () => {
  it("sets and deletes, and leaves the others and the partitions alone", () => {
    const cluster = withConfigs({ a: "1", b: "2", c: "3" });
    const { partitions } = cluster.topic();
    cluster.do(
      alter([
        ["a", "set", "9"],
        ["b", "delete"],
        ["never", "delete"],
      ]),
    );
    expect(configsOf(cluster)).toEqual({ a: "9", c: "3" });
    expect(cluster.topic().partitions).toBe(partitions);
  });

  it("starts from an empty set when replacing", () => {
    const cluster = withConfigs({ a: "1", b: "2" });
    cluster.do(alter([["b", "set", "3"]], { replace: true }));
    expect(configsOf(cluster)).toEqual({ b: "3" });
    cluster.do(alter([], { replace: true }));
    expect(configsOf(cluster)).toEqual({});
  });

  it("appends to and subtracts from a list, starting from its default", () => {
    const cluster = withConfigs({});
    cluster.do(alter([["list", "append", "x, standard,x"]]));
    expect(configsOf(cluster)).toEqual({ list: "standard,x" });
    cluster.do(alter([["list", "subtract", "standard,absent"]]));
    expect(configsOf(cluster)).toEqual({ list: "x" });
    cluster.do(alter([["list", "subtract", "x"]]));
    expect(configsOf(cluster)).toEqual({ list: "" });
  });

  it("remembers that a topic has acknowledged early, since records may still be unsynced", () => {
    const cluster = withConfigs({ "flush.messages": "1000" });
    const remembered = { [ACKNOWLEDGED_EARLY]: "true" };
    cluster.do(alter([["flush.messages", "set", "9223372036854775807"]]));
    expect(configsOf(cluster)).toEqual({ "flush.messages": "9223372036854775807", ...remembered });
    cluster.do(alter([], { replace: true }));
    expect(configsOf(cluster)).toEqual(remembered);
  });

  it("does so from the feature level at which the maximum value means no early acknowledgments", () => {
    const cluster = new TestCluster().register(1);
    cluster.image = { ...cluster.image, featureLevel: OLD_LEVELS.accidents };
    cluster.do(createTopic({ configs: [{ name: "flush.messages", value: "9223372036854775807" }] }));
    cluster.do(alter([["flush.messages", "delete"]]));
    expect(configsOf(cluster)).toEqual({ "flush.messages": "1" });
    cluster.do({ kind: "setFeatureLevel", level: OLD_LEVELS.kafkaConfigs });
    expect(configsOf(cluster)).toEqual({ "flush.messages": "1", [ACKNOWLEDGED_EARLY]: "true" });
  });

  it("returns the same topic if nothing changes", () => {
    const cluster = withConfigs({ a: "1" });
    const topic = cluster.topic();
    cluster.do(
      alter([
        ["a", "delete"],
        ["a", "set", "1"],
      ]),
    );
    expect(cluster.topic()).toBe(topic);
  });

  it.each<[string, number, AlterTopicConfigs]>([
    ["a deleted topic", errorCodes.UNKNOWN_TOPIC_ID, alter([], { topicId: "f".repeat(32) })],
    ["an append to a non-list", errorCodes.INVALID_CONFIG, alter([["a", "append", "2"]])],
    [
      "all changes if one is invalid",
      errorCodes.INVALID_CONFIG,
      alter([
        ["a", "set", "2"],
        ["bad", "set", "1"],
      ]),
    ],
  ])("rejects %s", (_, error, command) => {
    const cluster = withConfigs({ a: "1" });
    const { topics } = cluster.image;
    const result = cluster.apply(command);
    expect(result.error).toBe(error);
    expect(result.message).not.toBeNull();
    expect(cluster.image.topics).toBe(topics);
  });
});
