import { describe, expect, it } from "vitest";
import { NO_LIMIT } from "./config-definition.ts";
import { ConfigError } from "./config-error.ts";
import { effectiveTopicConfig, STANDARD_TOPIC_CONFIG } from "./effective-topic-config.ts";
import type { TopicConfig } from "./topic-configs.ts";

const defaults: TopicConfig = { ...STANDARD_TOPIC_CONFIG, minInsyncReplicas: 2 };

describe("effectiveTopicConfig", () => {
  it("uses the node's defaults if the topic has no overrides", () => {
    expect(effectiveTopicConfig(defaults, new Map())).toBe(defaults);
  });

  it("prefers topic overrides to node defaults", () => {
    const own = new Map([
      ["min.insync.replicas", "1"],
      ["message.timestamp.type", "LogAppendTime"],
      ["message.timestamp.after.max.ms", "1000"],
      ["message.timestamp.before.max.ms", "9223372036854775807"],
      ["max.message.bytes", "0"],
      ["segment.bytes", "2097152"],
      ["segment.ms", "60000"],
      ["cleanup.policy", "compact"],
      ["min.cleanable.dirty.ratio", "0.1"],
      ["max.compaction.lag.ms", "9223372036854775807"],
      ["retention.ms", "-1"],
      ["retention.bytes", "4096"],
      ["flush.messages", "1000"],
      ["compression.type", "gzip"],
      ["compression.gzip.level", "9"],
    ]);
    expect(effectiveTopicConfig(defaults, own)).toEqual({
      ...defaults,
      cleanupPolicy: new Set(["compact"]),
      compaction: { ...defaults.compaction, dirtyRatioMin: 0.1, lagMsMax: Number.MAX_SAFE_INTEGER },
      minInsyncReplicas: 1,
      segmentBytes: 2_097_152,
      segmentMs: 60_000,
      messageBytesMax: 0,
      messageTimestampType: "LogAppendTime",
      messageTimestampAfterMaxMs: 1000,
      messageTimestampBeforeMaxMs: Number.MAX_SAFE_INTEGER,
      retentionMs: -1,
      retentionBytes: 4096,
      flushMessages: 1000,
      localRetentionMs: -2,
      localRetentionBytes: -2,
      compression: { type: "gzip", gzipLevel: 9, zstdLevel: 3 },
    });
  });

  it("gives the members that a program for release 0.4 omits their defaults", () => {
    const released: TopicConfig = {
      minInsyncReplicas: 2,
      segmentBytes: 1_073_741_824,
      segmentMs: 604_800_000,
      messageBytesMax: 1_048_588,
      flushMessages: NO_LIMIT,
      retentionMs: 604_800_000,
      retentionBytes: -1,
      messageTimestampType: "CreateTime",
      cleanupPolicy: new Set(["delete"]),
      compaction: { dirtyRatioMin: 0.5, lagMsMin: 0, lagMsMax: NO_LIMIT, deleteRetentionMs: 86_400_000 },
    };
    expect(effectiveTopicConfig(released, new Map())).toEqual(defaults);
    expect(effectiveTopicConfig(released, new Map([["segment.ms", "5"]]))).toEqual({ ...defaults, segmentMs: 5 });
  });

  it("applies Kafka 3's timestamp difference to both current limits, unless they are set or it is unlimited", () => {
    const timestamps = (...own: [string, string][]) => {
      const config = effectiveTopicConfig(defaults, new Map(own));
      return [config.messageTimestampBeforeMaxMs, config.messageTimestampAfterMaxMs];
    };
    const name = "message.timestamp.difference.max.ms";
    expect(timestamps([name, "5"])).toEqual([5, 5]);
    expect(timestamps([name, "5"], ["message.timestamp.after.max.ms", "7"])).toEqual([5, 7]);
    expect(timestamps([name, "9223372036854775807"])).toEqual([NO_LIMIT, 3_600_000]);
  });

  it("ignores configurations that a newer version may have set", () => {
    expect(effectiveTopicConfig(defaults, new Map([["from.the.future", "1"]]))).toEqual(defaults);
  });

  it("throws if the metadata contains an invalid value", () => {
    expect(() => effectiveTopicConfig(defaults, new Map([["min.insync.replicas", "lots"]]))).toThrow(ConfigError);
  });
});
