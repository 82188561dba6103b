import { type ShareGroupSettings, shareGroupOptions } from "../config/index.ts";
import { skippingClock } from "../controller/index.ts";
import {
  type CoordinatorDirectory,
  followLeadership,
  internalTopicDirectory,
  internalTopicLog,
} from "../coordinator/index.ts";
import { type MetadataImage, SHARE_STATE_TOPIC, storedTopic, topicNamed } from "../metadata/index.ts";
import type { DiskFetches, ReplicaServices, RoutedAppender } from "../partitions/index.ts";
import type { Subsystem } from "../subsystem/index.ts";
import { DeadLetterService } from "./dead-letters/dead-letter-service.ts";
import type { DeliveryPorts } from "./delivery/context.ts";
import { ShareDelivery } from "./delivery/share-delivery.ts";
import { checkSharePartitions, describeDeadLetters, type StalledSharePartition } from "./findings.ts";
import { addShareHandlers } from "./handlers/add-handlers.ts";
import type { ShareStateStore } from "./ports.ts";
import { type SettingsKey, settingsFor } from "./settings.ts";
import { StallWatch } from "./stall-watch.ts";
import { PeerStateHandler } from "./state/peer-state-requests.ts";
import { RoutedStateStore } from "./state/routed-state-store.ts";
import { ShareCoordinator } from "./state/share-coordinator.ts";

interface ShareInputs {
  readonly appender: RoutedAppender;
  readonly diskFetches: DiskFetches;
}

export interface ShareSubsystem extends Subsystem {
  readonly coordinator: ShareCoordinator;
  /** Locates the leaders of `__share_group_state`. */
  readonly directory: CoordinatorDirectory;
  readonly store: ShareStateStore;
  readonly deadLetters: DeadLetterService;
  readonly delivery: ShareDelivery;
  readonly stalls: StallWatch<StalledSharePartition>;
}

/** The delivery of records to share groups, and its stored state; see `ports.ts`. */
export function shareSubsystem(services: ReplicaServices, { appender, diskFetches }: ShareInputs): ShareSubsystem {
  const { options, ports, image, syncMetadata, addressOf } = services;
  const { clock, timers, logger, network } = ports;
  const directory = internalTopicDirectory(services, SHARE_STATE_TOPIC);
  const coordinator = makeCoordinator(services, directory);
  followLeadership(services, SHARE_STATE_TOPIC, coordinator);
  const stateHandler = new PeerStateHandler({ coordinator, timers, logger });
  const stalls = new StallWatch<StalledSharePartition>(clock);
  const store = new RoutedStateStore({
    self: options.nodeId,
    incarnation: options.incarnation,
    image,
    clock,
    peers: { timers, logger, network, addressOf },
    local: coordinator,
    stalls,
    ensureTopic: () => directory.ensureInternalTopic(),
  });
  const deadLetters = new DeadLetterService({ ...services, appender });
  const delivery = makeDelivery(services, { store, deadLetters, syncMetadata, stalls });
  return {
    coordinator,
    directory,
    store,
    deadLetters,
    delivery,
    stalls,
    addHandlers: (add) => addShareHandlers(add, services, { delivery, disk: diskFetches }),
    peerHandlers: stateHandler.peerHandlers,
    onMetadata({ before, after, delta }) {
      delivery.imageChanged(delta);
      if (before.groupConfigs !== after.groupConfigs) delivery.settingsChanged();
      const isPurged = delta.deletedChanged.some((change) => change.after === undefined);
      if (delta.topicsDeleted.length > 0 || isPurged) coordinator.removeDeletedTopics();
    },
    *findings() {
      yield* deadLetters.stalled().map(describeDeadLetters);
      // A node without a quorum may be isolated, and then no longer leads the partitions that it cannot serve.
      if (services.hasLeader()) yield* checkSharePartitions(stalls.stalled(), image());
    },
    whileOpen(lifetime) {
      lifetime.keep(deadLetters);
      lifetime.onEnd(() => store.close());
      lifetime.onEnd(() => coordinator.close());
    },
  };
}

function makeCoordinator(services: ReplicaServices, directory: CoordinatorDirectory): ShareCoordinator {
  const { options, ports, image } = services;
  const { clock, timers, logger } = ports;
  const log = internalTopicLog(services, SHARE_STATE_TOPIC);
  return new ShareCoordinator({
    ports: {
      clock,
      timers,
      logger,
      log,
      // The last restore point of a deleted topic needs its state.
      hasTopic: (topicId) => storedTopic(image(), topicId) !== undefined,
      lastLossOffset: (partition) =>
        topicNamed(image(), SHARE_STATE_TOPIC)?.partitions[partition]?.unclean?.last?.endOffset,
      leaderEpochOf: ({ topicId, partition }) => image().topics.get(topicId)?.partitions[partition]?.leaderEpoch,
    },
    directory,
    updatesPerSnapshot: shareGroupOptions(options).updatesPerSnapshot,
  });
}

/** Creates the part of share groups that delivers the records of the partitions that this node leads. */
function makeDelivery(
  { options, ports, image }: ReplicaServices,
  parts: Pick<DeliveryPorts, "store" | "deadLetters" | "syncMetadata" | "stalls">,
): ShareDelivery {
  const { clock, timers, clientTime, decompression, logger } = ports;
  const cache = new WeakMap<SettingsKey, { readonly image: MetadataImage; readonly settings: ShareGroupSettings }>();
  const settings = (key: SettingsKey): ShareGroupSettings => {
    if (key.topicId === undefined) return settingsFor(image(), options, key);
    if (cache.get(key)?.image !== image())
      cache.set(key, { image: image(), settings: settingsFor(image(), options, key) });
    return cache.get(key)!.settings;
  };
  const deliveryPorts: DeliveryPorts = {
    ...parts,
    timers,
    decompression,
    logger,
    clientClock: clientTime === undefined ? clock : skippingClock(clock, clientTime),
    clientTimers: clientTime?.timers ?? timers,
    settings,
  };
  return new ShareDelivery(deliveryPorts, shareGroupOptions(options));
}
