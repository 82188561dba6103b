/**
 * One sample of everything that nodes have written or sent since the first release. `record.ts` records them for each
 * release, so that later versions can be compared with it. Samples may be added but never changed.
 */
import type { Message } from "@chronik/raft-core";
import type { ReplicationMessage } from "@chronik/wal";
import type { MetadataCommand } from "../../../broker/src/metadata/command.ts";

const TOPIC_ID = "00112233445566778899aabbccddeeff";
const PARTITIONS = [{ topicId: TOPIC_ID, partitions: [0, 2] }];

function register(nodeId: number, overrides: object = {}): MetadataCommand {
  return {
    kind: "registerNode",
    nodeId,
    incarnation: `life-${nodeId}`,
    directoryId: `disk-${nodeId}`,
    previousNodeEpoch: 0,
    endpoints: [{ listener: "PLAINTEXT", host: "localhost", port: 9091 + nodeId }],
    rack: nodeId === 1 ? "r1" : null,
    failed: [],
    ...overrides,
  };
}

/** Applied in this order, these commands populate every part of the image. */
export const COMMANDS: readonly MetadataCommand[] = [
  register(1),
  register(2),
  register(3),
  {
    kind: "createTopic",
    name: "orders",
    topicId: TOPIC_ID,
    partitionCount: 2,
    replicationFactor: 3,
    placementSeed: 7,
    assignments: null,
    configs: [{ name: "min.insync.replicas", value: "2" }],
  },
  {
    kind: "createTopic",
    name: "gone",
    topicId: "ff".repeat(16),
    partitionCount: -1,
    replicationFactor: -1,
    placementSeed: 0,
    assignments: [[3, 1], [2]],
    configs: [],
  },
  { kind: "deleteTopic", topicId: "ff".repeat(16) },
  { kind: "createPartitions", topicId: TOPIC_ID, partitionCount: 3, placementSeed: 1, assignments: [[2, 3]] },
  { kind: "fenceNode", nodeId: 3, nodeEpoch: 3 },
  { kind: "unfenceNode", nodeId: 3, nodeEpoch: 3 },
  { kind: "failReplicas", nodeId: 2, nodeEpoch: 2, failed: PARTITIONS },
  register(1, { incarnation: "life-1b", previousNodeEpoch: 1, failed: [{ topicId: TOPIC_ID, partitions: [1] }] }),
  { kind: "electLeaders", partitions: PARTITIONS },
  {
    kind: "changeIsr",
    topicId: TOPIC_ID,
    partition: 1,
    leader: 2,
    leaderEpoch: 4,
    partitionEpoch: 300,
    isr: [{ nodeId: 2, nodeEpoch: 2 }],
  },
  { kind: "allocateProducerIds", count: 1000 },
];

const raft = { from: 1, to: 300, term: 2 ** 40 };
const bytes = (...values: number[]) => Uint8Array.from(values);

export const RAFT_MESSAGES: readonly Message[] = [
  { kind: "preVoteRequest", ...raft, lastLogIndex: 9, lastLogTerm: 8 },
  { kind: "preVoteResponse", ...raft, granted: true },
  { kind: "voteRequest", ...raft, lastLogIndex: 9, lastLogTerm: 8, transfer: true },
  { kind: "voteResponse", ...raft, granted: false },
  {
    kind: "appendRequest",
    ...raft,
    prevLogIndex: 6,
    prevLogTerm: 5,
    leaderCommit: 4,
    entries: [
      { index: 7, term: 5, kind: "command", data: bytes(1, 2, 3) },
      { index: 8, term: 6, kind: "noop", data: bytes() },
      { index: 9, term: 6, kind: "configuration", data: bytes(4) },
    ],
  },
  { kind: "appendResponse", ...raft, accepted: true, matchIndex: 9, hintIndex: 0, hintTerm: 0 },
  { kind: "heartbeatRequest", ...raft, leaderCommit: 4, round: 77 },
  { kind: "heartbeatResponse", ...raft, round: 77 },
  { kind: "proposeRequest", ...raft, data: [bytes(1), bytes(2, 3)] },
  {
    kind: "installSnapshotRequest",
    ...raft,
    snapshotIndex: 100,
    snapshotTerm: 5,
    configuration: bytes(9, 9),
    totalBytes: 1000,
    offset: 500,
    data: bytes(5, 6),
  },
  { kind: "installSnapshotResponse", ...raft, snapshotIndex: 100, snapshotTerm: 5, offset: 502 },
  { kind: "timeoutNowRequest", ...raft },
  { kind: "readIndexRequest", ...raft, readId: 3 },
  { kind: "readIndexResponse", ...raft, readId: 3, readIndex: 9 },
];

const stream = { topicId: TOPIC_ID, partition: 5, leaderEpoch: 6, session: 2 ** 33 };

export const REPLICATION_MESSAGES: readonly ReplicationMessage[] = [
  { kind: "subscribe", ...stream, logEndOffset: 100, lastEpoch: 5, durableEndOffset: 99 },
  { kind: "unsubscribe", ...stream },
  { kind: "diverged", ...stream, epoch: 4, endOffset: 80, logStartOffset: 10 },
  { kind: "refused", ...stream, reason: "fencedEpoch" },
  {
    kind: "batches",
    ...stream,
    baseOffset: 100,
    highWatermark: 90,
    logStartOffset: 10,
    payload: bytes(1, 2, 3, 4),
  },
  { kind: "acknowledge", ...stream, durableEndOffset: 101, logStartOffset: 0 },
];

export const HELLO = {
  clusterId: "cluster",
  nodeId: 1,
  incarnation: 2 ** 50,
  channel: "replication",
  acceptorNodeId: 2,
} as const;
