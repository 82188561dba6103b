import { type BrokerError, type BrokerOptions, kafkaBatchFraming, STANDARD_TOPIC_CONFIG } from "@chronik/broker";
import type { NodeAssembly } from "@chronik/broker/internal";
import type { MetadataImage } from "@chronik/broker/testing";
import { defaultOptions, EventQueue, RandomStreams, SimCluster, SimNetwork, Trace } from "@chronik/simulator/internal";
import { simVerifyingReader } from "@chronik/wal/internal";
import type { SeededRandom } from "@chronik/wal/testing";
import { Invariants, SHARE_STATE_TOPIC, Violation } from "../invariants/index.ts";
import { requireIntactBatches } from "../invariants/intact-batches.ts";
import type { ObservedNode } from "../invariants/observed.ts";
import { SimBackup } from "./backup/sim-backup.ts";
import { autoRebalanceConfigs } from "./balancing.ts";
import { restartOptions } from "./differing-files.ts";
import { type Knobs, mayLoseRecords, type Plan, type Rest, type ShareLimits, TOPIC } from "./plan.ts";
import { queuePlanOf } from "./queue/queue-plan.ts";
import { RunRecorder } from "./run-recorder.ts";
import { SCHEDULE_TOPIC } from "./schedule-plan.ts";
import { shareNodeOptions, sharePlanOf } from "./share-plan.ts";

const TRACE_LINES_PER_NODE_MAX = 400;
/** Events that occur for every callback and every fragment. */
const TRACE_NOISE: ReadonlySet<string> = new Set(["run", "data"]);
const MIB = 1024 * 1024;
/** The coordinators' topics. */
const INTERNAL_TOPICS: readonly string[] = ["__consumer_offsets", "__transaction_state", SHARE_STATE_TOPIC];
/** Short enough that the transactions of dead producers are aborted within a run. */
const ABORT_INTERVAL_MS = 300;
/** Interval between checks for expired producers, transactional ids and offsets, if they expire within the run. */
const EXPIRY_CHECK_MS = 300;
const MS_PER_MINUTE = 60_000;
/** Aggressive settings, so that compaction and tombstone removal happen within a run. */
const COMPACTION = { dirtyRatioMin: 0.5, lagMsMin: 0, lagMsMax: Number.MAX_SAFE_INTEGER, deleteRetentionMs: 300 };
/** The key map fits only a few segments, so that some passes do not reach the end of the log. */
const LOG_CLEANER = { keyBytesMax: 8 * 1024, backoffMs: 100 };
/** Kafka's default, which no record reaches within a run. */
const SEGMENT_MS = 604_800_000;
/** Small enough that most checkpoints include the producer state of most logs. */
const STATE_SNAPSHOT_BYTES = 256;
/** Small enough that consumers often read from disk, concurrently with other events. */
const RECENT_BYTES = 4096;
/** Small enough that batches are often evicted before every reader has them. */
const TAIL_BYTES = 4096;
/** Small enough that consumers often read recent batches on another thread. */
const THREAD_READ_BYTES_MIN = 200;
/** Small enough that many batches are processed over several event loop turns. */
const SLICE_BYTES = 256;
/** Small enough that many appends are written only to their segments. */
const IN_PLACE_BYTES_MIN = 400;
/** Fast enough that a run has several passes of the scrubber. */
const SCRUB_STEPS_PER_S = 64;
const SCRUB_INTERVAL_MS = 300;
/** Small enough that the journal writes many groups over several event loop turns. */
const JOURNAL_WRITE_BYTES_MAX = 4096;
/** The authorizer of a plan with a job queue, whose topic is the only resource with ACLs. */
const ACLS = { superUsers: new Set<string>(), allowsEveryoneWithoutAcl: true };

/**
 * The environment of a run, without its faults and clients: time, randomness, the network, the cluster and the
 * invariants.
 */
export class SimWorld {
  readonly queue = new EventQueue();
  readonly streams: RandomStreams;
  readonly trace: Trace;
  readonly network: SimNetwork;
  readonly cluster: SimCluster;
  /** The options of all nodes. A node reads them at each start. */
  readonly nodeOptions: { -readonly [Name in keyof BrokerOptions]?: BrokerOptions[Name] };
  readonly invariants: Invariants;
  /** Null unless the cluster is backed up. */
  readonly backup: SimBackup | null;
  /** Null unless a report was requested. */
  readonly recorder: RunRecorder | null;
  /** Set once the cluster has healed. Clients then no longer die, stall or restart at random. */
  isCalm = false;
  /** Called when a node's process exits. */
  onDeath: (node: number) => void = () => {};
  /** Called when a node exits with a fatal error that a storage fault excuses. */
  onExcusedExit: (node: number) => void = () => {};
  /** Called when a node finds that it has lost data. */
  onForgotten: (node: number) => void = () => {};
  /** Nodes whose removal from the cluster has been observed on any node. */
  readonly #removed = new Set<number>();
  /** The last inspected image of each node. */
  readonly #images = new Map<number, MetadataImage>();
  /** The invariants recognize a restart by a new view, so each process has exactly one. */
  readonly #observed = new WeakMap<NodeAssembly, ObservedNode>();
  #observesNodes = true;

  constructor({ seed, knobs, clients, faults }: Plan, options: { trace: boolean; report?: boolean }) {
    const { queue } = this;
    const recorder = options.report ? new RunRecorder(queue) : null;
    this.recorder = recorder;
    this.streams = new RandomStreams(seed);
    const lines = { linesPerNodeMax: TRACE_LINES_PER_NODE_MAX, noise: TRACE_NOISE };
    this.trace = new Trace({ clock: queue, keep: options.trace, ...lines });
    const isCompacted = (topic: string) =>
      topic === SCHEDULE_TOPIC || (topic !== SHARE_STATE_TOPIC && (knobs.compacted || INTERNAL_TOPICS.includes(topic)));
    const isRelaxed = (topic: string) => knobs.flushMessages > 1 && !INTERNAL_TOPICS.includes(topic);
    const skews = faults.flatMap((fault) => (fault.kind === "clockSkew" ? fault.ppm : []));
    this.invariants = new Invariants({
      clockRateMax: 1 + Math.max(0, ...knobs.clockSkewPpm, ...skews) / 1_000_000,
      bounds: knobs,
      diskOf: (node) => this.cluster.machine(node).disk,
      isCompacted,
      isRelaxed,
      mayLose: (topic) => topic === TOPIC && mayLoseRecords(knobs),
      isUncleanByDefault: knobs.uncleanTopic?.enabledBy === "nodes",
      time: queue,
    });
    this.network = new SimNetwork({
      queue,
      streams: this.streams,
      ...knobs.network,
      onDelivered: (host, byteCount) => this.trace.event(nodeOf(host), "data", byteCount),
    });
    this.backup =
      knobs.backup === undefined ? null : new SimBackup(knobs.backup, queue, this.streams, this.invariants.replicas);
    const jobQueue = queuePlanOf({ clients });
    const common = clusterKnobs(knobs, sharePlanOf({ clients }) ?? jobQueue?.workers);
    const broker = { ...common.broker, ...(jobQueue && { acls: ACLS }) };
    this.nodeOptions = broker;
    const restarted = new Set<number>();
    this.cluster = new SimCluster({
      streams: this.streams,
      queue,
      trace: this.trace,
      network: this.network,
      knobs: {
        ...common,
        broker,
        brokerOf: (node) => (restarted.has(node) ? restartOptions(broker, node, knobs.differingFiles) : broker),
        createBackup: this.backup?.createService,
        verifyingReader: simVerifyingReader(kafkaBatchFraming, THREAD_READ_BYTES_MIN),
      },
      hooks: {
        ...recorder?.hooks,
        onStep: (node) => this.#observe(node),
        onDeath: (node, death) => {
          restarted.add(node);
          recorder?.died(node, death);
          this.onDeath(node);
        },
        onForgotten: (node) => this.onForgotten(node),
        onFatal: (node, error) => this.#judgeFatal(node, error as BrokerError),
        onReplicated: requireIntactBatches,
        onThrow: throwAsViolation,
      },
    });
  }

  /** Records what an accident has done to a node. */
  recordAccident(node: number, what: string): void {
    this.trace.event(node, "accident", 0, 0, () => what);
    this.recorder?.accident(node, what);
  }

  /** Repeats an action at random intervals around `meanMs` until {@link isCalm}. An interval of 0 means never. */
  churn(name: string, meanMs: number, action: (random: SeededRandom) => void): void {
    if (meanMs <= 0) return;
    const random = this.streams.stream(`churn ${name}`);
    this.queue.after(meanMs * (0.5 + random.below(1000) / 1000), () => {
      if (this.isCalm) return;
      action(random);
      this.churn(name, meanMs, action);
    });
  }

  /** Lets a client rest repeatedly until {@link isCalm}, at which point the client must resume on its own. */
  rest(rest: Rest | undefined, client: { begin(): void; end(): void }): void {
    if (rest === undefined) return;
    this.queue.after(rest.afterMs, () => {
      if (this.isCalm) return;
      client.begin();
      this.queue.after(rest.durationMs, () => {
        if (this.isCalm) return;
        client.end();
        this.rest(rest, client);
      });
    });
  }

  /** Stops checking the invariants of the nodes' state, which assume that committed history is never discarded. */
  stopObservingNodes(): void {
    this.#observesNodes = false;
  }

  #observe(node: number): void {
    if (!this.#observesNodes) return;
    const assembly = this.cluster.inspect(node);
    if (assembly === null) return;
    const observed = this.#observed.getOrInsertComputed(assembly, observedPartsOf);
    try {
      this.invariants.afterStep(node, observed);
    } catch (error) {
      // The invariants call into the node's code, which may throw.
      throwAsViolation(node, error);
    }
    this.#noteRemoved(node, assembly.log.metadata.image);
  }

  #noteRemoved(node: number, image: MetadataImage): void {
    if (this.#images.get(node) === image) return;
    this.#images.set(node, image);
    for (const { nodeId, role } of image.desiredRoles.values()) if (role === "removed") this.#removed.add(nodeId);
  }

  /**
   * A fatal error is legitimate only after a disk fault, replacement by another process, or removal from the cluster.
   */
  #judgeFatal(node: number, error: BrokerError): void {
    const machine = this.cluster.machine(node);
    if (error.code === "removed" && this.#removed.has(node)) {
      this.cluster.retire(node);
      return;
    }
    // A full disk may prevent a start, but a running node must survive it.
    const lacksSpaceToStart = machine.diskIsLimited && this.cluster.inspect(node) === null;
    const excused = machine.storageWasFaulty || lacksSpaceToStart || error.code === "replaced";
    if (excused && error.code !== "invariantViolated") return this.onExcusedExit(node);
    throw new Violation("a node exits with an unexpected fatal error", `node ${node}: ${error.stack ?? error.message}`);
  }
}

export function throwAsViolation(node: number, error: unknown): never {
  if (error instanceof Violation) throw error;
  throw new Violation("a node's code throws", `node ${node}: ${String((error as Error).stack ?? error)}`);
}

/** Returns 0 for a client's host. */
function nodeOf(host: string): number {
  return host.startsWith("node") ? Number(host.slice(4)) : 0;
}

export function clusterKnobs(knobs: Knobs, share: ShareLimits | undefined) {
  const { nodeCount, replicationFactor, minInsyncReplicas, segmentBytes, journalFileBytes, raftJournalFileBytes } =
    knobs;
  const { scrubStepBytes: stepBytes, expiry } = knobs;
  return {
    nodeCount,
    rackCount: knobs.rackCount,
    clockSkewPpm: knobs.clockSkewPpm,
    diskLatency: knobs.disk,
    writesLater: knobs.writeBehindBytes !== undefined,
    reportsFreeSpace: knobs.reportsFreeSpace ?? false,
    journalFreeBytesMax: knobs.journalFreeBytesMax,
    clientBufferBytesMax: knobs.clientBufferBytesMax,
    broker: {
      topicDefaults: {
        ...STANDARD_TOPIC_CONFIG,
        minInsyncReplicas,
        segmentBytes,
        segmentMs: expiry?.segmentMs ?? SEGMENT_MS,
        messageBytesMax: MIB,
        messageTimestampType: "CreateTime" as const,
        // A marker is removed only in the second pass after its producer has expired.
        compaction: expiry ? { ...COMPACTION, dirtyRatioMin: 0.01 } : COMPACTION,
        retentionMs: knobs.retention.ageMs,
        retentionBytes: knobs.retention.sizeBytes,
      },
      logCleaner: LOG_CLEANER,
      ...(knobs.uncleanTopic?.enabledBy === "nodes" && { uncleanElections: true }),
      ...(stepBytes !== undefined && {
        scrubber: { stepBytes, bytesPerSecond: SCRUB_STEPS_PER_S * stepBytes, intervalMs: SCRUB_INTERVAL_MS },
      }),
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
        ...(expiry && { idExpirationMs: expiry.transactionalIdMs, idExpirationIntervalMs: EXPIRY_CHECK_MS }),
      },
      ...(expiry && {
        producerExpiration: { idleMsMax: expiry.producerIdMs, checkIntervalMs: EXPIRY_CHECK_MS },
        offsetsRetentionMinutes: expiry.offsetsMs / MS_PER_MINUTE,
        offsetsRetentionCheckIntervalMs: EXPIRY_CHECK_MS,
      }),
      ...(share !== undefined && { shareGroups: shareNodeOptions(knobs, share) }),
      retentionCheckIntervalMs: knobs.retention.checkIntervalMs,
      requestBytesMax: knobs.requestBytesMax,
      replicaLagTimeMsMax: knobs.replicaLagTimeMsMax,
      brokerSessionTimeoutMs: knobs.brokerSessionTimeoutMs,
      leaderImbalanceCheckIntervalMs: knobs.leaderImbalanceCheckIntervalMs || null,
      nodeConfigs: autoRebalanceConfigs(knobs),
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
        stateSnapshotBytes: expiry?.stateSnapshotBytes ?? STATE_SNAPSHOT_BYTES,
        recentBytes: RECENT_BYTES,
        tailBytes: TAIL_BYTES,
        sliceBytes: SLICE_BYTES,
        inPlaceBytesMin: IN_PLACE_BYTES_MIN,
        ...(knobs.writeBehindBytes !== undefined && {
          writeBehindBytes: knobs.writeBehindBytes,
          writebackBytes: knobs.writeBehindBytes,
        }),
        // Fewer than the number of partitions on most nodes.
        filesOpenMax: 4,
      },
      replication: { messageBytesMax: Math.floor(journalFileBytes / 4) },
    },
  };
}

export function observedPartsOf({ log, storage, services }: NodeAssembly): ObservedNode {
  return {
    loop: log.loop,
    metadata: log.metadata,
    raftLog: storage.raftLog,
    wal: storage.wal,
    replicas: services.replicas,
  };
}
