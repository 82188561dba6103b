import * as fc from "fast-check";
import { ACCESS_KINDS } from "../access.ts";
import { CONFIG_OPERATIONS, type MetadataCommand } from "../command.ts";
import type { CommandKind, CommandOf } from "../command-table.ts";
import { FEATURE_LEVEL } from "../feature-level.ts";
import { ALL_NODES } from "../image.ts";
import type { Proposal } from "../proposal-codec.ts";

const UINT32_MAX = 0xffff_ffff;

const nodeId = fc.integer({ min: 0, max: 2 ** 31 - 1 });
const uint32 = fc.integer({ min: 0, max: UINT32_MAX });
const int32 = fc.integer({ min: -0x8000_0000, max: 0x7fff_ffff });
const uint64 = fc.maxSafeNat();
const text = fc.string({ unit: "grapheme" });
const name = fc.string({ unit: "grapheme", minLength: 1 });
const topicId = fc.uint8Array({ minLength: 16, maxLength: 16 }).map((bytes) => Buffer.from(bytes).toString("hex"));

const failed = fc.array(fc.record({ topicId, partitions: fc.array(uint32) }));

function withPlacement<Command extends object>(commands: fc.Arbitrary<Command>) {
  return fc.tuple(commands, fc.constantFrom({}, { overRacks: true as const })).map(([one, placement]) => ({
    ...one,
    ...placement,
  }));
}
const registration = {
  kind: fc.constant("registerNode" as const),
  nodeId,
  incarnation: name,
  directoryId: name,
  previousNodeEpoch: uint64,
  endpoints: fc.array(fc.record({ listener: text, host: text, port: uint32 })),
  rack: fc.option(text),
  failed,
};

const changesWithDefaults = fc.array(
  fc.record(
    { name: text, operation: fc.constantFrom(...CONFIG_OPERATIONS), value: text, listDefault: text },
    { requiredKeys: ["name", "operation", "value"] },
  ),
);
const isrRequest = fc.record({
  topicId,
  partition: uint32,
  leader: nodeId,
  leaderEpoch: uint32,
  partitionEpoch: uint32,
  isr: fc.array(fc.record({ nodeId, nodeEpoch: uint64 })),
});

const newTopic = {
  kind: fc.constant("createTopic" as const),
  name: text,
  topicId,
  partitionCount: int32,
  replicationFactor: int32,
  placementSeed: uint32,
  assignments: fc.option(fc.array(fc.array(int32))),
  configs: fc.array(fc.record({ name: text, value: text })),
};
const createTopic = withPlacement(fc.record(newTopic));
const createInternalTopic = withPlacement(fc.record({ ...newTopic, internal: fc.constant(true as const) }));
const createRestoredTopic = withPlacement(fc.record({ ...newTopic, restore: fc.string({ minLength: 1 }) }));
const restoreGap = fc.record({ firstOffset: fc.maxSafeNat(), endOffset: fc.maxSafeNat(), leaderEpoch: uint32 });
const createTopicWithGaps = withPlacement(
  fc.record({ ...newTopic, restoreGaps: fc.array(fc.array(restoreGap), { minLength: 1 }) }),
);
const mirrorPosition = { leaderEpoch: uint32, sourceEpoch: int32, previousSourceEpoch: int32, currentAtMs: uint64 };
const topicMirror = fc.record(
  {
    sourceTopicId: topicId,
    keepsRecords: fc.constant(true as const),
    stopReason: text,
    positions: fc.array(fc.tuple(uint32, fc.record(mirrorPosition))).map((entries) => new Map(entries)),
  },
  { requiredKeys: ["sourceTopicId", "positions"] },
);
const createMirrorTopic = withPlacement(fc.record({ ...newTopic, mirror: topicMirror }));
const entries = fc.array(fc.record({ name: text, value: text }));
const accessChanges = fc.array(
  fc.record({ kind: fc.constantFrom(...ACCESS_KINDS), key: fc.string(), value: fc.option(fc.string()) }),
);
const createSmallTopic = withPlacement(
  fc.record({ ...newTopic, replicationFactorMin: fc.integer({ min: 1, max: 0x7fff_ffff }) }),
);

const reassignments = {
  kind: fc.constant("alterReassignments" as const),
  reassignments: fc.array(
    fc.record(
      {
        topicId,
        partition: uint32,
        target: fc.option(fc.array(int32)),
        expected: fc.record({ from: fc.array(int32), to: fc.array(int32) }),
      },
      { requiredKeys: ["topicId", "partition", "target"] },
    ),
  ),
  keepsReplicationFactor: fc.boolean(),
};

const createPartitions = withPlacement(
  fc.record({
    kind: fc.constant("createPartitions" as const),
    topicId,
    partitionCount: int32,
    placementSeed: uint32,
    assignments: fc.option(fc.array(fc.array(int32))),
  }),
);

type Variants<Command> = readonly [fc.Arbitrary<Command>, ...fc.Arbitrary<Command>[]];

/** For each kind of command, one arbitrary per variant. */
const commands: { readonly [Kind in CommandKind]: Variants<CommandOf<Kind>> } = {
  registerNode: [
    fc.record(registration),
    fc.record({ ...registration, minInsyncReplicas: fc.integer({ min: 1, max: UINT32_MAX }) }),
    fc.record({
      ...registration,
      unsynced: fc.array(fc.record({ topicId, partition: uint32, endOffset: uint64 }), { minLength: 1 }),
    }),
    fc.record({
      ...registration,
      stoppedIncarnation: fc.option(name, { nil: null }),
      directoryStarts: fc.integer({ min: 1 }),
      earlierDirectoryIds: fc.array(name, { minLength: 1 }),
    }),
    fc.record({ ...registration, controller: fc.record({ host: name, port: uint32 }) }),
    fc.record({ ...registration, machine: nodeId }),
  ],
  failReplicas: [fc.record({ kind: fc.constant("failReplicas" as const), nodeId, nodeEpoch: uint64, failed })],
  fenceNode: [fc.record({ kind: fc.constant("fenceNode" as const), nodeId, nodeEpoch: uint64 })],
  unfenceNode: [fc.record({ kind: fc.constant("unfenceNode" as const), nodeId, nodeEpoch: uint64 })],
  unregisterNode: [fc.record({ kind: fc.constant("unregisterNode" as const), nodeId, nodeEpoch: uint64 })],
  setDiskFull: [
    fc.record({ kind: fc.constant("setDiskFull" as const), nodeId, nodeEpoch: uint64, diskFull: fc.boolean() }),
  ],
  setDisksStalled: [
    fc.record({
      kind: fc.constant("setDisksStalled" as const),
      nodes: fc.array(fc.record({ nodeId, nodeEpoch: uint64 }), { maxLength: 3 }),
      diskStalled: fc.boolean(),
    }),
  ],
  completeReassignment: [
    fc.record({
      kind: fc.constant("completeReassignment" as const),
      topicId,
      partition: uint32,
      partitionEpoch: uint32,
    }),
  ],
  repairReplica: [
    fc.record({
      kind: fc.constant("repairReplica" as const),
      nodeId,
      nodeEpoch: uint64,
      topicId,
      partition: uint32,
      partitionEpoch: uint32,
      source: nodeId,
    }),
  ],
  alterAccess: [
    fc.record({ kind: fc.constant("alterAccess" as const), changes: accessChanges }),
    fc.record({
      kind: fc.constant("alterAccess" as const),
      changes: accessChanges,
      newUsers: fc.array(name, { minLength: 1 }),
    }),
  ],
  createTopic: [
    createTopic,
    createSmallTopic,
    createInternalTopic,
    createRestoredTopic,
    createTopicWithGaps,
    createMirrorTopic,
  ],
  deleteTopic: [
    fc.record({ kind: fc.constant("deleteTopic" as const), topicId }),
    fc.record({ kind: fc.constant("deleteTopic" as const), topicId, timeMs: uint32 }),
  ],
  purgeTopics: [fc.record({ kind: fc.constant("purgeTopics" as const), topicIds: fc.array(topicId) })],
  recordOutcome: [
    fc.record({
      kind: fc.constant("recordOutcome" as const),
      topicIds: fc.array(topicId),
      producerId: uint32,
      result: fc.constantFrom("commit" as const, "abort" as const),
    }),
  ],
  createPartitions: [createPartitions],
  electLeaders: [
    fc.record(
      { kind: fc.constant("electLeaders" as const), partitions: failed, unclean: fc.constant(true as const) },
      { requiredKeys: ["kind", "partitions"] },
    ),
  ],
  offerReplicas: [
    fc.record({
      kind: fc.constant("offerReplicas" as const),
      nodeId,
      nodeEpoch: uint64,
      replicas: fc.array(
        fc.record({
          topicId,
          partition: uint32,
          leaderEpoch: uint32,
          lastEpoch: fc.oneof(fc.constant(-1), uint32),
          endOffset: uint64,
        }),
      ),
    }),
  ],
  alterTopicConfigs: [
    fc.record({
      kind: fc.constant("alterTopicConfigs" as const),
      topicId,
      replace: fc.boolean(),
      changes: fc.array(fc.record({ name: text, operation: fc.constantFrom(...CONFIG_OPERATIONS), value: text })),
    }),
    fc.record({
      kind: fc.constant("alterTopicConfigs" as const),
      topicId,
      replace: fc.boolean(),
      changes: fc.constant([]),
      inherited: fc.array(fc.record({ name: text, value: text }), { minLength: 1 }),
    }),
  ],
  alterNodeConfigs: [
    fc.record({
      kind: fc.constant("alterNodeConfigs" as const),
      nodeId: fc.oneof(fc.constant(ALL_NODES), uint32),
      replace: fc.boolean(),
      changes: changesWithDefaults,
    }),
  ],
  alterGroupConfigs: [
    fc.record({
      kind: fc.constant("alterGroupConfigs" as const),
      groupId: text,
      replace: fc.boolean(),
      changes: changesWithDefaults,
    }),
    fc.record({
      kind: fc.constant("alterGroupConfigs" as const),
      groupId: text,
      replace: fc.boolean(),
      changes: changesWithDefaults,
      keepsValues: fc.constant(true as const),
    }),
  ],
  alterClientMetrics: [
    fc.record({
      kind: fc.constant("alterClientMetrics" as const),
      subscription: text,
      replace: fc.boolean(),
      changes: changesWithDefaults.map((changes) =>
        changes.map(({ name, operation, value }) => ({ name, operation, value })),
      ),
    }),
  ],
  changeIsr: [isrRequest.map((request) => ({ kind: "changeIsr" as const, ...request }))],
  changeIsrs: [fc.record({ kind: fc.constant("changeIsrs" as const), changes: fc.array(isrRequest) })],
  setDesiredRole: [
    fc.record({
      kind: fc.constant("setDesiredRole" as const),
      nodeId,
      directoryId: name,
      role: fc.constantFrom("voter" as const, "learner" as const),
    }),
  ],
  allocateProducerIds: [
    fc.record(
      { kind: fc.constant("allocateProducerIds" as const), count: uint32, minProducerId: uint64 },
      { requiredKeys: ["kind", "count"] },
    ),
  ],
  advanceTieredStart: [
    fc.record({
      kind: fc.constant("advanceTieredStart" as const),
      topicId,
      partition: uint32,
      leaderEpoch: uint32,
      offset: uint32,
    }),
  ],
  acknowledgeLosses: [
    fc.record({
      kind: fc.constant("acknowledgeLosses" as const),
      losses: fc.array(fc.record({ topicId, partition: uint32, leaderEpoch: uint32 })),
    }),
  ],
  recordBackup: [
    fc.record({ kind: fc.constant("recordBackup" as const), previous: name, head: name }),
    fc.record({
      kind: fc.constant("recordBackup" as const),
      previous: name,
      head: name,
      isFull: fc.constant(true as const),
    }),
  ],
  setBackupNote: [fc.record({ kind: fc.constant("setBackupNote" as const), name, previous: name, value: name })],
  sealRecords: [
    fc.record({
      kind: fc.constant("sealRecords" as const),
      topicId,
      partition: uint32,
      leaderEpoch: uint32,
      previousVersion: uint32,
      sealed: fc.record({ version: uint32, endOffset: uint32, lastEpoch: fc.integer({ min: -1 }), index: name }),
      gapOffset: uint32,
    }),
    fc.record({
      kind: fc.constant("sealRecords" as const),
      topicId,
      partition: uint32,
      leaderEpoch: uint32,
      previousVersion: uint32,
      sealed: fc.record({ version: uint32, endOffset: uint32, lastEpoch: fc.integer({ min: -1 }), index: name }),
      tieredStartOffset: uint32,
    }),
  ],
  alterMirror: [
    fc.record({
      kind: fc.constant("alterMirror" as const),
      expected: text,
      replace: fc.boolean(),
      entries,
      promoted: fc.array(topicId),
      skippedSchemaIds: uint32,
    }),
  ],
  updateMirrorTopic: [
    withPlacement(
      fc.record({
        kind: fc.constant("updateMirrorTopic" as const),
        topicId,
        partitionCount: int32,
        placementSeed: uint32,
        configs: entries,
        keepsRecords: fc.boolean(),
      }),
    ),
  ],
  stopMirrorTopics: [
    fc.record({ kind: fc.constant("stopMirrorTopics" as const), topicIds: fc.array(topicId), reason: text }),
  ],
  recordMirrorPositions: [
    fc.record({
      kind: fc.constant("recordMirrorPositions" as const),
      positions: fc.array(fc.record({ ...mirrorPosition, topicId, partition: uint32 })),
    }),
  ],
  mirrorAccess: [fc.record({ kind: fc.constant("mirrorAccess" as const), expected: text, changes: accessChanges })],
  finishRestore: [fc.record({ kind: fc.constant("finishRestore" as const), topicId })],
  recordSchemaId: [
    fc.record({
      kind: fc.constant("recordSchemaId" as const),
      history: name,
      highestId: uint32,
    }),
  ],
  setFeatureLevel: [fc.constant({ kind: "setFeatureLevel" as const, level: FEATURE_LEVEL })],
  alterReassignments: [
    fc.record(reassignments),
    fc.record({ ...reassignments, grows: fc.constant(true as const) }),
    fc.record({ ...reassignments, rebalancesFor: fc.array(uint32, { minLength: 1 }) }),
  ],
};

const variants: readonly fc.Arbitrary<MetadataCommand>[] = Object.values(commands).flat();

/** Encodable proposals, with one arbitrary per variant of each command. */
export const proposalsByKind: readonly fc.Arbitrary<Proposal>[] = variants.map((command) =>
  fc.record({
    requestId: fc.record({ proposer: nodeId, incarnation: name, sequence: uint64 }),
    basisIndex: uint64,
    command,
  }),
);

export const proposals: fc.Arbitrary<Proposal> = fc.oneof(...proposalsByKind);
