import { SeededRandom, SimDisk, SimScheduler } from "@chronik/wal/testing";
import { expect, it } from "vitest";
import { REQUIRES_CREDENTIALS } from "../config/index.ts";
import { findOpenedListener, setStatement, storedImages } from "../metadata/index.ts";
import { TestCluster } from "../metadata/testing/cluster.ts";
import { AdoptedMetadata } from "./adopted-metadata.ts";
import { decodeBackupImage, encodeBackupImage } from "./backup-image.ts";
import { storedRaftLog } from "./stored-metadata.ts";

const TOPIC_ID = "1".repeat(32);
const NODE = { nodeId: 0, directoryId: "directory", incarnation: "incarnation" };

const topic = (name: string, configs: Record<string, string> = {}) => ({
  name,
  topicId: TOPIC_ID,
  leaderEpochs: [4, 7],
  replicationFactor: 3,
  configs: new Map(Object.entries(configs)),
});

it("creates a metadata log from another broker's state", () => {
  const metadata = new AdoptedMetadata(NODE);
  const configs = { "retention.ms": "1000", "cleanup.policy": "burn", "remote.storage.enable": "true" };
  expect(metadata.addTopic(topic("orders", configs))).toEqual({
    dropped: [
      { name: "cleanup.policy", value: "burn", reason: expect.stringContaining("cleanup.policy=burn") },
      { name: "remote.storage.enable", value: "true", reason: expect.stringContaining("tiered storage") },
    ],
  });
  expect(metadata.addTopic(topic("orders"))).toEqual({ refusal: "topic orders exists" });
  expect(metadata.setNodeConfig("all", "log.retention.ms", "5000")).toBeNull();
  expect(metadata.setNodeConfig("this", "log.dirs", "/kafka")).toMatch(/cannot be changed at runtime/);
  const quota = [{ entityType: "user", entityName: "alice" }];
  expect(metadata.addQuota(quota, "producer_byte_rate", 1000)).toBeNull();
  expect(metadata.addQuota(quota, "cups_of_tea", 3)).toMatch(/unknown quota cups_of_tea/);
  // The other broker's limits may have allowed this value.
  expect(metadata.setGroupConfig("g", "consumer.session.timeout.ms", "90000")).toBeNull();
  expect(metadata.setGroupConfig("g", "consumer.tea", "1")).toMatch(/unknown group configuration/);
  metadata.beginProducerIdsAt(8000);

  const scheduler = new SimScheduler(new SeededRandom(1));
  const disk = new SimDisk(scheduler);
  disk.makeFolder("/data");
  const { defer, timers } = scheduler;
  let result: Error | null | undefined;
  metadata.write({ disk, dataDir: "/data", defer, timers }, (error) => {
    result = error;
  });
  scheduler.drain();
  expect(result).toBeNull();

  const [image] = storedImages(storedRaftLog(disk, "/data"));
  const stored = image!.topics.get(TOPIC_ID)!;
  expect([...stored.configs]).toEqual([["retention.ms", "1000"]]);
  const common = { replicas: [0], isr: [0], leader: 0, replicasWanted: 3 };
  expect(stored.partitions).toMatchObject([
    { ...common, leaderEpoch: 4 },
    { ...common, leaderEpoch: 7 },
  ]);
  expect([...image!.nodes.keys()]).toEqual([0]);
  expect([...image!.groupConfigs.get("g")!.configs]).toEqual([["consumer.session.timeout.ms", "90000"]]);
  expect(image!.nextProducerId).toBe(8000);
  expect(image!.access.clientQuotas.size).toBe(1);
});

it("keeps the feature level of its own cluster, so that an upgrade can still be rolled back", () => {
  const metadata = new AdoptedMetadata(NODE);
  metadata.restore({ ...metadata.image, featureLevel: 18 }, { isSameCluster: true });
  expect(metadata.image.featureLevel).toBe(18);
});

it("a cluster whose clients needed credentials is not restored to an open listener", () => {
  const original = new TestCluster().register(1);
  const changes = [setStatement(new Map([[REQUIRES_CREDENTIALS, "true"]]))];
  original.do({ kind: "alterNodeConfigs", nodeId: 1, replace: false, changes });
  const metadata = new AdoptedMetadata(NODE);
  metadata.restore(decodeBackupImage(encodeBackupImage(original.image)));
  const problemWith = (...openListeners: string[]) =>
    findOpenedListener(metadata.image, { nodeId: NODE.nodeId, openListeners } as never);
  expect([problemWith(), problemWith("PLAINTEXT")]).toEqual([null, expect.stringContaining("allow.anonymous")]);
});
