import { type Compression, errorCodes } from "@chronik/kafka-protocol";
import type { Wal } from "@chronik/wal";
import { effectiveGroupTimeouts, shareGroupOptions, shareGroupSettings } from "../config/index.ts";
import type { RetentionTime } from "../controller/index.ts";
import { skippingClock } from "../controller/index.ts";
import type { ImageCoordinatorDirectory } from "../coordinator/index.ts";
import { expirationTimersOf } from "../deprecated-options.ts";
import type { ConsumerGroupOptions } from "../groups/index.ts";
import { GroupCoordinator, ImageTopicNames } from "../groups/index.ts";
import { LEVELS, OFFSETS_TOPIC } from "../metadata/index.ts";
import type { AddPartitions } from "../partitions/index.ts";
import { LogCleaner } from "../partitions/index.ts";
import type { BrokerPorts, Timers } from "../ports.ts";
import { hasAuthorizer } from "../security/index.ts";
import type { ShareStateStore } from "../share/index.ts";
import { internalTopicLog } from "./internal-topic-log.ts";
import type { NodeServices } from "./services.ts";

const MS_PER_MINUTE = 60_000;
/** Kafka's default of `offsets.retention.check.interval.ms`. */
const OFFSETS_RETENTION_CHECK_INTERVAL_MS = 600_000;

/** Creates the group coordinator, which stores its state in the local partitions of `__consumer_offsets`. */
export function makeGroups(
  services: NodeServices,
  directory: ImageCoordinatorDirectory,
  retentionTime: RetentionTime,
  states: ShareStateStore,
  transactions: AddPartitions = noCoordinators(services.ports.timers),
): GroupCoordinator {
  const { options, ports, image } = services;
  const { clock, timers, random, logger, clientTime } = ports;
  const log = internalTopicLog(services, OFFSETS_TOPIC, () => {
    SIMULATION: globalThis.chronikSometimes?.("groups that are loaded wait for the disk");
  });
  /** Skipped time ages members and offsets, but does not affect the node's own timeouts. */
  const skipping = (time: NonNullable<BrokerPorts["clientTime"]>) => ({
    clock: skippingClock(clock, time),
    retentionTime: { nowMs: () => retentionTime.nowMs() + time.skippedMs },
    timers: time.timers,
    expirationTimers: expirationTimersOf(time, timers),
    writing: { clock, timers },
  });
  return new GroupCoordinator({
    ports: { clock, retentionTime, timers, random, logger, log, ...(clientTime && skipping(clientTime)) },
    directory,
    transactions,
    shares: {
      states,
      sizeMax: shareGroupOptions(options).sizeMax,
      settingsOf: (groupId) => shareGroupSettings(image().groupConfigs.get(groupId)?.configs, options),
    },
    topics: new ImageTopicNames(image),
    syncMetadata: services.syncMetadata,
    hasAuthorizer: hasAuthorizer(services),
    options: {
      initialRebalanceDelayMs: options.groupInitialRebalanceDelayMs,
      sessionTimeoutMsMin: options.groupSessionTimeoutMsMin,
      sessionTimeoutMsMax: options.groupSessionTimeoutMsMax,
      groupSizeMax: options.groupSizeMax,
      consumers: options.consumerGroups,
      consumersOf: (groupId) => liveConsumerOptions(services, groupId),
      migrationPolicy: options.consumerGroups.migrationPolicy ?? "bidirectional",
      mayMixProtocols: () => image().featureLevel >= LEVELS.mixedGroups,
      offsetMetadataLengthMax: options.offsetMetadataBytesMax,
      offsetsRetentionMs: options.offsetsRetentionMinutes * MS_PER_MINUTE,
      offsetsRetentionCheckIntervalMs: options.offsetsRetentionCheckIntervalMs ?? OFFSETS_RETENTION_CHECK_INTERVAL_MS,
    },
  });
}

/** Returns options whose timeouts follow the group's current configurations. */
function liveConsumerOptions({ options, image }: NodeServices, groupId: string): ConsumerGroupOptions {
  const timeouts = () => effectiveGroupTimeouts(image().groupConfigs.get(groupId)?.configs, options);
  return {
    ...options.consumerGroups,
    get sessionTimeoutMs() {
      return timeouts().sessionTimeoutMs;
    },
    get heartbeatIntervalMs() {
      return timeouts().heartbeatIntervalMs;
    },
  };
}

/** Stand-in for absent transaction coordinators, which responds with a retriable error. */
function noCoordinators(timers: Timers): AddPartitions {
  return {
    addPartitions: ({ partitions }, done) => {
      timers.defer(() => done(partitions.map(() => errorCodes.COORDINATOR_NOT_AVAILABLE)));
    },
  };
}

/** Creates the log cleaner; null if compaction is disabled. */
export function makeCleaner(
  { ports, config, replicas }: NodeServices,
  { retentionTime, wal }: { readonly retentionTime: RetentionTime; readonly wal: Pick<Wal, "checkpoint"> },
): LogCleaner | null {
  if (config.logCleaner === null) return null;
  const { clock, timers, random, logger, decompression, gzip, compactionThread } = ports;
  const compression: Compression = {
    decompress: (codec, bytes, bytesMax) => decompression.decompress(codec, bytes, bytesMax),
    compress: (_gzip, bytes) => gzip(bytes),
  };
  return new LogCleaner({
    partitions: () => replicas.all(),
    checkpoint: (done) => wal.checkpoint(done),
    clock,
    retentionTime,
    timers,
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
