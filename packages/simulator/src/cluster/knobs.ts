import { type BrokerNodeInit, type BrokerOptions, type BrokerPorts, STANDARD_TOPIC_CONFIG } from "@chronik/broker";
import type { StorageTuning } from "@chronik/broker/testing";
import type { Sockets } from "@chronik/transport-tcp";
import type { DiskLatency } from "../machine/latency-device.ts";

/** Parameters of a simulated cluster. All have defaults that suit most tests. */
export interface ClusterKnobs {
  /** All nodes are voters unless `broker.voters` lists fewer. Default 3. */
  readonly nodeCount?: number;
  /** Id of the first node. Default 1. */
  readonly firstId?: number;
  /** Whether joining nodes request to become voters. Default true. */
  readonly joinersVote?: boolean;
  /** Number of racks, assigned round-robin. Default 0 (no rack information). */
  readonly rackCount?: number;
  /** Number of nodes per machine, for replica placement only. Default 1. */
  readonly nodesPerMachine?: number;
  /** Returns the host name that a starting node advertises to clients. Default: that of its machine. */
  readonly advertisedHostOf?: (node: number) => string;
  /** Overrides of {@link defaultOptions} for all nodes. */
  readonly broker?: Partial<BrokerOptions>;
  /** Returns what replaces `broker` for a starting node. */
  readonly brokerOf?: (node: number) => Partial<BrokerOptions>;
  /** Default {@link SMALL_STORAGE}. */
  readonly storage?: StorageTuning;
  /** Default: no backup. */
  readonly createBackup?: BrokerNodeInit["createBackup"];
  readonly createTierReader?: BrokerNodeInit["createTierReader"];
  /** Default: no mirrors, which keeps their code out of the simulator's bundle. */
  readonly createMirror?: BrokerNodeInit["createMirror"];
  /** Returns the source of a starting node's mirror, which uses the ports of that process. Default: no source. */
  readonly mirrorSourceOf?: (
    ports: Pick<BrokerPorts, "clock" | "timers"> & { readonly sockets: Sockets },
  ) => BrokerNodeInit["mirrorSource"];
  /** Default: the codec in `run-length-codec.ts`. */
  readonly codecs?: Pick<BrokerPorts, "decompression" | "gzip">;
  /** Default: recent records are read synchronously. */
  readonly verifyingReader?: BrokerPorts["verifyingReader"];
  /** Default: 0.5 to 1.5 ms. */
  readonly diskLatency?: DiskLatency;
  /** See `SimDisk.writesLater`. Default false. */
  readonly writesLater?: boolean;
  /** Whether nodes can ask for their disk's free space. Default false. */
  readonly reportsFreeSpace?: boolean;
  /** With `reportsFreeSpace`, the journal is told of at most this much free space. Default: no limit. */
  readonly journalFreeBytesMax?: number | undefined;
  /** Per node, in id order. Default 0. */
  readonly clockSkewPpm?: readonly number[];
  /** Bytes buffered on a client connection before backpressure applies. Default 1 MiB, as in the server. */
  readonly clientBufferBytesMax?: number;
}

const JOURNAL = { fileBytes: 256 * 1024, firstFileBytes: 16 * 1024, readyFilesMax: 1 };

/** Small files, because a simulated disk keeps them all in memory. */
export const SMALL_STORAGE: StorageTuning = {
  journal: JOURNAL,
  raftJournal: JOURNAL,
  raftFrameBytesMax: 64 * 1024,
  // A small cache, so that many reads go to disk in separate event loop turns.
  wal: { recentBytes: 1024 },
};

export const DEFAULT_DISK_LATENCY: DiskLatency = { syncMs: 0.5, syncJitterMs: 1 };

/** Returns the broker options that all nodes share. */
export function defaultOptions(
  nodeCount: number,
  firstId = 1,
): Omit<BrokerOptions, "nodeId" | "incarnation" | "directoryId" | "peering"> {
  const replicationFactor = Math.min(3, nodeCount);
  return {
    clusterId: "simulated",
    rack: null,
    dataDir: "/data",
    voters: Array.from({ length: nodeCount }, (_, index) => index + firstId),
    topicDefaults: {
      ...STANDARD_TOPIC_CONFIG,
      minInsyncReplicas: Math.min(2, nodeCount),
      segmentBytes: 1024 * 1024,
      retentionMs: -1,
    },
    autoCreateTopics: true,
    partitionCountDefault: 1,
    replicationFactorDefault: replicationFactor,
    offsetsTopicPartitionCount: 4,
    offsetsTopicReplicationFactor: replicationFactor,
    offsetsTopicSegmentBytes: 1024 * 1024,
    offsetsRetentionMinutes: null,
    offsetMetadataBytesMax: 4096,
    groupInitialRebalanceDelayMs: 0,
    groupSessionTimeoutMsMin: 100,
    groupSessionTimeoutMsMax: 1_800_000,
    groupSizeMax: 1000,
    consumerGroups: { sessionTimeoutMs: 3000, heartbeatIntervalMs: 300, sizeMax: 1000 },
    transactions: {
      timeoutMsMax: 900_000,
      abortIntervalMs: 1000,
      idExpirationMs: 604_800_000,
      idExpirationIntervalMs: 3_600_000,
      topicPartitionCount: 4,
      topicReplicationFactor: replicationFactor,
      topicMinInsyncReplicas: Math.min(2, nodeCount),
      topicSegmentBytes: 1024 * 1024,
    },
    shareGroups: {
      topicPartitionCount: 2,
      topicReplicationFactor: replicationFactor,
      topicMinInsyncReplicas: Math.min(2, nodeCount),
      topicSegmentBytes: 1024 * 1024,
      updatesPerSnapshot: 3,
    },
    logCleaner: { keyBytesMax: 1024 * 1024, backoffMs: 1000 },
    journalCommitDelayMsMax: 0,
    retentionCheckIntervalMs: 300_000,
    requestBytesMax: 100 * 1024 * 1024,
    queuedRequestBytesMax: 16 * 1024,
    queuedResponseBytesMax: 16 * 1024,
    producerExpiration: { idleMsMax: 86_400_000, checkIntervalMs: 600_000 },
    replicaLagTimeMsMax: 10_000,
    brokerSessionTimeoutMs: 1000,
    leaderImbalanceCheckIntervalMs: null,
    nodeConfigs: new Map(),
  };
}
