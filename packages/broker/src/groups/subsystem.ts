import {
  effectiveGroupTimeouts,
  effectiveTopicConfig,
  shareGroupOptions,
  shareGroupSettings,
} from "../config/index.ts";
import { skippingClock, skippingTime } from "../controller/index.ts";
import {
  type CoordinatorDirectory,
  followLeadership,
  internalTopicDirectory,
  internalTopicLog,
} from "../coordinator/index.ts";
import { OFFSETS_TOPIC, topicNamed } from "../metadata/index.ts";
import type { AddPartitions, ReplicaServices } from "../partitions/index.ts";
import type { BrokerPorts } from "../ports.ts";
import { hasAuthorizer } from "../security/index.ts";
import type { ShareStateStore } from "../share/index.ts";
import type { Subsystem } from "../subsystem/index.ts";
import type { ConsumerGroupOptions } from "./consumer/consumer-group.ts";
import { GroupCoordinator } from "./group-coordinator.ts";
import { addGroupHandlers } from "./handlers/add-handlers.ts";
import type { ShareOffsetSources } from "./handlers/share/describe-share-group-offsets.ts";
import { RedrivePositions } from "./redrives.ts";
import { GroupRestorer } from "./restore/group-restorer.ts";
import { ImageTopicNames } from "./topic-names.ts";

const MS_PER_MINUTE = 60_000;
/** Kafka's default of `offsets.retention.check.interval.ms`. */
const OFFSETS_RETENTION_CHECK_INTERVAL_MS = 600_000;

interface GroupInputs {
  /** The stored state of share groups, and the end offsets from which their lag is computed. */
  readonly shareOffsets: ShareOffsetSources & { readonly store: ShareStateStore };
  /** The transaction coordinators on all nodes. */
  readonly transactions: AddPartitions;
}

export interface GroupSubsystem extends Subsystem {
  readonly coordinator: GroupCoordinator;
  readonly directory: CoordinatorDirectory;
  readonly restorer: GroupRestorer;
  readonly redrives: RedrivePositions;
}

/** The group coordinator, which stores its state in the local partitions of `__consumer_offsets`. */
export function groupSubsystem(services: ReplicaServices, inputs: GroupInputs): GroupSubsystem {
  const directory = internalTopicDirectory(services, OFFSETS_TOPIC);
  const groups = makeCoordinator(services, directory, inputs);
  followLeadership(services, OFFSETS_TOPIC, groups);
  const restorer = new GroupRestorer(services, directory, groups);
  const redrives = new RedrivePositions(services, groups);
  return {
    coordinator: groups,
    directory,
    restorer,
    redrives,
    peerHandlers: [...restorer.peerHandlers, ...redrives.peerHandlers],
    addHandlers: (add) => addGroupHandlers(add, services, { groups, shareOffsets: inputs.shareOffsets }),
    onMetadata({ after, delta }) {
      if (delta.partitionsChanged.some((change) => change.before === null)) groups.partitionsAdded();
      const deleted = delta.deletedChanged.flatMap((change) => (change.before === undefined ? change.after! : []));
      const purged = delta.deletedChanged.flatMap((change) => (change.after === undefined ? change.before! : []));
      if (deleted.length + purged.length > 0) groups.deletionsChanged({ deleted, purged });
      if (delta.topicsDeleted.length === 0) return;
      const gone = delta.topicsDeleted.filter(({ topicId }) => !after.deletedTopics?.has(topicId));
      groups.topicsDeleted(new Set(gone.map(({ name }) => name)));
    },
    whileOpen: (lifetime) => lifetime.onEnd(() => groups.close()),
  };
}

function makeCoordinator(
  services: ReplicaServices,
  directory: CoordinatorDirectory,
  { shareOffsets, transactions }: GroupInputs,
): GroupCoordinator {
  const { options, ports, image, retentionTime } = services;
  const { clock, timers, random, logger, clientTime } = ports;
  const log = internalTopicLog(services, OFFSETS_TOPIC, () => {
    SIMULATION: globalThis.chronikSometimes?.("groups that are loaded wait for the disk");
  });
  /** Skipped time ages members and offsets, but does not affect the node's own timeouts. */
  const skipping = (time: NonNullable<BrokerPorts["clientTime"]>) => ({
    clock: skippingClock(clock, time),
    retentionTime: skippingTime(retentionTime, time),
    timers: time.timers,
    expirationTimers: time.expirationTimers,
    writing: { clock, timers },
  });
  return new GroupCoordinator({
    ports: { clock, retentionTime, timers, random, logger, log, ...(clientTime && skipping(clientTime)) },
    directory,
    transactions,
    shares: {
      states: shareOffsets.store,
      sizeMax: shareGroupOptions(options).sizeMax,
      settingsOf: (groupId) => shareGroupSettings(image().groupConfigs.get(groupId)?.configs, options),
    },
    topics: new ImageTopicNames(image),
    syncMetadata: services.syncMetadata,
    hasAuthorizer: () => hasAuthorizer(services),
    options: {
      initialRebalanceDelayMs: options.groupInitialRebalanceDelayMs,
      sessionTimeoutMsMin: options.groupSessionTimeoutMsMin,
      sessionTimeoutMsMax: options.groupSessionTimeoutMsMax,
      groupSizeMax: options.groupSizeMax,
      consumers: options.consumerGroups,
      consumersOf: (groupId) => liveConsumerOptions(services, groupId),
      migrationPolicy: options.consumerGroups.migrationPolicy ?? "bidirectional",
      offsetMetadataLengthMax: options.offsetMetadataBytesMax,
      get offsetsRetentionMs() {
        return (services.config.options.offsetsRetentionMinutes ?? Number.POSITIVE_INFINITY) * MS_PER_MINUTE;
      },
      topicRetentionMs: (name) => topicRetentionMs(services, name),
      offsetsRetentionCheckIntervalMs: options.offsetsRetentionCheckIntervalMs ?? OFFSETS_RETENTION_CHECK_INTERVAL_MS,
    },
  });
}

function topicRetentionMs({ config, image }: ReplicaServices, name: string): number {
  const topic = topicNamed(image(), name);
  if (topic === undefined) return 0;
  const { cleanupPolicy, retentionMs } = effectiveTopicConfig(config.topicDefaults, topic.configs);
  return cleanupPolicy.has("delete") && retentionMs >= 0 ? retentionMs : Number.POSITIVE_INFINITY;
}

/** Returns options whose timeouts follow the group's current configurations. */
function liveConsumerOptions({ options, image }: ReplicaServices, groupId: string): ConsumerGroupOptions {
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
