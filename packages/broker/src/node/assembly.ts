/**
 * The composition root of a node: opens the storage, creates every component, and connects metadata changes and
 * leadership changes to the components that react to them. `BrokerNode` starts and stops the components.
 */

import { type Leadership, membersOf, type NodeId } from "@chronik/raft-core";
import type { Wal } from "@chronik/wal";
import { dropNotes, InvariantError } from "@chronik/wal/internal";
import type { DurableRaftLog } from "@chronik/wal/raft";
import type { BackupHost, BackupService, TierReader } from "../backup/index.ts";
import type { BrokerOptions } from "../config/index.ts";
import { FINALIZE_DELAY_MS, listenerSettings } from "../config/index.ts";
import type { NodeMemory, PeerConnections } from "../controller/index.ts";
import {
  AutoRebalance,
  BootstrapUsers,
  ClockExchange,
  ClusterClock,
  Controller,
  ControllerPlacement,
  DefaultUncleanElections,
  DiskReport,
  directoriesIn,
  ExpiredTokens,
  FeatureUpgrade,
  formsMajority,
  LeaderBalance,
  LeaderWatch,
  ProposalGatherer,
  Quorum,
  RaftGroup,
  type RaftTicker,
  Registration,
  ReplicaGrowth,
  RetentionTime,
  recordsTime,
  StopArbiter,
  StopLease,
  TICK_MS,
} from "../controller/index.ts";
import { ImageCoordinatorDirectory } from "../coordinator/index.ts";
import { expirationTimersOf } from "../deprecated-options.ts";
import type { BrokerErrorCode } from "../errors.ts";
import type { GroupCoordinator } from "../groups/index.ts";
import { NodeHealth } from "../health/index.ts";
import {
  byTopic,
  ChangeLog,
  imageDelta,
  isInternalTopic,
  LEVELS,
  LiveConfig,
  logIgnoredConfigs,
  METADATA_RULES,
  MetadataLog,
  NO_NODE,
  OFFSETS_TOPIC,
  SHARE_STATE_TOPIC,
  TRANSACTIONS_TOPIC,
  topicNamed,
} from "../metadata/index.ts";
import type { LogCleaner, RoutedAppender } from "../partitions/index.ts";
import {
  IsrProposals,
  logEarlyAcks,
  ProducerExpiration,
  partitionConfig,
  ReplicaManager,
  ReplicationLinks,
  RetentionSchedule,
  readLostMarkers,
  routedAppender,
  SCRUB_INTERVAL_MS,
  Scrubber,
  TruncatedReplicas,
  unsyncedReplicas,
  withRejectionTracking,
} from "../partitions/index.ts";
import type { BrokerPorts } from "../ports.ts";
import { BacklogWatch, QueueProgress } from "../queues/index.ts";
import type { Handler, QuotaKeeper } from "../requests/index.ts";
import { intercepted } from "../requests/index.ts";
import { Scheduler } from "../schedule/index.ts";
import { findTopicProblem, SchemaLogService } from "../schema-log/index.ts";
import { authorizerOf } from "../security/index.ts";
import type { PeerTransactionHandler, TransactionCoordinator } from "../transactions/index.ts";
import { backupHost } from "./backup-host.ts";
import type { BrokerStats } from "./broker-stats.ts";
import type { DirectoryFormat } from "./directory-format.ts";
import { DiskSpaceWarning, volumeOf } from "./disk-space-warning.ts";
import { makeCleaner, makeGroups } from "./groups-and-cleaner.ts";
import { handlerTable } from "./handler-table.ts";
import { rememberElsewhere } from "./remember-elsewhere.ts";
import { makeServices } from "./services.ts";
import { makeShareGroups, type ShareGroups } from "./share-groups.ts";
import { localStopVerdict, type StandingOptions } from "./standing.ts";
import { openStorage, type Storage, type StorageTuning } from "./storage.ts";
import { nodeTicker } from "./ticker.ts";
import { linkTransactions } from "./transaction-links.ts";
import { makeTransactions } from "./transactions.ts";

const ELECTION_TIMEOUT_MS = 1000;
/** By default, a follower can miss three heartbeats without starting an election. */
const HEARTBEAT_TICKS = 3;
/** Bounds what a receiver allocates for a snapshot's declared size. 20,000 partitions take a few megabytes. */
const SNAPSHOT_BYTES_MAX = 64 * 1024 * 1024;
/** Under load, a batch for the follower comes along within this time and carries the high watermark. */
const HIGH_WATERMARK_DELAY_MS = 10;

const TIERED_START_TIMEOUT_MS = 10_000;

/** The inputs of {@link assembleNode}. */
export interface AssemblyInit {
  readonly ports: BrokerPorts;
  readonly options: BrokerOptions;
  readonly connections: PeerConnections;
  readonly storage: StorageTuning;
  readonly stats: BrokerStats;
  readonly quotas: QuotaKeeper;
  readonly createBackup?: ((host: BackupHost) => BackupService) | undefined;
  readonly createTierReader?: ((host: BackupHost) => TierReader) | undefined;
  /** Called before the components are built, so that the storage can be closed if one of them throws. */
  readonly onStorageOpened: (storage: Storage) => void;
  readonly onLeadership: (leadership: Leadership) => void;
  readonly onFailure: (code: BrokerErrorCode, error: Error) => void;
  /** Called when the cluster knows a newer state of the data directory. */
  readonly onOutdated: () => void;
}

/** All components of a node, once its storage is open. */
export interface NodeAssembly {
  readonly config: LiveConfig;
  readonly memory: NodeMemory;
  readonly wal: Wal;
  readonly raftLog: DurableRaftLog;
  readonly format: DirectoryFormat;
  readonly loop: RaftGroup;
  readonly ticker: RaftTicker;
  readonly leaderWatch: LeaderWatch;
  readonly metadata: MetadataLog;
  readonly changeLog: ChangeLog;
  readonly controller: Controller;
  readonly placement: ControllerPlacement;
  readonly leaderBalance: LeaderBalance;
  readonly replicaGrowth: ReplicaGrowth;
  readonly uncleanElections: DefaultUncleanElections;
  readonly stopArbiter: StopArbiter;
  readonly stopLease: StopLease;
  /** Returns this node's view of the cluster. */
  readonly standingOptions: () => StandingOptions;
  readonly autoRebalance: AutoRebalance;
  readonly featureUpgrade: FeatureUpgrade;
  readonly bootstrapUsers: BootstrapUsers;
  readonly expiredTokens: ExpiredTokens;
  readonly registration: Registration;
  readonly truncated: TruncatedReplicas;
  readonly diskReport: DiskReport;
  readonly quorum: Quorum;
  readonly clocks: ClockExchange;
  readonly replicas: ReplicaManager;
  readonly retention: RetentionSchedule;
  readonly backlogWatch: BacklogWatch;
  readonly producerExpiration: ProducerExpiration;
  readonly groups: GroupCoordinator;
  readonly transactions: TransactionCoordinator;
  /** Handles transaction requests from other nodes. */
  readonly peerTransactions: PeerTransactionHandler;
  readonly appender: RoutedAppender;
  readonly shareGroups: ShareGroups;
  /** Whether this node knows no metadata leader, or is fenced. */
  readonly mayBeOutdated: () => boolean;
  readonly scheduler: Scheduler;
  readonly schemaLog: SchemaLogService;
  /** Null if log compaction is disabled. */
  readonly cleaner: LogCleaner | null;
  readonly scrubber: Scrubber;
  /** Null if backup is off. */
  readonly backup: BackupService | null;
  /** Null if backup is on. */
  readonly tierReader: TierReader | null;
  readonly health: NodeHealth;
  readonly diskSpaceWarning: DiskSpaceWarning;
  readonly journalSpaceWarning: DiskSpaceWarning;
  readonly handlers: ReadonlyMap<number, Handler>;
}

/** Opens and recovers the storage, and wires the components together. Throws if the storage cannot be opened. */
export function assembleNode(init: AssemblyInit): NodeAssembly {
  const { ports, options, connections } = init;
  const config = new LiveConfig(options, ports.logger);
  /** For timestamps. */
  const clock = new ClusterClock(ports);
  /** For expiration. */
  const retentionTime = new RetentionTime(clock);
  const storage = openStorage({ ...init, ports: { ...ports, clock } });
  init.onStorageOpened(storage);
  const { memory, raftLog, wal, format } = storage;
  const truncated = new TruncatedReplicas({ disk: ports.disk, dataDir: options.dataFolder, wal, logger: ports.logger });
  const proposals = new ProposalGatherer(ports.timers);
  const metadata = new MetadataLog({
    nodeId: options.nodeId,
    incarnation: options.incarnation,
    sink: proposals,
    timers: ports.timers,
    rules: METADATA_RULES,
  });
  const { size: voterCount } = options.peering.voters;
  const mustCheck = voterCount > 1 || (voterCount === 1 && options.bootstrapPolicy === "never");
  const bootstrapsLater = raftLog.lastIndex() === 0 && mustCheck;
  const initialVoters = bootstrapsLater ? [] : options.voters;
  const loop = makeLoop(init, initialVoters, raftLog, metadata);
  proposals.connect(loop);
  const onRemoved = () => {
    const message = "this node was removed from the cluster; to join again it needs an empty data directory";
    init.onFailure("removed", new Error(message));
  };
  const { starts: directoryStarts } = memory;
  ports.network.setDirectoryStarts?.(directoryStarts);
  const quorum = new Quorum({
    options,
    ports,
    connections,
    metadata,
    loop,
    bootstrapsLater,
    directoryStarts,
    onRemoved,
    // An empty log cannot have lost anything.
    hasCrashed: wal.shutdownMarker === null && raftLog.lastIndex() > 0,
    logged: directoriesIn(raftLog),
    logEnd: () => {
      const lastIndex = raftLog.lastIndex();
      return { lastTerm: raftLog.term(lastIndex) ?? 0, lastIndex };
    },
    onOutdated: init.onOutdated,
  });
  loop.onConfiguration((configuration) => quorum.configured(configuration));
  const others = () => membersOf(quorum.configuration).filter((node) => node !== options.nodeId);
  const addressOf = (node: NodeId) => quorum.addressOf(node);
  const { network } = ports;
  const isVoterMajority = (nodes: readonly NodeId[]) =>
    formsMajority(quorum.configuration.voters, options.nodeId, (node) => nodes.includes(node));
  const clocks = new ClockExchange({ clock, others, isVoterMajority, addressOf, network, timers: ports.timers });
  const hasLeader = () => loop.basicStatus().leader !== NO_NODE;
  const replicationLinks = new ReplicationLinks({ clock: ports.clock, hasLeader });
  const replicas = makeReplicas(init, {
    links: replicationLinks,
    config,
    wal,
    metadata,
    scrubber: () => scrubber,
    tier: () => (backup ?? tierReader)?.tier,
  });
  const journalPercent = options.hasJournalDevice ? (options.diskFreeWarningPercent ?? 0) : 0;
  const journalSpaceWarning = new DiskSpaceWarning(ports, `${options.dataFolder}/journal`, journalPercent, "journal");
  const health: NodeHealth = new NodeHealth({
    ...ports,
    self: options.nodeId,
    dataDir: options.dataFolder,
    image: () => metadata.image,
    partitions: () => replicas.all(),
    voters: () => quorum.configuration.voters,
    hasLeader,
    linkDownMs: (node) => replicationLinks.downMs(node),
    transactionTimeoutMsMax: options.transactions.timeoutMsMax,
    configured: options,
    corruption: () => scrubber.findings,
    blocksRemoval: (key) => scrubber.removals.isBlocked(key),
    dropNotes: () => dropNotes(ports.disk, options.dataFolder),
    lostMarkers: () => readLostMarkers(ports.disk, options.dataFolder),
    awaitsDiskSpace: (partition) => replicas.awaitsDiskSpace(partition),
    isJournalDiskLow: () => journalSpaceWarning.isLow,
    stalledDeadLetters: () => shareGroups.deadLetters.stalled(),
    stalledSharePartitions: () => shareGroups.stalls.stalled(),
    schedules: () => scheduler.summaries(),
    backlogs: () => backlogWatch.backlogs,
    registryProblem: () => (ports.subjects ? (findTopicProblem(services) ?? ports.subjects.problem ?? null) : null),
    backup: () => backup,
    tierReader: () => tierReader,
  });
  const services = makeServices(
    { ...init, ports: { ...ports, clock } },
    { config, metadata, loop, replicas, quorum, health, hasBackup: init.createBackup !== undefined },
  );
  const host = backupHost(services, { addressOf, retentionNowMs: () => retentionTime.nowMs() });
  const backup: BackupService | null = init.createBackup?.(host) ?? null;
  const tierReader: TierReader | null = backup === null ? (init.createTierReader?.(host) ?? null) : null;
  const diskReport = new DiskReport({
    ...options,
    ...ports,
    metadata,
    ledCount: () => [...replicas.all()].filter(({ leadingEpoch }) => leadingEpoch !== undefined).length,
  });
  storage.listen({
    onPartitionFault: (log, error) => replicas.partition(log.topicId, log.partition)?.fail(error),
    onCorruptRead: (log, location) => {
      const partition = replicas.partition(log.topicId, log.partition);
      if (partition !== undefined) scrubber.readFailed(partition, location);
    },
    onDiskFull: (diskFull) => diskReport.changed(diskFull),
  });
  const directoryOf = (topic: string) => {
    return new ImageCoordinatorDirectory({ topic, ...services, logger: ports.logger });
  };
  const directories = {
    groups: directoryOf(OFFSETS_TOPIC),
    transactions: directoryOf(TRANSACTIONS_TOPIC),
    shareState: directoryOf(SHARE_STATE_TOPIC),
  };
  const appender = routedAppender(services, addressOf);
  const shareGroups = makeShareGroups(services, { directory: directories.shareState, addressOf, appender });
  const progress = new QueueProgress({ ...services, store: shareGroups.store, endOffsets: shareGroups.endOffsets });
  const backlogWatch: BacklogWatch = new BacklogWatch({
    ...services,
    progress,
    delivery: shareGroups.delivery,
    partitions: () => replicas.all(),
  });
  const scheduler: Scheduler = new Scheduler({
    ...services,
    progress,
    authorizer: authorizerOf(services),
    quotas: init.quotas,
    appender,
    time: clock,
    isCorruptAt: (partition, offset) => scrubber.isCorruptAt(partition, offset),
  });
  replicas.addLeadershipListener(scheduler);
  const links = linkTransactions(services, addressOf, () => ({ groups, transactions }));
  const groups = makeGroups(services, directories.groups, retentionTime, shareGroups.store, links.coordinators);
  const transactions = makeTransactions(services, { directories, retentionTime, delivery: links.markers });
  const changeLog = new ChangeLog({ ...options, ...ports, isController: () => loop.basicStatus().role === "leader" });
  const scrubber: Scrubber = new Scrubber({
    ports,
    wal,
    raftLog,
    format,
    metadata,
    replicas,
    addressOf,
    self: options.nodeId,
    incarnation: options.incarnation,
    dataDir: options.dataFolder,
    options: options.scrubber ?? { bytesPerSecond: 0, intervalMs: SCRUB_INTERVAL_MS },
    bytesPerSecond: () => config.scrubberBytesPerSecond,
  });
  metadata.onChange((before, after) => {
    config.imageChanged(after);
    scrubber.reconfigured();
    const delta = imageDelta(before, after);
    replicas.imageChanged(after, delta);
    scrubber.removals.imageChanged(delta);
    shareGroups.delivery.imageChanged(delta);
    if (before.groupConfigs !== after.groupConfigs) shareGroups.delivery.settingsChanged();
    health.imageChanged(delta);
    rememberElsewhere(memory, { before, after }, delta);
    backup?.topicsChanged(
      [...delta.topicsCreated, ...delta.topicsDeleted, ...delta.configsChanged].map(({ topicId }) => topicId),
    );
    if (delta.nodeConfigsChanged.includes(options.nodeId)) {
      ports.listenerSettings?.use(listenerSettings(config.dynamic.node));
    }
    changeLog.imageChanged(before, after, delta);
    logIgnoredConfigs(ports.logger, { before, after }, delta);
    logEarlyAcks(ports.logger, [...delta.topicsCreated, ...delta.configsChanged]);
    if (delta.partitionsChanged.some((change) => change.before === null)) groups.partitionsAdded();
    const deleted = delta.topicsDeleted.map(({ name }) => name);
    if (deleted.length === 0) return;
    groups.topicsDeleted(new Set(deleted));
    shareGroups.coordinator.removeDeletedTopics();
  });
  const coordinators = new Map<string, Pick<GroupCoordinator, "becameLeader" | "resigned">>([
    [OFFSETS_TOPIC, groups],
    [TRANSACTIONS_TOPIC, transactions],
    [SHARE_STATE_TOPIC, shareGroups.coordinator],
  ]);
  replicas.addLeadershipListener({
    becameLeader: (topic, partition, leaderEpoch) => {
      // A client-created topic of the same name does not hold coordinator records.
      const isInternal = isInternalTopic(topicNamed(metadata.image, topic) ?? { name: topic });
      if (isInternal) coordinators.get(topic)?.becameLeader(partition, leaderEpoch);
    },
    resigned: (topic, partition) => coordinators.get(topic)?.resigned(partition),
  });
  const placement = new ControllerPlacement({
    ...ports,
    self: options.nodeId,
    loop,
    connectedNodes: () => others().filter((node) => replicationLinks.isUp(node)),
    hasDisconnected: (node) => connections.brokenAtMs(node) !== undefined,
    isFenced: (node) => metadata.image.nodes.get(node)?.fenced !== false,
    addressOf,
  });
  const controller = makeController(init, metadata, loop, placement);
  const ticker = nodeTicker({ self: options.nodeId, ports, loop, controller, placement, metadata, quorum });
  loop.timed = (input) => ticker.input(input);
  loop.onConfiguration(() => ticker.wake());
  const standingOptions = (): StandingOptions => ({
    image: metadata.image,
    self: options.nodeId,
    voters: quorum.configuration.voters,
    isConnected: (node) => connections.isConnected(node),
    corruption: scrubber.findings,
  });
  const stopArbiter = new StopArbiter({
    self: options.nodeId,
    quorum,
    network,
    leader: () => loop.basicStatus().leader,
    image: services.image,
    syncMetadata: services.syncMetadata,
    ownClaim: () => stopLease.claim(),
  });
  const stopLease: StopLease = new StopLease({
    ...ports,
    self: options.nodeId,
    incarnation: options.incarnation,
    arbiter: stopArbiter,
    localVerdict: () => localStopVerdict(standingOptions()),
  });
  return {
    config,
    memory,
    wal,
    raftLog,
    format,
    loop,
    metadata,
    changeLog,
    replicas,
    backlogWatch,
    retention: new RetentionSchedule({
      limits: backlogWatch,
      // Followers of an older version would not advance their log start, and could not rejoin the ISR.
      partitions: () => (metadata.image.featureLevel < LEVELS.operations ? [] : replicas.all()),
      time: recordsTime(retentionTime, ports.clientTime),
      timers: expirationTimersOf(ports.clientTime, ports.timers),
      logger: ports.logger,
      intervalMs: options.retentionCheckIntervalMs,
    }),
    producerExpiration: new ProducerExpiration({
      partitions: () => replicas.all(),
      time: retentionTime,
      timers: ports.timers,
      idleMsMax: () => config.producerIdleMsMax,
      intervalMs: options.producerExpiration.checkIntervalMs,
    }),
    groups,
    transactions,
    peerTransactions: links.peerHandler,
    appender,
    shareGroups,
    mayBeOutdated: services.mayBeOutdated,
    scheduler,
    schemaLog: new SchemaLogService({ ...services, addressOf }),
    cleaner: makeCleaner(services, { retentionTime, wal }),
    scrubber,
    backup,
    tierReader,
    health,
    journalSpaceWarning,
    diskSpaceWarning: new DiskSpaceWarning(ports, options.dataFolder, options.diskFreeWarningPercent ?? 0),
    ticker,
    leaderWatch: new LeaderWatch({
      timers: ports.timers,
      random: ports.random,
      isConnected: (node) => init.connections.isConnected(node),
      leader: () => loop.basicStatus().leader,
      forgetLeader: () => loop.forgetLeader(),
      campaign: () => loop.campaign(),
    }),
    controller,
    placement,
    leaderBalance: new LeaderBalance({
      metadata,
      timers: ports.timers,
      logger: ports.logger,
      intervalMs: options.leaderImbalanceCheckIntervalMs,
    }),
    replicaGrowth: new ReplicaGrowth({
      metadata,
      timers: ports.timers,
      random: ports.random,
      logger: ports.logger,
      offsetsTopicReplicationFactor: options.offsetsTopicReplicationFactor,
    }),
    uncleanElections: new DefaultUncleanElections({
      ...ports,
      self: options.nodeId,
      isEnabled: options.uncleanElections === true,
      metadata,
      addressOf,
    }),
    stopArbiter,
    stopLease,
    standingOptions,
    autoRebalance: new AutoRebalance({ ...ports, metadata, config: () => config.autoRebalance }),
    featureUpgrade: new FeatureUpgrade({
      nodeId: options.nodeId,
      incarnation: options.incarnation,
      metadata,
      loop,
      supportedLevels: () => quorum.supportedLevels(),
      delayMs: options.finalizeDelayMs ?? FINALIZE_DELAY_MS,
      clock: ports.clock,
      timers: ports.timers,
      logger: ports.logger,
    }),
    bootstrapUsers: new BootstrapUsers({
      ...ports,
      hashing: ports.hashing,
      users: options.bootstrapUsers ?? options.foundingUsers ?? [],
      metadata,
    }),
    expiredTokens: new ExpiredTokens({
      ...ports,
      clock,
      metadata,
      intervalMs: options.delegationTokens?.checkIntervalMs,
    }),
    registration: makeRegistration(init, { metadata, memory, wal, truncated, quorum, onRemoved }),
    truncated,
    diskReport,
    quorum,
    clocks,
    handlers: intercepted(
      handlerTable(
        { ...services, replicaConditions: scrubber.conditions },
        { groups, transactions, links, shareGroups, scheduler, backup },
        directories,
      ),
      ports.intercept && withRejectionTracking(ports.intercept, services.rejections),
      services.image,
    ),
  };
}

function makeLoop(
  init: AssemblyInit,
  voters: readonly NodeId[],
  log: DurableRaftLog,
  stateMachine: MetadataLog,
): RaftGroup {
  const { ports, options, onLeadership, onFailure } = init;
  const { raftSnapshotEntries: entries } = init.storage;
  return new RaftGroup({
    ...(entries !== undefined && { snapshotIntervalEntries: entries, snapshotKeepEntries: Math.floor(entries / 10) }),
    node: {
      id: options.nodeId,
      voters,
      random: ports.random,
      // Raft waits for a random time between this and twice this.
      electionTimeoutTicks: Math.floor((options.electionTimeoutMs ?? ELECTION_TIMEOUT_MS) / 2 / TICK_MS),
      heartbeatTicks: HEARTBEAT_TICKS,
      snapshotBytesMax: SNAPSHOT_BYTES_MAX,
      // Directory ids and the stale-state check keep such a node from voting until it has rejoined or caught up.
      toleratesLostState: true,
    },
    log,
    network: ports.network.raft,
    stateMachine,
    onLeadership,
    // The metadata image is always serializable, so this is a bug.
    onSnapshotError: (error) => onFailure("metadataFailed", error),
    onFailure: (error) => {
      // Raft depends on no other package, so it has assertions of its own.
      const isViolation = error.code === "RAFT_INVARIANT_BROKEN" && error.cause === undefined;
      if (isViolation) onFailure("invariantViolated", new InvariantError(error.message, { cause: error }));
      else onFailure("metadataFailed", error);
    },
  });
}

function makeReplicas(
  { ports, options, storage, stats }: AssemblyInit,
  parts: {
    links: ReplicationLinks;
    config: LiveConfig;
    wal: Wal;
    metadata: MetadataLog;
    scrubber: () => Scrubber;
    tier: () => BackupService["tier"] | undefined;
  },
): ReplicaManager {
  const { config, wal, metadata, scrubber } = parts;
  const isrProposals = new IsrProposals({
    self: options.nodeId,
    timers: ports.timers,
    image: () => metadata.image,
    // No timeout: a change counts until it is decided, and one from an earlier registration must not be retried.
    propose: (command, done) => metadata.propose(command, { timeoutMs: Number.POSITIVE_INFINITY }, done),
  });
  return new ReplicaManager({
    self: options.nodeId,
    ports,
    wal,
    stats,
    links: parts.links,
    replicaLagMaxMs: options.replicaLagTimeMsMax,
    producerIdleMsMax: () => config.producerIdleMsMax,
    sourceLimits: { highWatermarkDelayMs: HIGH_WATERMARK_DELAY_MS, ...storage.replication },
    rebalanceBytesPerS: () => config.autoRebalance.bytesPerS,
    volume: () => volumeOf(ports, options.dataFolder),
    awaitsRepair: (partition) => scrubber().awaitsRepair(partition),
    tier: parts.tier,
    proposeTieredStart: (start, done) =>
      metadata.propose({ kind: "advanceTieredStart", ...start }, { timeoutMs: TIERED_START_TIMEOUT_MS }, ({ error }) =>
        done(error),
      ),
    partitionConfig: (topic) => partitionConfig(config, topic),
    proposeIsr: (change, done) => isrProposals.propose(change, done),
    proposeFailed: ({ nodeEpoch, failed }, done) =>
      metadata.propose(
        { kind: "failReplicas", nodeId: options.nodeId, nodeEpoch, failed },
        // No timeout: a log may be deleted only after this is decided.
        { timeoutMs: Number.POSITIVE_INFINITY },
        done,
      ),
    proposeOffers: ({ nodeEpoch, replicas }, done) =>
      metadata.propose(
        { kind: "offerReplicas", nodeId: options.nodeId, nodeEpoch, replicas },
        // No timeout: a late offer is ignored.
        { timeoutMs: Number.POSITIVE_INFINITY },
        done,
      ),
  });
}

function makeController(
  { ports, options, connections }: AssemblyInit,
  metadata: MetadataLog,
  loop: RaftGroup,
  placement: ControllerPlacement,
): Controller {
  // A firewall that rejects packets closes connections and ports too, but only on one link.
  const isPortClosed = (node: NodeId) =>
    ports.network.isPortClosed?.(node) === true && !placement.isConfirmedAlive(node);
  return new Controller({
    nodeId: options.nodeId,
    metadata,
    liveness: {
      silences: () => {
        const { peers } = loop.status();
        return (nodeId) => (peers.get(nodeId)?.ticksSinceContact ?? Number.POSITIVE_INFINITY) * TICK_MS;
      },
      disconnectedMs: (nodeId) => {
        if (placement.isConfirmedAlive(nodeId)) return null;
        const brokenAtMs = connections.brokenAtMs(nodeId, { isPortClosed: isPortClosed(nodeId) });
        return brokenAtMs === undefined ? null : ports.clock.monotonicMs() - brokenAtMs;
      },
      isPortClosed,
    },
    clock: ports.clock,
    logger: ports.logger,
    settings: { sessionTimeoutMs: options.brokerSessionTimeoutMs },
  });
}

function makeRegistration(
  { ports, options, onFailure }: AssemblyInit,
  parts: {
    metadata: MetadataLog;
    memory: NodeMemory;
    wal: Wal;
    truncated: TruncatedReplicas;
    quorum: Quorum;
    onRemoved: () => void;
  },
): Registration {
  const { metadata, memory, wal, truncated, quorum, onRemoved } = parts;
  return new Registration({
    nodeId: options.nodeId,
    incarnation: options.incarnation,
    directoryId: options.directoryId,
    rack: options.rack,
    ...(options.machine !== undefined && options.machine !== options.nodeId && { machine: options.machine }),
    minInsyncReplicas: options.topicDefaults.minInsyncReplicas,
    controller: options.peering.address,
    stoppedIncarnation: wal.shutdownMarker,
    directoryStarts: memory.starts,
    earlierDirectoryIds: options.earlierDirectoryIds ?? [],
    unsyncedReplicas: () => unsyncedReplicas(metadata.image, { self: options.nodeId, wal }),
    truncatedReplicas: () => truncated.list(metadata.image, options.nodeId),
    failedReplicas: () => byTopic([...wal.partitions()].filter(({ state }) => state !== "online")),
    metadata,
    clock: ports.clock,
    timers: ports.timers,
    logger: ports.logger,
    onReplaced: (error) => onFailure("replaced", error),
    hasVote: () => quorum.hasVote(),
    onRemoved,
  });
}
