/** @module-tag long */

import { runs, SEED } from "@chronik/testkit/test-size";
import * as fc from "fast-check";
import { describe, expect, it } from "vitest";
import type { IsrRequest, MetadataCommand } from "../command.ts";
import { FEATURE_LEVEL } from "../feature-level.ts";
import { ALL_NODES, EMPTY_IMAGE, type MetadataImage } from "../image.ts";
import { IMPLICIT_LEVEL } from "../replay/old-rules.ts";
import { assertImage, assertSuccession } from "../testing/assert-image.ts";
import { TEST_RULES } from "../testing/cluster.ts";
import { applyCommand } from "./apply-command.ts";
import { partitionsOn } from "./unregister-node.ts";

const NODES = [1, 2, 3, 4];

const nodeId = fc.constantFrom(...NODES, 0, 9);
const topicId = fc.constantFrom("a", "b", "c").map((digit) => digit.repeat(32));

/** Generates a command whose epochs usually match the image. */
type Draw = (image: MetadataImage) => MetadataCommand;

const failed = fc.array(fc.record({ topicId, partitions: fc.uniqueArray(fc.nat(3), { maxLength: 3 }) }), {
  maxLength: 2,
});

const register: fc.Arbitrary<Draw> = fc
  .record({
    nodeId,
    incarnation: fc.nat(50).map(String),
    disk: fc.constantFrom("d", "d", "d", "e"),
    minInsyncReplicas: fc.constantFrom(1, 2, 2, 3),
    stale: fc.nat(9),
    failed,
    unsynced: fc.array(fc.record({ topicId, partition: fc.nat(3), endOffset: fc.nat(9) }), { maxLength: 4 }),
  })
  .map(({ disk, stale, ...node }) => (image) => ({
    kind: "registerNode",
    ...node,
    directoryId: `${disk}${node.nodeId}`,
    previousNodeEpoch: stale === 0 ? 1 : (image.nodes.get(node.nodeId)?.nodeEpoch ?? 0),
    endpoints: [],
    rack: node.nodeId < 3 ? "a" : "b",
    ...(node.nodeId === 2 && { machine: 1 }),
  }));

const fence: fc.Arbitrary<Draw> = fc
  .record({ kind: fc.constantFrom("fenceNode" as const, "unfenceNode" as const), nodeId, stale: fc.nat(9) })
  .map(({ kind, nodeId, stale }) => (image) => ({
    kind,
    nodeId,
    nodeEpoch: stale === 0 ? 1 : (image.nodes.get(nodeId)?.nodeEpoch ?? 0),
  }));

const fail: fc.Arbitrary<Draw> = fc
  .record({ nodeId, failed, stale: fc.nat(9) })
  .map(({ nodeId, failed, stale }) => (image) => ({
    kind: "failReplicas",
    nodeId,
    nodeEpoch: stale === 0 ? 1 : (image.nodes.get(nodeId)?.nodeEpoch ?? 0),
    failed,
  }));

/** Offers for all existing partitions. */
const offer: fc.Arbitrary<Draw> = fc
  .record({ nodeId, lastEpoch: fc.integer({ min: -1, max: 9 }), endOffset: fc.nat(9), stale: fc.nat(9) })
  .map(({ nodeId, stale, ...end }) => (image) => ({
    kind: "offerReplicas",
    nodeId,
    nodeEpoch: stale === 0 ? 1 : (image.nodes.get(nodeId)?.nodeEpoch ?? 0),
    replicas: [...image.topics.values()].flatMap(({ topicId, partitions }) =>
      partitions.map(({ partition, leaderEpoch }) => ({ topicId, partition, leaderEpoch, ...end })),
    ),
  }));

const create: fc.Arbitrary<Draw> = fc
  .record({
    name: fc.constantFrom("a", "b", "c.d", "c_d", "bad name"),
    topicId,
    partitionCount: fc.integer({ min: -1, max: 4 }),
    replicationFactor: fc.integer({ min: -1, max: 4 }),
    placementSeed: fc.nat(100),
    unclean: fc.boolean(),
    assignments: fc.option(fc.array(fc.array(nodeId, { maxLength: 3 }), { maxLength: 3 }), { freq: 2 }),
    placement: fc.constantFrom({}, { overRacks: true as const }, { replicationFactorMin: 1 }),
  })
  .map(({ unclean, placement, ...topic }) => () => {
    const configs = unclean ? [{ name: "unclean.leader.election.enable", value: "true" }] : [];
    return { kind: "createTopic", ...topic, ...placement, configs };
  });

const isrRequest: fc.Arbitrary<(image: MetadataImage) => IsrRequest> = fc
  .record({ topicId, partition: fc.nat(3), members: fc.subarray(NODES), stale: fc.nat(9) })
  .map(({ topicId, partition, members, stale }) => (image) => {
    const current = image.topics.get(topicId)?.partitions[partition];
    const leader = current?.leader ?? 1;
    const isr = members.includes(leader) || stale === 1 ? members : [...members, leader];
    return {
      topicId,
      partition,
      leader,
      leaderEpoch: current?.leaderEpoch ?? 0,
      partitionEpoch: (current?.partitionEpoch ?? 0) + (stale === 0 ? 1 : 0),
      isr: isr.map((nodeId) => ({ nodeId, nodeEpoch: image.nodes.get(nodeId)?.nodeEpoch ?? 0 })),
    };
  });

const changeIsr: fc.Arbitrary<Draw> = isrRequest.map((request) => (image) => ({
  kind: "changeIsr",
  ...request(image),
}));

const changeIsrs: fc.Arbitrary<Draw> = fc
  .array(isrRequest, { maxLength: 4 })
  .map((requests) => (image) => ({ kind: "changeIsrs", changes: requests.map((request) => request(image)) }));

const grow: fc.Arbitrary<Draw> = fc
  .record({
    topicId,
    added: fc.integer({ min: -1, max: 3 }),
    placementSeed: fc.nat(100),
    assignments: fc.option(fc.array(fc.array(nodeId, { maxLength: 3 }), { maxLength: 2 }), { freq: 2 }),
  })
  .map(({ added, topicId, ...command }) => (image) => {
    const partitionCount = (image.topics.get(topicId)?.partitions.length ?? 1) + added;
    return { kind: "createPartitions", topicId, partitionCount, ...command };
  });

const complete: fc.Arbitrary<Draw> = fc.nat().map((choice) => (image) => {
  const moving = [...image.topics.values()].flatMap(({ topicId, partitions }) =>
    partitions
      .filter(({ reassignment }) => reassignment)
      .map(({ partition, partitionEpoch }) => ({ topicId, partition, partitionEpoch })),
  );
  const unknown = { topicId: "f".repeat(32), partition: 0, partitionEpoch: 0 };
  return { kind: "completeReassignment", ...(moving[choice % moving.length] ?? unknown) };
});

const reassign: fc.Arbitrary<Draw> = fc
  .record({
    reassignments: fc.array(
      fc.record({
        topicId,
        partition: fc.nat(3),
        target: fc.option(fc.shuffledSubarray(NODES, { minLength: 1 }), { freq: 4 }),
      }),
      { minLength: 1, maxLength: 3 },
    ),
    keepsReplicationFactor: fc.boolean(),
    growth: fc.constantFrom({}, {}, { grows: true as const }),
  })
  .map(({ growth, ...command }) => () => ({ kind: "alterReassignments", ...command, ...growth }));

const configure: fc.Arbitrary<Draw> = fc
  .record({
    topicId,
    replace: fc.boolean(),
    changes: fc.array(
      fc.record({
        name: fc.constantFrom("one", "list", "bad"),
        operation: fc.constantFrom("set" as const, "delete" as const, "append" as const, "subtract" as const),
        value: fc.constantFrom("a", "b", "a,b"),
      }),
      { maxLength: 3 },
    ),
  })
  .map((change) => () => ({ kind: "alterTopicConfigs", ...change }));

const configureNodes: fc.Arbitrary<Draw> = fc
  .record({
    nodeId: fc.constantFrom(ALL_NODES, ALL_NODES, 1, 2, 9),
    replace: fc.boolean(),
    changes: fc.array(
      fc.record({
        name: fc.constantFrom("one", "list", "min.insync.replicas", "unclean.leader.election.enable"),
        operation: fc.constantFrom("set" as const, "set" as const, "delete" as const, "append" as const),
        value: fc.constantFrom("1", "2", "3", "true"),
      }),
      { minLength: 1, maxLength: 2 },
    ),
  })
  .map(({ changes, ...command }) => () => ({
    kind: "alterNodeConfigs",
    ...command,
    changes: changes.map((change) => ({ ...change, ...(change.name === "list" && { listDefault: "0" }) })),
  }));

const others: fc.Arbitrary<Draw> = fc.oneof(
  fc
    .record({ groupId: fc.constantFrom("a", "b"), operation: fc.constantFrom("set" as const, "delete" as const) })
    .map(({ groupId, operation }) => () => ({
      kind: "alterGroupConfigs" as const,
      groupId,
      replace: false,
      changes: [{ name: "name", operation, value: "1" }],
    })),
  topicId.map((topicId) => () => ({ kind: "deleteTopic" as const, topicId })),
  fc
    .record({ partitions: failed, unclean: fc.constant(true as const) }, { requiredKeys: ["partitions"] })
    .map((request) => () => ({ kind: "electLeaders" as const, ...request })),
  fc.integer({ min: -1, max: 5 }).map((count) => () => ({ kind: "allocateProducerIds" as const, count })),
);

const desired: fc.Arbitrary<Draw> = fc
  .record({
    nodeId,
    directoryId: fc.constantFrom("d1", "d2", "e3", "e4"),
    role: fc.constantFrom("voter" as const, "learner" as const),
  })
  .map((request) => () => ({ kind: "setDesiredRole", ...request }));

/** Rarely picks a removable node: most have replicas, and small clusters make uninteresting histories. */
const unregister: fc.Arbitrary<Draw> = fc.nat(5).map((pick) => (image) => {
  const free = [...image.nodes.keys()].find((node) => partitionsOn(image, node).length === 0);
  const nodeId = pick === 0 ? (free ?? 9) : pick;
  return { kind: "unregisterNode", nodeId, nodeEpoch: pick > 0 ? 1 : (image.nodes.get(nodeId)?.nodeEpoch ?? 0) };
});

/** Half of the histories start at the highest feature level. */
const startImages = fc
  .constantFrom(IMPLICIT_LEVEL, FEATURE_LEVEL)
  .map((featureLevel) => NODES.reduce(withNode, { ...EMPTY_IMAGE, featureLevel }));

const histories = fc.array(
  fc.oneof(
    { weight: 5, arbitrary: register },
    { weight: 5, arbitrary: fence },
    { weight: 3, arbitrary: fail },
    { weight: 3, arbitrary: create },
    { weight: 3, arbitrary: offer },
    { weight: 6, arbitrary: changeIsr },
    { weight: 3, arbitrary: changeIsrs },
    { weight: 4, arbitrary: grow },
    { weight: 3, arbitrary: reassign },
    { weight: 2, arbitrary: complete },
    { weight: 3, arbitrary: configure },
    { weight: 3, arbitrary: configureNodes },
    { weight: 4, arbitrary: others },
    { weight: 1, arbitrary: desired },
    { weight: 1, arbitrary: unregister },
  ),
  { minLength: 30, maxLength: 80 },
);

function withNode(image: MetadataImage, nodeId: number): MetadataImage {
  const node = { nodeId, incarnation: "first", directoryId: `d${nodeId}`, endpoints: [], rack: null, failed: [] };
  return applyCommand(
    image,
    { kind: "registerNode", previousNodeEpoch: 0, ...node },
    image.appliedIndex + 1,
    TEST_RULES,
  ).image;
}

describe("applyCommand", () => {
  it("keeps every invariant, rejects without side effects, and shares unchanged objects", () => {
    const accepted = new Map<string, number>();
    fc.assert(
      fc.property(startImages, histories, (start, draws) => {
        let before = start;
        for (const draw of draws) {
          const command = draw(before);
          const { image, result } = applyCommand(before, command, before.appliedIndex + 1, TEST_RULES);
          assertImage(image);
          assertSuccession(before, image);
          if (result.error !== 0) expect({ ...image, appliedIndex: 0 }).toEqual({ ...before, appliedIndex: 0 });
          else accepted.set(command.kind, (accepted.get(command.kind) ?? 0) + 1);
          expectShared(before, image, result.error !== 0);
          before = image;
        }
      }),
      // Enough runs to accept about fifty commands of each kind, so that randomness cannot bring that down to twenty.
      { numRuns: 600, seed: SEED },
    );
    // A generator whose commands are never accepted would prove nothing.
    expect(accepted.size).toBe(19);
    expect(Math.min(...accepted.values())).toBeGreaterThan(20);
  });

  it("is deterministic", () => {
    fc.assert(
      fc.property(startImages, histories, (start, draws) => {
        let [left, right] = [start, start];
        for (const draw of draws) {
          const command = draw(left);
          const index = left.appliedIndex + 1;
          const [one, other] = [left, right].map((image) => applyCommand(image, command, index, TEST_RULES));
          expect(one).toEqual(other);
          [left, right] = [one!.image, other!.image];
        }
      }),
      { numRuns: runs(100), seed: SEED },
    );
  });
});

/** Equal parts must be the same object. */
function expectShared(before: MetadataImage, after: MetadataImage, refused: boolean): void {
  if (refused) {
    expect(after.nodes).toBe(before.nodes);
    expect(after.topics).toBe(before.topics);
    expect(after.topicIdByName).toBe(before.topicIdByName);
    return;
  }
  for (const [topicId, topic] of after.topics) {
    const earlier = before.topics.get(topicId);
    if (earlier === undefined || earlier === topic) continue;
    const changed = topic.partitions.filter((partition, index) => partition !== earlier.partitions[index]);
    const reconfigured = topic.configs !== earlier.configs;
    expect(changed.length > 0 || reconfigured).toBe(true);
    if (reconfigured) expect(topic.configs).not.toEqual(earlier.configs);
    for (const partition of changed) expect(partition).not.toEqual(earlier.partitions[partition.partition]);
  }
}
