import { type BrokerError, STANDARD_TOPIC_CONFIG } from "@chronik/broker";
import type { MetadataImage } from "@chronik/broker/testing";
import { membersOf } from "@chronik/raft-core";
import { defaultOptions } from "../cluster/knobs.ts";
import { SimCluster } from "../cluster/sim-cluster.ts";
import { Invariants, Violation } from "../invariants/index.ts";
import { retentionTimeMax } from "../machine/retention-time-max.ts";
import type { Death } from "../machine/sim-process.ts";
import { SimNetwork } from "../network/index.ts";
import { EventQueue, RandomStreams, Trace } from "../world/index.ts";
import type { Knobs, Plan } from "./plan.ts";
import { RunRecorder } from "./run-recorder.ts";

const TRACE_LINES_PER_NODE_MAX = 400;
/** Every callback, every piece of data. */
const TRACE_NOISE: ReadonlySet<string> = new Set(["run", "data"]);
const MIB = 1024 * 1024;
/** Of coordinators. */
const INTERNAL_TOPICS: readonly string[] = ["__consumer_offsets", "__transaction_state"];
/** So short that transactions are aborted within a run whose producers have died. */
const ABORT_INTERVAL_MS = 300;
/** Whatever is worth anything is compacted, and tombstones go while the run lasts. */
const COMPACTION = { dirtyRatioMin: 0.5, lagMsMin: 0, lagMsMax: Number.MAX_SAFE_INTEGER, deleteRetentionMs: 300 };
/** Room for the keys of a few segments, so that some passes do not get to the end. */
const LOG_CLEANER = { keyBytesMax: 8 * 1024, backoffMs: 100 };
/** Kafka's default; records are only as old as the run. */
const SEGMENT_MS = 604_800_000;
/** So little that most checkpoints keep the producers of most logs. */
const STATE_SNAPSHOT_BYTES = 256;
/** So little that consumers often read what has to come from the disk, and things happen meanwhile. */
const RECENT_BYTES = 4096;
/** So little that many batches are taken in over several turns. */
const SLICE_BYTES = 256;
/** So little that many appends go to their segments alone. */
const IN_PLACE_BYTES_MIN = 400;
/** So little that the journal writes many groups over several turns. */
const JOURNAL_WRITE_BYTES_MAX = 4096;

/** Who wants to know when a node's process ends. */
export type DeathListener = (node: number, death: Death) => void;

/** Everything that a run consists of but for its faults and clients: time, chance, a network, a cluster, and who watches it. */
export class SimWorld {
  readonly queue = new EventQueue();
  readonly streams: RandomStreams;
  readonly trace: Trace;
  readonly network: SimNetwork;
  readonly cluster: SimCluster;
  readonly invariants: Invariants;
  /** Null where nobody wants a report. */
  readonly recorder: RunRecorder | null;
  onDeath: DeathListener = () => {};
  /** A node whose storage may be at fault does not go on, and its process ends. */
  onGaveUp: (node: number) => void = () => {};
  /** Nodes that some node has seen removed from the cluster. */
  readonly #removed = new Set<number>();
  /** By node, the last that was looked at. */
  readonly #images = new Map<number, MetadataImage>();
  #observesNodes = true;

  constructor({ seed, knobs }: Plan, options: { trace: boolean; report?: boolean }) {
    const { queue } = this;
    const recorder = options.report ? new RunRecorder(queue) : null;
    this.recorder = recorder;
    this.streams = new RandomStreams(seed);
    const lines = { linesPerNodeMax: TRACE_LINES_PER_NODE_MAX, noise: TRACE_NOISE };
    this.trace = new Trace({ clock: queue, keep: options.trace, ...lines });
    const isCompacted = (topic: string) => knobs.compacted || INTERNAL_TOPICS.includes(topic);
    const isRelaxed = (topic: string) => knobs.flushMessages > 1 && !INTERNAL_TOPICS.includes(topic);
    this.invariants = new Invariants(knobs, (node) => this.cluster.machine(node).disk, isCompacted, isRelaxed);
    this.network = new SimNetwork({
      queue,
      streams: this.streams,
      ...knobs.network,
      onDelivered: (host, byteCount) => this.trace.event(nodeOf(host), "data", byteCount),
    });
    this.cluster = new SimCluster({
      streams: this.streams,
      queue,
      trace: this.trace,
      network: this.network,
      knobs: clusterKnobs(knobs),
      hooks: {
        ...recorder?.hooks,
        onStep: (node) => this.#observe(node),
        onDeath: (node, death) => {
          recorder?.died(node, death);
          this.onDeath(node, death);
        },
        onFatal: (node, error) => this.#judgeFatal(node, error as BrokerError),
        onThrow: (node, error) => throwAsViolation(node, error),
      },
    });
  }

  /** Stops checking the invariants of the nodes' state, which assume that committed history is never discarded. */
  stopObservingNodes(): void {
    this.#observesNodes = false;
  }

  #observe(node: number): void {
    if (!this.#observesNodes) return;
    const observed = this.cluster.inspect(node);
    if (observed === null) return;
    const { clock } = this.cluster.machine(node);
    const retentionMs = () => {
      const members = membersOf(observed.quorum.configuration);
      return retentionTimeMax(
        clock,
        members.map((member) => this.cluster.machine(member).clock),
      );
    };
    try {
      this.invariants.afterStep(node, observed, retentionMs);
    } catch (error) {
      // A node is asked what it knows, too.
      throwAsViolation(node, error);
    }
    this.#noteRemoved(node, observed.metadata.image);
  }

  #noteRemoved(node: number, image: MetadataImage): void {
    if (this.#images.get(node) === image) return;
    this.#images.set(node, image);
    for (const { nodeId, role } of image.seats.values()) if (role === "removed") this.#removed.add(nodeId);
  }

  /** Only a disk that fails, another process in its place, or having been removed are reasons to give up. */
  #judgeFatal(node: number, error: BrokerError): void {
    const machine = this.cluster.machine(node);
    if (error.code === "removed" && this.#removed.has(node)) {
      this.cluster.retire(node);
      return;
    }
    const excused = machine.storageWasFaulty || machine.diskIsLimited || error.code === "replaced";
    if (excused) return this.onGaveUp(node);
    throw new Violation("a node gives up without a reason", `node ${node}: ${error.stack ?? error.message}`);
  }
}

function throwAsViolation(node: number, error: unknown): never {
  if (error instanceof Violation) throw error;
  throw new Violation("a node's code throws", `node ${node}: ${String((error as Error).stack ?? error)}`);
}

/** 0 for a client's. */
function nodeOf(host: string): number {
  return host.startsWith("node") ? Number(host.slice(4)) : 0;
}

function clusterKnobs(knobs: Knobs) {
  const { nodeCount, replicationFactor, minInsyncReplicas, segmentBytes, journalFileBytes, raftJournalFileBytes } =
    knobs;
  return {
    nodeCount,
    rackCount: knobs.rackCount,
    clockSkewPpm: knobs.clockSkewPpm,
    diskLatency: knobs.disk,
    clientBufferBytesMax: knobs.clientBufferBytesMax,
    broker: {
      topicDefaults: {
        ...STANDARD_TOPIC_CONFIG,
        minInsyncReplicas,
        segmentBytes,
        segmentMs: SEGMENT_MS,
        messageBytesMax: MIB,
        messageTimestampType: "CreateTime" as const,
        compaction: COMPACTION,
        retentionMs: knobs.retention.ageMs,
        retentionBytes: knobs.retention.sizeBytes,
      },
      logCleaner: LOG_CLEANER,
      partitionCountDefault: knobs.partitionCount,
      replicationFactorDefault: replicationFactor,
      offsetsTopicPartitionCount: knobs.offsetsTopicPartitionCount,
      offsetsTopicReplicationFactor: replicationFactor,
      offsetsTopicSegmentBytes: segmentBytes,
      transactions: {
        ...defaultOptions(nodeCount).transactions,
        abortIntervalMs: ABORT_INTERVAL_MS,
        topicPartitionCount: knobs.offsetsTopicPartitionCount,
        topicReplicationFactor: replicationFactor,
        topicMinInsyncReplicas: minInsyncReplicas,
        topicSegmentBytes: segmentBytes,
      },
      retentionCheckIntervalMs: knobs.retention.checkIntervalMs,
      requestBytesMax: knobs.requestBytesMax,
      replicaLagTimeMsMax: knobs.replicaLagTimeMsMax,
      brokerSessionTimeoutMs: knobs.brokerSessionTimeoutMs,
      leaderImbalanceCheckIntervalMs: knobs.leaderImbalanceCheckIntervalMs || null,
    },
    storage: {
      journal: {
        fileBytes: journalFileBytes,
        firstFileBytes: Math.min(journalFileBytes, 16 * 1024),
        readyFilesMax: knobs.journalReadyFilesMax,
        pendingBytesMax: knobs.journalPendingBytesMax,
        writeBytesMax: JOURNAL_WRITE_BYTES_MAX,
      },
      raftJournal: { fileBytes: raftJournalFileBytes, firstFileBytes: 4096, readyFilesMax: 1 },
      ...(knobs.raftSnapshotEntries !== undefined && { raftSnapshotEntries: knobs.raftSnapshotEntries }),
      raftFrameBytesMax: Math.floor(raftJournalFileBytes / 4),
      wal: {
        checkpointBytes: knobs.checkpointBytes,
        checkpointIntervalMs: knobs.checkpointIntervalMs,
        stateSnapshotBytes: STATE_SNAPSHOT_BYTES,
        recentBytes: RECENT_BYTES,
        sliceBytes: SLICE_BYTES,
        inPlaceBytesMin: IN_PLACE_BYTES_MIN,
        // Fewer than there are partitions on most nodes.
        filesOpenMax: 4,
      },
      replication: { messageBytesMax: Math.floor(journalFileBytes / 4) },
    },
  };
}
