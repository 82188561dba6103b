import { describe, expect, it } from "vitest";
import {
  CONFIG_SOURCE,
  describeDefaultConfigs,
  describeNodeConfigs,
  describeTopicConfigs,
  type NodeConfigMap,
} from "./describe-configs.ts";
import { NODE_CONFIGS } from "./node-configs.ts";
import { TOPIC_CONFIGS } from "./topic-configs.ts";
import { TOPIC_SETTINGS } from "./topic-settings.ts";

const nodeConfigs: NodeConfigMap = new Map([
  ["min.insync.replicas", { value: "2", source: "static" }],
  ["default.replication.factor", { value: "3", source: "default" }],
  ["node.id", { value: "7", source: "static" }],
]);

it("lists each topic configuration once, sorted by name, and those that Kafka lacks only if they are set", () => {
  const notInKafka = Object.entries(TOPIC_SETTINGS).filter(([, { isInKafka }]) => !isInKafka);
  const own = new Map(notInKafka.map(([name]) => [name, "1"]));
  const names = describeTopicConfigs(own, nodeConfigs).map((config) => config.name);
  expect(names).toEqual(Object.keys(TOPIC_CONFIGS).sort());
  const current = describeTopicConfigs(new Map(), nodeConfigs).map((config) => config.name);
  expect(current).toEqual(names.filter((name) => !own.has(name)));
});

it("shows no node default for flush.messages, because writing it back would allow data loss", () => {
  const flushing: NodeConfigMap = new Map([["log.flush.interval.messages", { value: "10000", source: "static" }]]);
  const described = describeTopicConfigs(new Map(), flushing).find((config) => config.name === "flush.messages");
  expect(described).toMatchObject({ value: "9223372036854775807", source: CONFIG_SOURCE.default });
});

it("orders values as topic override, node setting, default", () => {
  const described = describeTopicConfigs(new Map([["min.insync.replicas", "1"]]), nodeConfigs);
  expect(described.find((config) => config.name === "min.insync.replicas")).toMatchObject({
    value: "1",
    source: CONFIG_SOURCE.dynamicTopic,
    type: 3,
    readOnly: false,
    synonyms: [
      { name: "min.insync.replicas", value: "1", source: CONFIG_SOURCE.dynamicTopic },
      { name: "min.insync.replicas", value: "2", source: CONFIG_SOURCE.staticBroker },
      { name: "min.insync.replicas", value: "2", source: CONFIG_SOURCE.default },
    ],
  });
});

it("names the node synonym if its name differs", () => {
  const described = describeTopicConfigs(new Map(), nodeConfigs).find((config) => config.name === "segment.bytes");
  expect(described).toMatchObject({
    value: "1073741824",
    source: CONFIG_SOURCE.default,
    synonyms: [{ name: "log.segment.bytes", value: "1073741824", source: CONFIG_SOURCE.default }],
  });
});

it("lists every node configuration with its source and whether it is dynamic", () => {
  const described = describeNodeConfigs(nodeConfigs);
  expect(described.map((config) => config.name)).toEqual(expect.arrayContaining(Object.keys(NODE_CONFIGS)));
  const changing = described.filter(({ readOnly }) => !readOnly).map(({ name }) => name);
  expect(changing).toEqual(expect.arrayContaining(["log.segment.bytes", "min.insync.replicas", "num.io.threads"]));
  for (const name of ["node.id", "listeners", "num.partitions"]) expect(changing).not.toContain(name);
  const source = (name: string) => described.find((config) => config.name === name);
  expect(source("node.id")).toMatchObject({ value: "7", source: CONFIG_SOURCE.staticBroker });
  expect(source("default.replication.factor")).toMatchObject({ value: "3", source: CONFIG_SOURCE.default });
  expect(source("broker.rack")).toMatchObject({ value: null, source: CONFIG_SOURCE.default, synonyms: [] });
});

describe("a dynamic configuration", () => {
  const dynamic = { node: new Map([["log.segment.bytes", "3"]]), all: new Map([["log.segment.bytes", "2"]]) };
  const started: NodeConfigMap = new Map([["log.segment.bytes", { value: "1", source: "static" }]]);
  const synonyms = [
    { name: "log.segment.bytes", value: "3", source: CONFIG_SOURCE.dynamicBroker },
    { name: "log.segment.bytes", value: "2", source: CONFIG_SOURCE.dynamicDefaultBroker },
    { name: "log.segment.bytes", value: "1", source: CONFIG_SOURCE.staticBroker },
    { name: "log.segment.bytes", value: "1073741824", source: CONFIG_SOURCE.default },
  ];

  it("overrides the static value, and a per-node value overrides the cluster-wide one", () => {
    const described = describeNodeConfigs(started, dynamic).find(({ name }) => name === "log.segment.bytes");
    expect(described).toMatchObject({ value: "3", source: CONFIG_SOURCE.dynamicBroker, synonyms });
  });

  it("becomes the default for topics", () => {
    const described = describeTopicConfigs(new Map(), started, dynamic).find(({ name }) => name === "segment.bytes");
    expect(described).toMatchObject({ value: "3", source: CONFIG_SOURCE.dynamicBroker, synonyms });
  });

  it("is the only entry when the cluster-wide defaults are requested", () => {
    expect(describeDefaultConfigs(dynamic)).toMatchObject([
      { name: "log.segment.bytes", value: "2", source: CONFIG_SOURCE.dynamicDefaultBroker, synonyms: [synonyms[1]] },
    ]);
  });
});

it("shows each time unit as it was set, and the resulting value on the topic", () => {
  const started: NodeConfigMap = new Map([
    ["log.retention.ms", { value: "7200000", source: "default" }],
    ["log.retention.hours", { value: "2", source: "static" }],
  ]);
  const described = describeNodeConfigs(started).filter(({ name }) => name.startsWith("log.retention."));
  const values = Object.fromEntries(described.map(({ name, value }) => [name, value]));
  expect(values).toMatchObject({ "log.retention.ms": null, "log.retention.minutes": null, "log.retention.hours": "2" });
  const topic = describeTopicConfigs(new Map(), started).find(({ name }) => name === "retention.ms");
  expect(topic).toMatchObject({ value: "7200000", source: CONFIG_SOURCE.default, synonyms: [] });
});
