/** The composition root of a node: creates its subsystems, and gives each those that it depends on. */

import type { Leadership } from "@chronik/raft-core";
import type { PartitionKey } from "@chronik/wal";
import { backupSubsystem, type RemoteStorageFactories } from "../backup/index.ts";
import {
  ClusterClock,
  configuredUsersSubsystem,
  controllerSubsystem,
  DiskMonitor,
  electionSubsystem,
  metadataLogSubsystem,
  type PeerConnections,
  quorumSubsystem,
  registrationSubsystem,
  stalledDiskSubsystem,
  stopLeaseSubsystem,
  timeSubsystem,
} from "../controller/index.ts";
import { groupSubsystem } from "../groups/index.ts";
import { healthSubsystem } from "../health/index.ts";
import { LiveConfig } from "../metadata/index.ts";
import type { MirrorSource, mirrorSubsystem } from "../mirror/index.ts";
import {
  appenderSubsystem,
  maintenanceSubsystem,
  partitionSubsystem,
  produceSubsystem,
  retentionSubsystem,
} from "../partitions/index.ts";
import { type PeerHandler, peerDispatcher } from "../peers/index.ts";
import { QueueProgress, queueSubsystem } from "../queues/index.ts";
import type { QuotaKeeper } from "../requests/index.ts";
import { scheduleSubsystem } from "../schedule/index.ts";
import { schemaLogSubsystem } from "../schema-log/index.ts";
import { shareSubsystem } from "../share/index.ts";
import { type NodeContext, RunningSubsystems, type Subsystem } from "../subsystem/index.ts";
import { transactionSubsystem } from "../transactions/index.ts";
import type { BrokerStats } from "./broker-stats.ts";
import { endOffsetsReader } from "./end-offsets.ts";
import { handlerTable } from "./handler-table.ts";
import { clusterServices } from "./services.ts";
import { localStopVerdict, standingOf } from "./standing.ts";
import { openStorage, type Storage, type StorageTuning } from "./storage.ts";
import { metadataLogSizes, withFittingSegments } from "./volume-sizes.ts";

/** The inputs of {@link assembleNode}. */
export interface AssemblyInit extends Omit<NodeContext, "config">, RemoteStorageFactories {
  readonly connections: PeerConnections;
  readonly storage: StorageTuning;
  readonly stats: BrokerStats;
  readonly quotas: QuotaKeeper;
  readonly createMirror?: typeof mirrorSubsystem | undefined;
  readonly mirrorSource?: MirrorSource | undefined;
  /** The handlers of the peer requests that belong to no subsystem. */
  readonly peerHandlers: readonly PeerHandler[];
  /** Called before the subsystems are created, so that the storage can be closed if one of them throws. */
  readonly onStorageOpened: (storage: Storage) => void;
  readonly onLeadership: (leadership: Leadership) => void;
  /** Called when the cluster knows a newer state of the data directory. */
  readonly onOutdated: () => void;
}

/** A node whose storage is open. */
export type NodeAssembly = Readonly<ReturnType<typeof assembleNode>>;

/** Opens and recovers the storage, and opens the subsystems on it. Throws if the storage cannot be opened. */
export function assembleNode(init: AssemblyInit) {
  const { ports, onFailure } = init;
  const clock = new ClusterClock(ports);
  const storage = openStorage({ ...init, ports: { ...ports, clock } });
  init.onStorageOpened(storage);
  const options = withFittingSegments(ports, init.options);
  const node: NodeContext = { ports, options, onFailure, config: new LiveConfig(options, ports.logger) };
  const { subsystems, running, ...parts } = createSubsystems(node, { ...init, clock }, storage);
  const { services } = subsystems.partitions;
  const replicaOf = ({ topicId, partition }: PartitionKey) =>
    services.replicas.withDeleted.partition(topicId, partition);
  storage.listen({
    onPartitionFault: (log, error) => replicaOf(log)?.fail(error),
    onCorruptRead: (log, location) => {
      const partition = replicaOf(log);
      if (partition !== undefined) subsystems.maintenance.scrubber.readFailed(partition, location);
    },
    onDiskFull: (diskFull) => subsystems.membership.diskReport.changed(diskFull),
  });
  const all: readonly Subsystem[] = Object.values(subsystems);
  const handlers = handlerTable(services, all, subsystems);
  const onPeerRequest = peerDispatcher([...init.peerHandlers, ...all.flatMap((each) => each.peerHandlers ?? [])]);
  running.open(all);
  return { ...subsystems, ...parts, storage, services, running, handlers, onPeerRequest };
}

/** Creates the subsystems in the order of their dependencies. */
function createSubsystems(node: NodeContext, init: AssemblyInit & { readonly clock: ClusterClock }, storage: Storage) {
  const { connections, stats, quotas, clock, onLeadership, onOutdated } = init;
  const { wal, raftLog, memory } = storage;
  const diskMonitor = new DiskMonitor({ ...node.ports, wal, raftLog, limitMs: node.options.brokerSessionTimeoutMs });
  const { raftSnapshotEntries, replication: sourceLimits } = init.storage;
  const snapshotEntries = raftSnapshotEntries ?? metadataLogSizes(node.ports, node.options.dataDir).snapshotEntries;
  const log = metadataLogSubsystem(node, { raftLog, diskMonitor, snapshotEntries, onLeadership });
  const { metadata } = log;
  const voting = quorumSubsystem(node, { log, storage, connections, clock, onOutdated });
  const { quorum } = voting;
  // It subscribes to the metadata after the quorum, so that the subsystems know the address of a new node.
  const running = new RunningSubsystems(node.ports.timers, metadata);
  const time = timeSubsystem(node, { clock, storage });
  const { retentionTime, storedAges } = time;
  const cluster = clusterServices(node, {
    log,
    quorum,
    clock,
    retentionTime,
    hasBackup: init.createBackup !== undefined,
  });
  const partitions = partitionSubsystem(node, { cluster, wal, storedAges, diskMonitor, stats, sourceLimits });
  const { services, diskFetches } = partitions;
  const maintenance = maintenanceSubsystem(node, services, { ...storage, metadata });
  const { scrubber } = maintenance;
  const appending = appenderSubsystem(services);
  const { appender } = appending;
  const schemas = schemaLogSubsystem(services);
  const share = shareSubsystem(services, { appender, diskFetches });
  const shareOffsets = { store: share.store, endOffsets: endOffsetsReader(services) };
  const progress = new QueueProgress({ ...services, ...shareOffsets });
  const schedule = scheduleSubsystem(services, { progress, quotas, appender, scrubber });
  const queues = queueSubsystem(services, {
    progress,
    delivery: share.delivery,
    scheduler: schedule.scheduler,
    readRedrivePosition: (...request) => groups.redrives.read(...request),
  });
  const retention = retentionSubsystem(services, queues.retentionLimits, {
    wal,
    isUpgraded: time.isUpgraded,
  });
  const transactions = transactionSubsystem(services);
  const { coordinators } = transactions.links;
  const groups = groupSubsystem(services, { shareOffsets, transactions: coordinators });
  const backup = backupSubsystem(services, connections, init, {
    restoreGroup: (...request) => groups.restorer.restore(...request),
    settledDeletions: () => groups.coordinator.settledDeletions(),
  });
  const mirror = init.createMirror?.(services, {
    source: init.mirrorSource,
    scrubber,
    schemaLog: schemas.schemaLog,
    storeOffsets: (...request) => groups.restorer.restore(...request),
  });
  const control = controllerSubsystem(node, { services, log, connections, links: partitions.links, scrubber });
  const elections = electionSubsystem(node, { log, quorum, controller: control, connections });
  const standing = standingOf(services, connections, scrubber);
  const localVerdict = () => localStopVerdict(standing(), diskMonitor.isStalled);
  const stopping = stopLeaseSubsystem(node, { services, log, localVerdict });
  const membership = registrationSubsystem(node, { metadata, quorum, memory, logs: partitions.logReport });
  const users = configuredUsersSubsystem(node, metadata);
  const stalledDisks = stalledDiskSubsystem(node, { log, quorum, diskMonitor });
  const remote = { backup: backup.service, tierReader: backup.tierReader };
  const isDiskFull = () => storage.wal.diskFull;
  const health = healthSubsystem(node, { partitions, maintenance, ...remote, running, isDiskFull });
  const producing = produceSubsystem(services, { coordinators, schedules: schedule.scheduler });
  partitions.connect({ repairs: scrubber, tier: backup.tier });
  transactions.connect(groups.coordinator);
  // They stop from the last to the first: the work for the cluster, then what uses the replicas, then the replicas, and
  // last the metadata log.
  const subsystems = {
    ...{ log, time, partitions, queues, retention, maintenance },
    ...{ schemas, appending, schedule, share, transactions, groups, producing },
    ...{
      elections,
      voting,
      control,
      health,
      membership,
      users,
      stalledDisks,
      backup,
      mirroring: mirror ?? {},
      stopping,
    },
  };
  return { subsystems, running, standing, shareOffsets, mirror };
}
