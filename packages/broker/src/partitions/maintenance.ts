/** The subsystems that work on this node's replicas in the background. */
import type { Compression } from "@chronik/kafka-protocol";
import type { PartitionKey, Wal } from "@chronik/wal";
import { storedTopic } from "../metadata/index.ts";
import type { NodeContext, Subsystem } from "../subsystem/index.ts";
import { LogCleaner } from "./compaction/log-cleaner.ts";
import { DiskSpaceWarning } from "./disk-space-warning.ts";
import { AgeExchange } from "./replica/retention/age-exchange.ts";
import { type RetentionLimits, RetentionSchedule } from "./replica/retention/retention-schedule.ts";
import { SCRUB_INTERVAL_MS, Scrubber, type ScrubberInit } from "./scrubber/scrubber.ts";
import type { ReplicaServices } from "./services.ts";

/** Deletes expired records, within the limits that job queues set. */
export function retentionSubsystem(
  services: ReplicaServices,
  limits: RetentionLimits,
  { wal, isUpgraded }: { readonly wal: Pick<Wal, "diskFull">; readonly isUpgraded: boolean },
): Subsystem {
  const { ports, options, image, replicas, arrivals } = services;
  const exchange = new AgeExchange(services);
  const isAssigned = ({ topicId, partition }: PartitionKey) =>
    storedTopic(image(), topicId)?.partitions[partition]?.replicas.includes(options.nodeId) === true;
  const schedule = new RetentionSchedule({
    limits,
    partitions: () => replicas.all(),
    arrivals,
    onChecked: () => arrivals.save(isAssigned),
    isDiskFull: () => wal.diskFull,
    expirationTimers: ports.clientTime?.expirationTimers,
    logger: ports.logger,
    intervalMs: options.retentionCheckIntervalMs,
  });
  return {
    peerHandlers: [exchange.peerHandler],
    onMetadata: ({ delta }) => exchange.imageChanged(delta),
    whileOpen: (lifetime) => lifetime.onEnd(() => exchange.peerHandler.stop()),
    whileRegistered(lifetime) {
      if (isUpgraded) adoptTimestamps(services);
      lifetime.run(schedule.run());
      exchange.start(lifetime);
      lifetime.onEnd(() => exchange.stop());
    },
  };
}

/** At the first start after an upgrade, the latest timestamp is the only evidence of how much time has passed. */
function adoptTimestamps({ replicas, arrivals, retentionTime }: ReplicaServices): void {
  let latestMs = -1;
  for (const partition of replicas.all().filter(({ fault }) => fault === null)) {
    arrivals.addUnmarkedSegments(partition);
    for (const { maxTimestamp } of partition.replica.log.segments()) latestMs = Math.max(latestMs, maxTimestamp);
  }
  if (latestMs >= 0) retentionTime.assumeSteadyUntil(latestMs);
}

type MaintenanceInputs = Pick<ScrubberInit, "wal" | "raftLog" | "format" | "metadata">;

export interface MaintenanceSubsystem extends Subsystem {
  /** Null if log compaction is disabled. */
  readonly cleaner: LogCleaner | null;
  readonly scrubber: Scrubber;
  readonly dataSpace: DiskSpaceWarning;
  readonly journalSpace: DiskSpaceWarning;
}

/** Compacts, scrubs and repairs the logs, and watches the free disk space. */
export function maintenanceSubsystem(
  node: NodeContext,
  services: ReplicaServices,
  inputs: MaintenanceInputs,
): MaintenanceSubsystem {
  const { dataDir, hasJournalDevice, diskFreeWarningPercent } = node.options;
  const percent = diskFreeWarningPercent ?? 0;
  const cleaner = makeCleaner(services, inputs.wal);
  const scrubber = makeScrubber(node, services, inputs);
  const dataSpace = new DiskSpaceWarning(node.ports, dataDir, percent);
  const journalSpace = new DiskSpaceWarning(
    node.ports,
    `${dataDir}/journal`,
    hasJournalDevice ? percent : 0,
    "journal",
  );
  return {
    cleaner,
    scrubber,
    dataSpace,
    journalSpace,
    peerHandlers: scrubber.peerHandlers,
    onMetadata({ delta }) {
      scrubber.reconfigured();
      scrubber.removals.imageChanged(delta);
    },
    // The scrubber serves other nodes before it starts, so it must stop even if the node never registers.
    whileOpen: (lifetime) => lifetime.onEnd(() => scrubber.stop()),
    whileRegistered(lifetime) {
      cleaner?.runIn(lifetime);
      scrubber.start();
      lifetime.run(dataSpace.watch());
      lifetime.run(journalSpace.watch());
    },
  };
}

function makeScrubber(
  { ports, options, config }: NodeContext,
  { replicas, addressOf }: ReplicaServices,
  { wal, raftLog, format, metadata }: MaintenanceInputs,
): Scrubber {
  return new Scrubber({
    ports,
    wal,
    raftLog,
    format,
    metadata,
    // The backup cannot read the last records of a deleted topic from a corrupt log.
    replicas: {
      ...replicas.withDeleted,
      fitsRefill: (partition) => replicas.fitsRefill(partition),
      repairChanged: (key) => replicas.repairChanged(key),
    },
    addressOf,
    self: options.nodeId,
    incarnation: options.incarnation,
    dataDir: options.dataDir,
    options: options.scrubber ?? { bytesPerSecond: 0, intervalMs: SCRUB_INTERVAL_MS },
    bytesPerSecond: () => config.scrubberBytesPerSecond,
  });
}

function makeCleaner(services: ReplicaServices, wal: Pick<Wal, "checkpoint">): LogCleaner | null {
  const { ports, config, replicas, retentionTime, arrivals } = services;
  if (config.logCleaner === null) return null;
  const { clock, random, logger, decompression, gzip, compactionThread } = ports;
  const compression: Compression = {
    decompress: (codec, bytes, bytesMax) => decompression.decompress(codec, bytes, bytesMax),
    compress: (_gzip, bytes) => gzip(bytes),
  };
  return new LogCleaner({
    partitions: () => replicas.all(),
    checkpoint: (done) => wal.checkpoint(done),
    clock,
    retentionTime,
    ages: { nowMs: () => clock.nowMs(), expiry: (partition, ageMs) => arrivals.expiry(partition, ageMs) },
    random,
    compression,
    logger,
    thread: compactionThread,
    get keyBytesMax() {
      return config.logCleaner!.keyBytesMax;
    },
    get backoffMs() {
      return config.logCleaner!.backoffMs;
    },
  });
}
