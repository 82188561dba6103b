import type { NodeId } from "@chronik/raft-core";
import { shareGroupOptions } from "../config/index.ts";
import type { CoordinatorDirectory } from "../coordinator/index.ts";
import type { ShareOffsetSources } from "../groups/index.ts";
import type { StalledSharePartition } from "../health/index.ts";
import { SHARE_STATE_TOPIC, topicNamed } from "../metadata/index.ts";
import type { RoutedAppender } from "../partitions/index.ts";
import type { PeerHandler } from "../peers/index.ts";
import type { Address } from "../ports.ts";
import type { ShareDelivery, ShareStateStore } from "../share/index.ts";
import { DeadLetterService, PeerStateHandler, RoutedStateStore, ShareCoordinator, StallWatch } from "../share/index.ts";
import { endOffsetsReader } from "./end-offsets.ts";
import { internalTopicLog } from "./internal-topic-log.ts";
import type { NodeServices } from "./services.ts";
import { makeShareDelivery } from "./share-delivery.ts";

/** The parts of share groups on one node; see `share/ports.ts`. */
export interface ShareGroups {
  readonly coordinator: ShareCoordinator;
  readonly store: ShareStateStore;
  readonly endOffsets: ShareOffsetSources["endOffsets"];
  readonly deadLetters: DeadLetterService;
  readonly delivery: ShareDelivery;
  readonly stalls: StallWatch<StalledSharePartition>;
  readonly peerHandlers: readonly PeerHandler[];
  close(): void;
}

export interface ShareGroupsParts {
  /** Locates the leaders of `__share_group_state`. */
  readonly directory: CoordinatorDirectory;
  readonly addressOf: (node: NodeId) => Address | undefined;
  readonly appender: RoutedAppender;
}

export function makeShareGroups(services: NodeServices, parts: ShareGroupsParts): ShareGroups {
  const { directory, addressOf, appender } = parts;
  const { syncMetadata } = services;
  const { options, ports, image } = services;
  const { clock, timers, logger, network } = ports;
  const coordinator = makeCoordinator(services, directory);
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
  return {
    coordinator,
    store,
    endOffsets: endOffsetsReader(services, addressOf),
    deadLetters,
    delivery: makeShareDelivery(services, { store, deadLetters, syncMetadata, stalls }),
    stalls,
    peerHandlers: stateHandler.peerHandlers,
    close: () => {
      deadLetters.stop();
      store.close();
      coordinator.close();
    },
  };
}

function makeCoordinator(services: NodeServices, directory: CoordinatorDirectory): ShareCoordinator {
  const { options, ports, image } = services;
  const { clock, timers, logger } = ports;
  const log = internalTopicLog(services, SHARE_STATE_TOPIC);
  return new ShareCoordinator({
    ports: {
      clock,
      timers,
      logger,
      log,
      hasTopic: (topicId) => image().topics.has(topicId),
      lastLossOffset: (partition) =>
        topicNamed(image(), SHARE_STATE_TOPIC)?.partitions[partition]?.unclean?.last?.endOffset,
      leaderEpochOf: ({ topicId, partition }) => image().topics.get(topicId)?.partitions[partition]?.leaderEpoch,
    },
    directory,
    updatesPerSnapshot: shareGroupOptions(options).updatesPerSnapshot,
  });
}
