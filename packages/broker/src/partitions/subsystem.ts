import type { SourceLimits, Wal } from "@chronik/wal";
import {
  type ClusterServices,
  type DiskMonitor,
  type LogReport,
  recordsTime,
  type StoredAges,
} from "../controller/index.ts";
import { byTopic } from "../metadata/index.ts";
import type { NodeContext, Subsystem } from "../subsystem/index.ts";
import { volumeOf, volumeSizeOf } from "./disk-space-warning.ts";
import { DiskFetches } from "./fetch/disk-fetches.ts";
import { addPartitionHandlers } from "./handlers/add-handlers.ts";
import { RecentRejections } from "./produce/recent-rejections.ts";
import { IsrProposals } from "./replica/isr/isr-proposals.ts";
import { ReplicationLinks } from "./replica/isr/replication-links.ts";
import { ReplicaManager } from "./replica/lifecycle/replica-manager.ts";
import type { ReplicaStats } from "./replica/lifecycle/replica-manager-options.ts";
import type { Partition } from "./replica/partition.ts";
import { partitionConfig } from "./replica/partition-config.ts";
import { EarlierProducers } from "./replica/producers/earlier-producers.ts";
import { expireProducers } from "./replica/producers/producer-expiration.ts";
import type { RemoteTier } from "./replica/read/remote-tier.ts";
import { logPossibleLoss, unsyncedReplicas } from "./replica/recovery/early-acks.ts";
import { TruncatedReplicas } from "./replica/recovery/truncated-replicas.ts";
import { Arrivals } from "./replica/retention/arrivals.ts";
import type { ReplicaServices, RequestCounts } from "./services.ts";

/** Under load, a batch for the follower comes along within this time and carries the high watermark. */
const HIGH_WATERMARK_DELAY_MS = 10;
const TIERED_START_TIMEOUT_MS = 10_000;
const NO_TIMEOUT = { timeoutMs: Number.POSITIVE_INFINITY };

interface PartitionInputs {
  readonly cluster: ClusterServices;
  readonly wal: Wal;
  readonly storedAges: StoredAges;
  readonly diskMonitor: DiskMonitor;
  readonly stats: ReplicaStats & RequestCounts;
  readonly sourceLimits: Partial<SourceLimits> | undefined;
}

/** What the partitions need from the subsystems that are built on them. */
interface UpperPorts {
  readonly repairs: { awaitsRepair(partition: Partition): boolean };
  readonly tier: RemoteTier<Partition> | undefined;
}

export interface PartitionSubsystem extends Subsystem {
  /** The services of the cluster, together with this node's replicas. */
  readonly services: ReplicaServices;
  readonly links: ReplicationLinks;
  readonly truncated: TruncatedReplicas;
  readonly diskFetches: DiskFetches;
  readonly logReport: LogReport;
  /** Must be called before the replicas start. */
  connect(ports: UpperPorts): void;
}

/** This node's replicas, and the APIs that read them. */
export function partitionSubsystem(node: NodeContext, inputs: PartitionInputs): PartitionSubsystem {
  const { ports, options, config } = node;
  const { cluster, wal, stats } = inputs;
  const { image } = cluster;
  let upper: UpperPorts;
  const truncated = new TruncatedReplicas({ disk: ports.disk, dataDir: options.dataDir, wal, logger: ports.logger });
  const links = new ReplicationLinks({ clock: ports.clock, hasLeader: cluster.hasLeader });
  const arrivals = new Arrivals({
    stored: inputs.storedAges,
    nowMs: () => cluster.retentionTime.runningMs() + (ports.clientTime?.skippedMs ?? 0),
    timestamps: recordsTime(cluster.retentionTime, ports.clientTime),
  });
  const earlierProducers: EarlierProducers = new EarlierProducers(cluster, (topicId, partition) =>
    replicas.withDeleted.partition(topicId, partition),
  );
  const replicas = makeReplicas(node, inputs, { links, arrivals, earlierProducers }, () => upper);
  const services = { ...cluster, replicas, arrivals, stats, rejections: new RecentRejections(cluster.ports.clock) };
  const diskFetches = new DiskFetches(ports.timers);
  return {
    services,
    links,
    truncated,
    diskFetches,
    logReport: {
      stoppedIncarnation: wal.shutdownMarker,
      unsyncedReplicas: () => unsyncedReplicas(image(), { self: options.nodeId, wal }),
      truncatedReplicas: () => truncated.list(image(), options.nodeId),
      failedReplicas: () => byTopic([...wal.partitions()].filter(({ state }) => state !== "online")),
      ledCount: () => replicas.all().filter(({ leadingEpoch }) => leadingEpoch !== undefined).length,
    },
    connect(given) {
      upper = given;
    },
    addHandlers: (add) => addPartitionHandlers(add, services, diskFetches),
    onMetadata: ({ after, delta }) => replicas.imageChanged(after, delta),
    peerHandlers: [earlierProducers.peerHandler],
    whileOpen(lifetime) {
      lifetime.keep(earlierProducers);
      lifetime.onEnd(() => replicas.stop());
    },
    whileRegistered(lifetime) {
      logPossibleLoss(ports.logger, image(), options.nodeId);
      lifetime.run(
        expireProducers({
          // A schedule topic repeats its last deliveries once a restored target is open, however old they are.
          partitions: () => replicas.all().filter((partition) => partition.config.isRestoring !== true),
          time: cluster.retentionTime,
          clock: cluster.ports.clock,
          arrivals,
          idleMsMax: () => config.producerIdleMsMax,
          intervalMs: options.producerExpiration.checkIntervalMs,
        }),
      );
    },
  };
}

function makeReplicas(
  { ports, options, config }: NodeContext,
  { cluster: { image, propose }, wal, diskMonitor, stats, sourceLimits }: PartitionInputs,
  {
    links,
    arrivals,
    earlierProducers,
  }: { readonly links: ReplicationLinks; readonly arrivals: Arrivals; readonly earlierProducers: EarlierProducers },
  upper: () => UpperPorts,
): ReplicaManager {
  const { nodeId } = options;
  const volumeBytes = volumeSizeOf(ports, options.dataDir);
  const isrProposals = new IsrProposals({
    self: nodeId,
    timers: ports.timers,
    image,
    // A change counts until it is decided, and one from an earlier registration must not be retried.
    propose: (command, done) => propose(command, NO_TIMEOUT, done),
  });
  return new ReplicaManager({
    self: nodeId,
    ports,
    wal,
    stats,
    links,
    earlierProducers,
    disk: diskMonitor,
    replicaLagMaxMs: options.replicaLagTimeMsMax,
    producerIdleMsMax: () => config.producerIdleMsMax,
    runningMs: arrivals.nowMs,
    sourceLimits: { highWatermarkDelayMs: HIGH_WATERMARK_DELAY_MS, ...sourceLimits },
    rebalanceBytesPerS: () => config.autoRebalance.bytesPerS,
    volume: () => volumeOf(ports, options.dataDir),
    awaitsRepair: (partition) => upper().repairs.awaitsRepair(partition),
    tier: () => upper().tier,
    proposeTieredStart: (start, done) =>
      propose({ kind: "advanceTieredStart", ...start }, { timeoutMs: TIERED_START_TIMEOUT_MS }, ({ error }) =>
        done(error),
      ),
    partitionConfig: (topic) => partitionConfig(config, topic, volumeBytes),
    proposeIsr: (change, done) => isrProposals.propose(change, done),
    // A log may be deleted only after this is decided.
    proposeFailed: ({ nodeEpoch, failed }, done) =>
      propose({ kind: "failReplicas", nodeId, nodeEpoch, failed }, NO_TIMEOUT, done),
    // A late offer is ignored.
    proposeOffers: ({ nodeEpoch, replicas }, done) =>
      propose({ kind: "offerReplicas", nodeId, nodeEpoch, replicas }, NO_TIMEOUT, done),
  });
}
