import { describe, expect, it } from "vitest";
import { TOPIC_CONFIGS } from "../config/topic-configs.ts";
import { FEATURE_LEVEL } from "./feature-level.ts";
import { OLD_LEVELS } from "./testing/old-levels.ts";
import { validateTopicConfigs } from "./validate-topic-configs.ts";

describe("validateTopicConfigs", () => {
  const validateAt = (featureLevel: number, ...configs: [string, string | null][]) =>
    validateTopicConfigs(
      configs.map(([name, value]) => ({ name, value })),
      featureLevel,
    );
  const validate = (...configs: [string, string | null][]) => validateAt(FEATURE_LEVEL, ...configs);

  it("accepts supported configurations", () => {
    expect(validate()).toBeNull();
    expect(validate(["min.insync.replicas", "2"], ["segment.bytes", "1048576"])).toBeNull();
    expect(validate(["message.timestamp.type", "LogAppendTime"], ["max.message.bytes", "0"])).toBeNull();
    expect(validate(["retention.ms", "-1"], ["retention.bytes", "0"])).toBeNull();
  });

  it.each(["delete", "compact", "compact,delete", " delete , compact "])("accepts cleanup.policy=%s", (policy) => {
    expect(validate(["cleanup.policy", policy])).toBeNull();
  });

  it("accepts schema id validation from its feature level on, with the topic name strategy only", () => {
    const enabled = [{ name: "confluent.key.schema.validation", value: "true" }];
    expect(validateTopicConfigs(enabled, OLD_LEVELS.schemaRegistry)).toBeNull();
    expect(validateTopicConfigs(enabled, OLD_LEVELS.schemaRegistry - 1)).toContain("before every node");
    const withStrategy = (name: string) =>
      validate(["confluent.value.subject.name.strategy", `io.confluent.kafka.serializers.subject.${name}`]);
    expect(withStrategy("TopicNameStrategy")).toBeNull();
    expect(withStrategy("RecordNameStrategy")).toContain(".RecordNameStrategy is not supported");
    expect(withStrategy("TopicRecordNameStrategy")).toContain(".TopicRecordNameStrategy is not supported");
  });

  it("accepts the maximum long, meaning no limit, for every long configuration", () => {
    for (const [name, { type }] of Object.entries(TOPIC_CONFIGS)) {
      if (type === "long") expect(validate([name, "9223372036854775807"])).toBeNull();
    }
  });

  it("rejects conflicting values, except at feature levels that accepted them", () => {
    const lags: [string, string][] = [
      ["min.compaction.lag.ms", "1001"],
      ["max.compaction.lag.ms", "1000"],
    ];
    expect(validate(...lags)).toBe(
      "min.compaction.lag.ms=1001 is more than max.compaction.lag.ms=1000: no record could be compacted in time",
    );
    expect(validateAt(OLD_LEVELS.accidents, ...lags)).toBeNull();
  });

  it.each([
    ["cleanup.policy", "compress", "cleanup.policy=compress must be delete or compact, or both"],
    ["min.cleanable.dirty.ratio", "1.5", "min.cleanable.dirty.ratio=1.5 must be a number from 0 to 1"],
    ["retention.ms", "-2", "retention.ms=-2 must be an integer from -1 to 9223372036854775807"],
    [
      "compression.type",
      "brotli",
      "compression.type=brotli must be producer or uncompressed or gzip or snappy or lz4 or zstd",
    ],
    [
      "leader.replication.throttled.replicas",
      "all",
      "leader.replication.throttled.replicas=all must be * or a list of partition:node",
    ],
    ["segment.ms", "0", "segment.ms=0 must be an integer from 1 to 9223372036854775807"],
    ["min.insync.replicas", "0", "min.insync.replicas=0 must be an integer from 1 to 2147483647"],
    ["min.insync.replica", "1", "unknown topic configuration min.insync.replica; did you mean min.insync.replicas?"],
    ["toString", "1", "unknown topic configuration toString"],
    ["segment.bytes", null, "segment.bytes has no value"],
  ])("rejects %s=%s", (name, value, message) => expect(validate([name, value])).toBe(message));

  it("validates like older versions at their feature levels", () => {
    expect(validateAt(2, ["retention.ms", " -1"], ["segment.bytes", "1048576"])).toBeNull();
    expect(validateAt(2, ["retention.ms", "1000"])).toBe(
      "retention.ms=1000 is not supported before every node is up and runs this version, and the upgrade is finalized",
    );
    expect(validateAt(3, ["retention.ms", "1000"])).toBeNull();
    expect(validateAt(4, ["message.timestamp.after.max.ms", "1000"])).toMatch("not supported before every node");
    for (const config of [
      ["flush.ms", "1000"],
      ["compression.type", "gzip"],
      ["cleanup.policy", ""],
      ["retention.ms", "9223372036854775807"],
    ] satisfies [string, string][]) {
      expect(validateAt(5, config)).toMatch("not supported before every node");
      expect(validateAt(OLD_LEVELS.kafkaConfigs, config)).toBeNull();
    }
    expect(validateAt(5, ["flush.messages", "9223372036854775807"])).toBeNull();
    expect(validateAt(5, ["retention.ms", "1000"], ["message.timestamp.before.max.ms", "1000"])).toBeNull();
  });

  it("rejects a duplicate name", () => {
    expect(validate(["segment.bytes", "1048576"], ["segment.bytes", "1048576"])).toBe("segment.bytes is given twice");
  });
});
