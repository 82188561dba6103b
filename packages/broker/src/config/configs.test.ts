import { describe, expect, it } from "vitest";
import { levelOfConfig } from "../metadata/config-level.ts";
import { FEATURE_LEVEL, LEVELS } from "../metadata/feature-level.ts";
import { validateTopicConfigs } from "../metadata/validate-topic-configs.ts";
import { AGREED_CONFIGS } from "./agreed-configs.ts";
import type { ConfigDefinition } from "./config-definition.ts";
import { describeTopicConfigs } from "./describe-configs.ts";
import { foreignNodeConfig } from "./foreign-node-configs.ts";
import { GROUP_CONFIGS } from "./group-configs.ts";
import { isNodeConfigName, NODE_CONFIG_SYNONYMS, NODE_CONFIGS } from "./node-configs.ts";
import { KAFKA_NODE_CONFIGS, KAFKA_TOPIC_CONFIGS } from "./testing/kafka-configs.ts";
import { NODE_SYNONYMS, TOPIC_CONFIGS, type TopicConfigName } from "./topic-configs.ts";
import { TOPIC_SETTINGS } from "./topic-settings.ts";

const tables: [string, Record<string, ConfigDefinition<unknown>>][] = [
  ["TOPIC_CONFIGS", TOPIC_CONFIGS],
  ["NODE_CONFIGS", NODE_CONFIGS],
];

describe.each(tables)("%s", (_, table) => {
  it.each(Object.entries(table))("%s: accepts its own default", (_name, definition) => {
    if (definition.default === null) return expect(definition.doc).not.toBe("");
    expect(definition.parse(definition.default).ok).toBe(true);
  });

  it.each(Object.entries(table))("%s: is documented in full sentences", (_name, definition) => {
    expect(definition.doc).toMatch(/^[A-Z].*\.$/);
  });
});

it("a topic configuration and its node synonym have the same default and accept the same values", () => {
  for (const [name, synonym] of Object.entries(NODE_SYNONYMS)) {
    const topic = TOPIC_CONFIGS[name as TopicConfigName];
    expect(NODE_CONFIGS[synonym].default).toBe(topic.default);
    // The node's value is copied to new topics instead of being inherited.
    if (name !== "unclean.leader.election.enable") expect(NODE_CONFIGS[synonym].parse).toBe(topic.parse);
  }
});

it("no two topic configurations share a member or a node-wide name", () => {
  for (const field of ["member", "nodeName"] as const) {
    const names = Object.values(TOPIC_SETTINGS).flatMap((setting) => setting[field] ?? []);
    expect(names).toEqual([...new Set(names)]);
  }
});

it("a topic configuration with a node-wide default has a member, through which that default applies", () => {
  const unread = Object.entries(TOPIC_SETTINGS).filter(
    ([name, { definition, nodeName, member }]) =>
      nodeName !== null && member === null && !definition.kept && !AGREED_CONFIGS.some((agreed) => agreed === name),
  );
  expect(unread.map(([name]) => name)).toEqual([]);
});

// Nodes that support these levels have been released, and reject any further name. A new setting needs a new level.
it("the level of the previous release gains no topic or group configuration", () => {
  const levels = Object.entries(TOPIC_CONFIGS).map(([name, { default: value }]) => levelOfConfig(name, value));
  expect(levels.filter((level) => level <= LEVELS.oldest)).toHaveLength(49);
  // Group configurations have no `level`, so a new one needs its own check of the feature level.
  expect(Object.keys(GROUP_CONFIGS)).toHaveLength(33);
});

it("no node configuration is also listed as foreign", () => {
  for (const name of Object.keys(NODE_CONFIGS)) expect(foreignNodeConfig(name)).toBeUndefined();
  for (const name of NODE_CONFIG_SYNONYMS.keys()) expect(foreignNodeConfig(name)).toBeUndefined();
});

it("synonyms refer to existing configurations", () => {
  for (const name of NODE_CONFIG_SYNONYMS.values()) expect(isNodeConfigName(name)).toBe(true);
});

describe("a tool that writes back all of Kafka's defaults", () => {
  it.each(KAFKA_TOPIC_CONFIGS)("can set %s=%s on a topic", (name, value) => {
    // Only Kafka's own tests set this.
    if (name === "internal.segment.bytes") return;
    expect(validateTopicConfigs([{ name, value }], FEATURE_LEVEL)).toBeNull();
  });

  it("sees all topic configurations described", () => {
    const names = KAFKA_TOPIC_CONFIGS.map(([name]) => name).filter((name) => name !== "internal.segment.bytes");
    expect(describeTopicConfigs(new Map(), new Map()).map(({ name }) => name)).toEqual(names);
  });

  it.each(KAFKA_NODE_CONFIGS)("can set %s=%s on a node", (given, value) => {
    // Kafka also rejects this default if node.id is set.
    if (given === "broker.id") return;
    const name = NODE_CONFIG_SYNONYMS.get(given) ?? given;
    if (!isNodeConfigName(name)) expect(foreignNodeConfig(name, value ?? "")?.kind).toBe("kept");
    else if (value !== null) expect(NODE_CONFIGS[name].parse(value)).toMatchObject({ ok: true });
  });
});

describe("foreignNodeConfig", () => {
  it.each(["num.replica.fetcher", "lisseners"])("does not recognize %s, which is not a Kafka configuration", (name) => {
    expect(foreignNodeConfig(name)).toBeUndefined();
  });

  it.each([
    ["ssl.engine.factory.class", "org.example.Factory", "unsupported"],
    ["listener.name.a.b.principal.builder.class", "org.example.Builder", "unsupported"],
    ["remote.log.storage.system.enable", "true", "ignored"],
    ["zookeeper.connect", "zookeeper:2181", "unsupported"],
    ["metadata.log.dir", "/disk2", "ignored"],
    ["sasl.kerberos.min.time.before.relogin", "200", "kept"],
    ["transaction.partition.verification.enable", "false", "kept"],
    ["transaction.two.phase.commit.enable", "true", "ignored"],
    ...["OAuthBearerLoginCallbackHandler", "secured.OAuthBearerLoginCallbackHandler"].map((name) => [
      "listener.name.app.oauthbearer.sasl.login.callback.handler.class",
      `org.apache.kafka.common.security.oauthbearer.${name}`,
      "kept",
    ]),
    ["sasl.login.callback.handler.class", "com.example.OAuthBearerLoginCallbackHandler", "unsupported"],
  ])("%s=%s is %s", (name, value, kind) => expect(foreignNodeConfig(name, value)).toMatchObject({ kind }));

  it("does not take a mistyped setting of the backup for one of Kafka's", () => {
    expect(foreignNodeConfig("remote.storage.uri")).toBeUndefined();
  });

  it("treats an unspecified value as a non-default value", () => {
    expect(foreignNodeConfig("ssl.provider")).toMatchObject({ kind: "ignored" });
  });
});
