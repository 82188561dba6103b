import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect, it, onTestFinished } from "vitest";
import type { KafkaReplica } from "../source/kafka-log-dir.ts";
import { CONFIG_RESOURCE, KafkaMetadata } from "../source/kafka-metadata.ts";
import { type KafkaSource, mayLack } from "../source/kafka-source.ts";
import type { MetadataRecord } from "../source/metadata-records.ts";
import { adoptMetadata } from "./adopt-metadata.ts";
import { findLosses } from "./losses.ts";

const NODE = { nodeId: 1, directoryId: "directory", incarnation: "1".repeat(32) };
const SUPPLIED = { described: new Map(), brokerDefaults: new Map() };

function replicaOf(nodeId: number, own: Partial<KafkaReplica> = {}, isClean = true): KafkaReplica {
  const offsets = { logStartOffset: null, settledOffset: 0, recoveryPoint: 0, epochs: [] };
  return { topic: "orders", partition: 0, path: "", owner: { nodeId, isClean }, topicId: null, ...offsets, ...own };
}

/** Returns the losses of a KRaft broker whose log of `orders` has one segment, at offset 100. */
function problemsWith(records: readonly MetadataRecord[], logStartOffset: number | null = null): string[] {
  const path = mkdtempSync(join(tmpdir(), "chronik-losses-"));
  onTestFinished(() => rmSync(path, { recursive: true }));
  writeFileSync(join(path, "00000000000000000100.log"), "");
  const metadata = new KafkaMetadata();
  for (const record of records) metadata.take(record);
  const partitions = [{ replica: replicaOf(1, { path, logStartOffset }), mayLackRecords: false, leaderEpoch: 0 }];
  const topics = [{ name: "orders", topicId: "2".repeat(32), partitions, replicationFactor: 1 }];
  const source: KafkaSource = { directories: [], clusterId: null, metadata, topics, brokerCount: 1, strays: [] };
  const { topicConfigs, losses } = adoptMetadata(source, NODE, SUPPLIED);
  const checked = { source, missingTopics: [], uncountedTopics: [], unconfirmedTopics: [] };
  return [...findLosses(checked, topicConfigs, SUPPLIED), ...losses].map(({ problem }) => problem);
}

function config(resource: "topic" | "broker", name: string, value: string): MetadataRecord {
  const resourceName = resource === "topic" ? "orders" : "1";
  return { kind: "config", resourceType: CONFIG_RESOURCE[resource], resourceName, name, value };
}

const TIERED = config("topic", "remote.storage.enable", "true");
const times = { issueTimestamp: 0, maxTimestamp: 0, expirationTimestamp: 0 };
const deny = { resourceType: 2, resourceName: "orders", patternType: 3, host: "*", operation: 3, permissionType: 2 };

it.each<[string, MetadataRecord]>([
  ["INCOMPLETE: the oldest records of orders-0 may exist only in Kafka's tiered storage", TIERED],
  ["UNCHECKED: the cleanup policy of orders is unknown", config("topic", "retention.bytes", "1000")],
  ["OMITTED: one ACL", { kind: "acl", id: "1", principal: "mallory", ...deny }],
  [
    "OMITTED: 1 delegation token",
    { kind: "delegationToken", tokenId: "t", owner: "", requester: "", renewers: [], ...times },
  ],
  [
    "OMITTED: listener.name.ssl.ssl.truststore.location",
    config("broker", "listener.name.ssl.ssl.truststore.location", "/ca"),
  ],
  [
    "OMITTED: listener.name.sasl.plain.sasl.jaas.config",
    config("broker", "listener.name.sasl.plain.sasl.jaas.config", ""),
  ],
])("finds %s", (problem, record) => {
  expect(problemsWith([record])).toEqual([expect.stringContaining(problem)]);
});

it("finds no loss in settings on which neither records nor access depend, or if the disk has all records", () => {
  const harmless = [
    config("topic", "vendor.setting", "1"),
    config("broker", "listener.name.ssl.ssl.keystore.location", "/key"),
  ];
  expect(problemsWith(harmless)).toEqual([]);
  expect(problemsWith([TIERED], 100)).toEqual([]);
});

it("trusts an in-sync replica of a broker that has crashed only together with all others", () => {
  const state = {
    replicas: [1, 2],
    isr: [1, 2],
    removingReplicas: [],
    eligibleLeaderReplicas: null,
    lastKnownElr: null,
    leaderEpoch: 0,
  };
  const crashed = (nodeId: number) => replicaOf(nodeId, {}, false);
  const found = [[replicaOf(1)], [crashed(1)], [crashed(1), crashed(2)]];
  expect(found.map((replicas) => mayLack(replicas, state))).toEqual([false, true, false]);
});
