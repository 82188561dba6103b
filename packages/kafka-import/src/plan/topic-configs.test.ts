import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, describe, expect, it } from "vitest";
import { CONFIG_RESOURCE, KafkaMetadata } from "../source/kafka-metadata.ts";
import { readBrokerDefaults } from "./broker-defaults.ts";
import { readDescribedConfigs } from "./described-configs.ts";
import { chooseTopicConfigs } from "./topic-configs.ts";

const directory = mkdtempSync(join(tmpdir(), "chronik-topic-configs-"));
afterAll(() => rmSync(directory, { recursive: true }));

function save(content: string | Buffer): string {
  const path = join(directory, "saved.txt");
  writeFileSync(path, content);
  return path;
}

function read(content: string | Buffer) {
  const { overrides, inherited } = readDescribedConfigs([save(content)]).get("orders")!;
  return { overrides: Object.fromEntries(overrides), inherited: Object.fromEntries(inherited) };
}

const OVERRIDES = { "cleanup.policy": "compact,delete", "leader.replication.throttled.replicas": "0:1,1:2" };
const OVERRIDE_LINES = `\
  cleanup.policy=compact,delete sensitive=false synonyms={DYNAMIC_TOPIC_CONFIG:cleanup.policy=compact,delete, \
DEFAULT_CONFIG:log.cleanup.policy=delete}
  leader.replication.throttled.replicas=0:1,1:2 sensitive=false \
synonyms={DYNAMIC_TOPIC_CONFIG:leader.replication.throttled.replicas=0:1,1:2}
`;
const DYNAMIC = `Dynamic configs for topic other are:\nDynamic configs for topic orders are:\n${OVERRIDE_LINES}`;
const ALL = `All configs for topic orders are:
${OVERRIDE_LINES}\
  follower.replication.throttled.replicas= sensitive=false synonyms={}
  retention.ms=2592000000 sensitive=false synonyms={}
  retention.bytes=-1 sensitive=false synonyms={DEFAULT_CONFIG:log.retention.bytes=-1}
  secret=null sensitive=true synonyms={DYNAMIC_TOPIC_CONFIG:secret=null}
`;
const SETTINGS = "cleanup.policy=compact,delete,leader.replication.throttled.replicas=0:1,1:2";

describe("output of kafka-configs", () => {
  const utf16 = (text: string) => Buffer.from(text, "utf16le");

  it.each([
    ["overrides only", DYNAMIC],
    ["--zookeeper", `Configs for topic 'other' are \nConfigs for topic 'orders' are ${SETTINGS}\n`],
    ["Kafka 0.9", `Configs for topics:orders are ${SETTINGS}`],
    ["warnings", `SLF4J: Class path contains multiple SLF4J bindings.\n[2024-01-01 10:00:00,000] WARN x\n${DYNAMIC}`],
    ["CRLF and a byte order mark", `\uFEFF${DYNAMIC.replaceAll("\n", "\r\n")}`],
    ["concatenated files", `\uFEFF${DYNAMIC}\uFEFF${DYNAMIC}`],
    ["UTF-16LE", utf16(`\uFEFF${DYNAMIC}`)],
    ["UTF-16BE", utf16(`\uFEFF${DYNAMIC}`).swap16()],
  ])("is read: %s", (_, content) => {
    expect(read(content)).toEqual({ overrides: OVERRIDES, inherited: {} });
  });

  it("separates inherited values from overrides with --all", () => {
    expect(read(ALL)).toEqual({
      overrides: OVERRIDES,
      inherited: {
        "follower.replication.throttled.replicas": "",
        "retention.ms": "2592000000",
        "retention.bytes": "-1",
      },
    });
  });

  it.each([
    ["", /describes no topic/],
    ["Error while executing config command with args", /line 1: "Error while executing .* is not a topic config/],
    [`${DYNAMIC}Dynamic configs for broker 1 are:`, /line 5: "Dynamic configs for broker 1 are:"/],
    [`${DYNAMIC}  retention.ms=100`, /line 5: "retention.ms=100" .* without wrapping lines/],
    [OVERRIDE_LINES, /line 1: "cleanup.policy=/],
    ["Configs for topic 'orders' are nonsense", /line 1: "nonsense"/],
    [`${DYNAMIC}Configs for topic 'orders' are cleanup.policy=delete`, /line 5: cleanup.policy=delete contradicts/],
    ["\0\0\0", /contains zero bytes .* save it as UTF-8/],
  ])("is rejected if it is not understood: %#", (content, message) => {
    expect(() => read(content)).toThrow(message);
  });

  it.each([
    "Topic: orders\tTopicId: 6aHA52WASc6plERh-0BvoQ\tPartitionCount: 2\tReplicationFactor: 2\tConfigs: retention.ms=1",
    "Topic:orders\tPartitionCount:2\tReplicationFactor:2\tConfigs:",
  ])("may be followed by that of kafka-topics: %#", (heading) => {
    const content = `${DYNAMIC}${heading}
\tTopic: orders\tPartition: 0\tLeader: 1\tReplicas: 1,2\tIsr: 2,1\tElr: N/A\tLastKnownElr: N/A
\tTopic: orders\tPartition: 1\tLeader: none\tReplicas: 1,2\tIsr: \n`;
    const { partitionCount, inSync } = readDescribedConfigs([save(content)]).get("orders")!;
    expect([partitionCount, Object.fromEntries(inSync)]).toEqual([2, { 0: [2, 1], 1: [] }]);
    expect(read(content)).toEqual({ overrides: OVERRIDES, inherited: {} });
  });

  it("is reported if the file is missing", () => {
    expect(() => readDescribedConfigs([join(directory, "missing")])).toThrow(/cannot read .*missing \(ENOENT\)/);
  });
});

describe("server.properties", () => {
  const defaults = (text: string) => readBrokerDefaults(save(`process.roles=broker,controller\n${text}`));

  it.each([
    ["", "604800000"],
    ["log.retention.hours=-1", "-1"],
    ["log.retention.hours=1\nlog.retention.minutes=2", "120000"],
    ["log.retention.hours=1\nlog.retention.ms=5 ", "5"],
  ])("with %j has retention.ms=%s", (text, retentionMs) => {
    expect(defaults(text).get("retention.ms")).toBe(retentionMs);
  });

  it("is rejected if a value is invalid or the file is not a broker's", () => {
    expect(() => defaults("log.retention.hours=long")).toThrow("log.retention.hours=long must be an integer");
    expect(() => defaults("log.cleanup.policy=keep")).toThrow("log.cleanup.policy=keep must be");
    expect(() => readBrokerDefaults(save("process.roles=controller"))).toThrow("does not set process.roles=broker");
  });
});

describe("an imported topic", () => {
  function choose(metadata: KafkaMetadata | null, files: { described?: string; properties?: string } = {}) {
    const described = readDescribedConfigs(files.described === undefined ? [] : [save(files.described)]);
    const brokerDefaults =
      files.properties === undefined
        ? new Map()
        : readBrokerDefaults(save(`process.roles=broker\n${files.properties}`));
    return Object.fromEntries(chooseTopicConfigs("orders", metadata, { described, brokerDefaults }).configs);
  }

  function kraft(...configs: [resource: "topic" | "broker", resourceName: string, name: string, value: string][]) {
    const metadata = new KafkaMetadata();
    for (const [resource, resourceName, name, value] of configs) {
      metadata.take({ kind: "config", resourceType: CONFIG_RESOURCE[resource], resourceName, name, value });
    }
    return metadata;
  }

  it("keeps everything if nothing is known", () => {
    expect(choose(null)).toEqual({ "retention.ms": "-1", "retention.bytes": "-1", "cleanup.policy": "delete" });
    expect(choose(kraft())).toEqual({ "retention.ms": "-1" });
  });

  it("gets unlimited retention for the limits that its overrides leave open", () => {
    expect(choose(null, { described: DYNAMIC })).toEqual({
      ...OVERRIDES,
      "retention.ms": "-1",
      "retention.bytes": "-1",
    });
  });

  it("is not given the delete policy if it has a retention limit of its own", () => {
    const described = "Configs for topic 'orders' are retention.ms=5";
    expect(choose(null, { described })).toEqual({ "retention.ms": "5", "retention.bytes": "-1" });
  });

  it("needs no retention limits if it is only compacted", () => {
    const described = "Configs for topic 'orders' are cleanup.policy=compact";
    expect(choose(null, { described })).toEqual({ "cleanup.policy": "compact" });
  });

  it("keeps inherited values that differ from the built-in defaults", () => {
    expect(choose(null, { described: ALL })).toEqual({ ...OVERRIDES, "retention.ms": "2592000000" });
    expect(choose(kraft(), { properties: "log.retention.hours=-1" })).toEqual({ "retention.ms": "-1" });
    expect(choose(kraft(), { properties: "" })).toEqual({});
  });

  it("prefers the metadata log to the supplied files", () => {
    const properties = "log.retention.ms=1";
    expect(choose(kraft(["topic", "orders", "retention.ms", "9"]), { properties })).toEqual({ "retention.ms": "9" });
    expect(choose(kraft(["broker", "", "log.retention.ms", "9"]), { properties })).toEqual({});
    expect(choose(kraft(["broker", "2", "log.retention.ms", "9"]), { properties })).toEqual({ "retention.ms": "-1" });
  });

  it("does not inherit a size limit while its cleanup policy is unknown", () => {
    const metadata = kraft(["broker", "", "log.retention.bytes", "9"]);
    expect(choose(metadata)).toEqual({ "retention.ms": "-1", "retention.bytes": "-1" });
  });

  it("is rejected if a retention value is invalid", () => {
    const described = "Configs for topic 'orders' are retention.ms=forever";
    expect(() => choose(null, { described })).toThrow(/topic orders: retention.ms=forever must be an integer/);
  });
});
