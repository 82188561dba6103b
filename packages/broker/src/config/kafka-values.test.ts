/** Unusual values that Apache Kafka 4.4 accepts, and what they mean in Chronik. */
import { expect, it } from "vitest";
import { LEVELS } from "../metadata/feature-level.ts";
import { validateTopicConfigs } from "../metadata/validate-topic-configs.ts";
import { LONG_MAX, NO_LIMIT } from "./config-definition.ts";
import { NODE_CONFIGS, type NodeConfigName } from "./node-configs.ts";

const LONG_MIN = "-9223372036854775808";

it.each<[NodeConfigName, string, unknown]>([
  ["group.min.session.timeout.ms", "0", 1],
  ["group.initial.rebalance.delay.ms", "-1", 0],
  ["group.consumer.migration.policy", " UPGRADE ", "upgrade"],
  ["log.retention.hours", "-2147483648", -1],
  ["log.retention.minutes", "-2", -1],
  ["log.retention.bytes", LONG_MIN, -NO_LIMIT],
  ["log.cleaner.min.cleanable.ratio", "0.10d", 0.1],
  ["log.cleaner.io.max.bytes.per.second", "Infinity", Number.POSITIVE_INFINITY],
  ["compression.gzip.level", "05", 5],
  ["connections.max.reauth.ms", "-1", 0],
  ["queued.max.request.bytes", LONG_MIN, -1],
  ["replica.lag.time.max.ms", "0", 100],
  ["sasl.login.retry.backoff.max.ms", LONG_MAX, NO_LIMIT],
])("reads %s=%s", (name, text, value) => expect(NODE_CONFIGS[name].parse(text)).toEqual({ ok: true, value }));

it.each<[NodeConfigName, string]>([
  ["log.retention.bytes", "-9223372036854775809"],
  ["log.cleaner.min.cleanable.ratio", "NaN"],
  ["log.cleaner.min.cleanable.ratio", "Infinity"],
  ["compression.gzip.level", "00"],
])("rejects %s=%s", (name, text) => expect(NODE_CONFIGS[name].parse(text).ok).toBe(false));

it.each([
  ["compression.gzip.level", "05"],
  ["compression.gzip.level", "-01"],
  ["min.cleanable.dirty.ratio", "0.5f"],
  ["retention.bytes", LONG_MIN],
])("accepts %s=%s for a topic only once every node does", (name, value) => {
  expect(validateTopicConfigs([{ name, value }], LEVELS.oldest - 1)).toContain("is not supported before");
  expect(validateTopicConfigs([{ name, value }], LEVELS.oldest)).toBeNull();
});
