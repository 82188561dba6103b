import { expect, it } from "vitest";
import type { BrokerOptions } from "../config/broker-options.ts";
import { STANDARD_TOPIC_CONFIG } from "../config/effective-topic-config.ts";
import { RecordingLogger } from "../testing/recording-connection.ts";
import { FEATURE_LEVEL } from "./feature-level.ts";
import { ALL_NODES, EMPTY_IMAGE, type MetadataImage } from "./image.ts";
import { LiveConfig } from "./live-config.ts";
import { TestCluster } from "./testing/cluster.ts";

const options = {
  nodeId: 1,
  topicDefaults: STANDARD_TOPIC_CONFIG,
  nodeConfigs: new Map() as BrokerOptions["nodeConfigs"],
  logCleaner: { keyBytesMax: 1, backoffMs: 1 },
} as BrokerOptions;

function imageWith(...configs: [nodeId: number, name: string, value: string][]): MetadataImage {
  const nodeConfigs = new Map(configs.map(([nodeId, name, value]) => [nodeId, new Map([[name, value]])]));
  return { ...EMPTY_IMAGE, featureLevel: FEATURE_LEVEL, nodeConfigs };
}

it("prefers per-node values to cluster-wide values to startup values", () => {
  const config = new LiveConfig(options, new RecordingLogger());
  config.imageChanged(imageWith([ALL_NODES, "log.cleaner.backoff.ms", "7"], [2, "log.retention.ms", "5"]));
  expect(config.logCleaner).toEqual({ keyBytesMax: 1, backoffMs: 7 });
  expect(config.topicDefaults).toEqual(STANDARD_TOPIC_CONFIG);
  config.imageChanged(imageWith([ALL_NODES, "log.retention.ms", "7"], [1, "log.retention.ms", "5"]));
  expect(config.logCleaner).toEqual({ keyBytesMax: 1, backoffMs: 1 });
  expect(config.topicDefaults.retentionMs).toBe(5);
  config.imageChanged(imageWith());
  expect(config.topicDefaults).toEqual(STANDARD_TOPIC_CONFIG);
});

it("keeps the startup value if a stored value is invalid, and logs that once", () => {
  const logger = new RecordingLogger();
  const config = new LiveConfig(options, logger);
  config.imageChanged(imageWith([ALL_NODES, "log.segment.bytes", "1"], [1, "num.partitions", "2"]));
  config.imageChanged(imageWith([ALL_NODES, "log.segment.bytes", "1"]));
  expect(config.topicDefaults).toEqual(STANDARD_TOPIC_CONFIG);
  expect(config.dynamic).toEqual({ node: new Map(), all: new Map() });
  const errors = logger.lines.filter(({ level }) => level === "error");
  expect(errors.map(({ fields }) => fields)).toMatchObject([{ name: "num.partitions" }, { name: "log.segment.bytes" }]);
});

it("applies a node's shorter dynamic retention only if every node has one", () => {
  const { nodes } = new TestCluster().register(1, 2).image;
  const config = new LiveConfig(options, new RecordingLogger());
  config.imageChanged({ ...imageWith([1, "log.retention.ms", "5"]), nodes });
  expect(config.topicDefaults.retentionMs).toBe(STANDARD_TOPIC_CONFIG.retentionMs);
  config.imageChanged({ ...imageWith([1, "log.retention.ms", "5"], [2, "log.retention.ms", "7"]), nodes });
  expect(config.topicDefaults.retentionMs).toBe(7);
});
