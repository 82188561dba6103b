import { describe, expect, it } from "vitest";
import { FEATURE_LEVEL } from "./feature-level.ts";
import { ALL_NODES, EMPTY_IMAGE } from "./image.ts";
import { MetadataError } from "./metadata-error.ts";
import { decodeSnapshot, encodeSnapshot } from "./snapshot-codec.ts";
import { assertImage } from "./testing/assert-image.ts";
import { createTopic, registerNode, TestCluster, TOPIC_ID } from "./testing/cluster.ts";
import { wire } from "./wire.ts";

function eventfulCluster(): TestCluster {
  const cluster = new TestCluster().register(1, 2, 3);
  cluster.do(registerNode(4, { rack: "r1", machine: 3, endpoints: [] }));
  cluster.do(createTopic({ partitionCount: 5, replicationFactor: 3, configs: [{ name: "a", value: "" }] }));
  cluster.do(createTopic({ name: "lone", topicId: "f".repeat(32), assignments: [[3], [4]] }));
  cluster.restart(3, "new-disk");
  cluster.fail(2);
  cluster.reassign(1, 4);
  cluster.fence(4);
  cluster.do({ kind: "allocateProducerIds", count: 1000 });
  return cluster;
}

const appliedRequests = [
  { requestId: { proposer: 1, incarnation: "a", sequence: 0 }, index: 1 },
  { requestId: { proposer: 2, incarnation: "b", sequence: Number.MAX_SAFE_INTEGER }, index: 9 },
];

describe("a snapshot", () => {
  it("round-trips", () => {
    const { image } = eventfulCluster();
    const decoded = decodeSnapshot(encodeSnapshot({ image, appliedRequests }));
    expect(decoded).toEqual({ image, appliedRequests });
    assertImage(decoded.image);
  });

  it("requires the cluster's feature level", () => {
    const { image } = new TestCluster();
    const bytes = encodeSnapshot({ image, appliedRequests });
    expect(wire.Snapshot.decode(bytes).featureLevel).toBe(FEATURE_LEVEL);
    expect(decodeSnapshot(bytes).image).toEqual(image);
  });

  it("includes a removal that awaits verification", () => {
    const cluster = new TestCluster().register(1, 2).topicOn(1, 2);
    cluster.startReassignment(2);
    const { image } = cluster;
    expect(cluster.partition().reassignment?.needsVerification).toBe(true);
    expect(decodeSnapshot(encodeSnapshot({ image, appliedRequests })).image).toEqual(image);
  });

  it("includes the election state", () => {
    const cluster = new TestCluster();
    for (const nodeId of [1, 2]) cluster.do(registerNode(nodeId, { minInsyncReplicas: 2 }));
    cluster.topicOn(1, 2).fence(2);
    expect(cluster.state).toBe("1@0 [1] eligible 2");
    const bytes = encodeSnapshot({ image: cluster.image, appliedRequests });
    expect(decodeSnapshot(bytes).image).toEqual(cluster.image);
  });

  it("includes dynamic node configurations", () => {
    const cluster = new TestCluster().register(0, 1);
    for (const nodeId of [0, 1, ALL_NODES]) {
      const changes = [{ name: "a", operation: "set", value: String(nodeId) } as const];
      cluster.do({ kind: "alterNodeConfigs", nodeId, replace: false, changes });
    }
    const bytes = encodeSnapshot({ image: cluster.image, appliedRequests });
    expect(decodeSnapshot(bytes).image.nodeConfigs).toEqual(cluster.image.nodeConfigs);
  });

  it("includes the state of a mirror", () => {
    const cluster = new TestCluster().register(1);
    const entries = [{ name: "settings", value: "{}" }];
    cluster.do({ kind: "alterMirror", expected: "", replace: true, entries, promoted: [], skippedSchemaIds: 0 });
    cluster.do(createTopic({ mirror: { sourceTopicId: "a".repeat(32), keepsRecords: true, positions: new Map() } }));
    const position = { leaderEpoch: 0, sourceEpoch: 0, previousSourceEpoch: -1, currentAtMs: 2 ** 41 };
    cluster.do({ kind: "recordMirrorPositions", positions: [{ topicId: TOPIC_ID, partition: 0, ...position }] });
    cluster.do({ kind: "stopMirrorTopics", topicIds: [TOPIC_ID], reason: "lost" });
    const quota = { kind: "clientQuotas", key: "key", value: "1" } as const;
    cluster.do({ kind: "mirrorAccess", expected: "{}", changes: [quota] });
    const { image } = decodeSnapshot(encodeSnapshot({ image: cluster.image, appliedRequests }));
    expect(image).toEqual(cluster.image);
    expect(image.topics.get(TOPIC_ID)!.mirror).toMatchObject({
      stopReason: "lost",
      positions: new Map([[0, position]]),
    });
    expect([image.mirror!.size, image.access.mirrored.size]).toEqual([1, 1]);
  });

  it("distinguishes node 0 from no node", () => {
    const cluster = new TestCluster().register(0, 1).topicOn(0, 1);
    expect(cluster.state).toBe("0@0 [0,1]");
    const requests = [{ requestId: { proposer: 0, incarnation: "a", sequence: 0 }, index: 1 }];
    const decoded = decodeSnapshot(encodeSnapshot({ image: cluster.image, appliedRequests: requests }));
    expect(decoded).toEqual({ image: cluster.image, appliedRequests: requests });
    cluster.fence(0);
    cluster.fence(1);
    expect(decodeSnapshot(encodeSnapshot({ image: cluster.image, appliedRequests })).image).toEqual(cluster.image);
  });

  it("may be empty", () => {
    const nothing = { image: EMPTY_IMAGE, appliedRequests: [] };
    expect(decodeSnapshot(encodeSnapshot(nothing))).toEqual(nothing);
  });

  it("of a newer version is distinguished from garbage", () => {
    const newer = wire.Snapshot.encode({ featureLevel: FEATURE_LEVEL + 1 }).finish();
    expect(() => decodeSnapshot(newer)).toThrow(expect.objectContaining({ code: "METADATA_UNSUPPORTED" }));
    const leaderless = wire.Snapshot.encode({
      featureLevel: FEATURE_LEVEL,
      topics: [{ topicId: new Uint8Array(16), name: "t", partitions: [{}] }],
    }).finish();
    expect(() => decodeSnapshot(leaderless)).toThrow(expect.objectContaining({ code: "METADATA_CORRUPT" }));
  });

  it("that is truncated decodes to less, or is rejected with a MetadataError", () => {
    const bytes = encodeSnapshot({ image: eventfulCluster().image, appliedRequests });
    let rejected = 0;
    for (let length = 0; length < bytes.length; length++) {
      try {
        decodeSnapshot(bytes.subarray(0, length));
      } catch (error) {
        expect(error).toBeInstanceOf(MetadataError);
        rejected++;
      }
    }
    expect(rejected).toBeGreaterThan(bytes.length / 2);
  });
});
