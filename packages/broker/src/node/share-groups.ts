import type { NodeId } from "@chronik/raft-core";
import { shareGroupOptions } from "../config/share-group-options.ts";
import type { AddPartitions } from "../coordinator/delivery/ports.ts";
import type { CoordinatorDirectory } from "../coordinator/runtime/ports.ts";
import type { ShareOffsetSources } from "../handlers/describe-share-group-offsets.ts";
import { produceHandler } from "../handlers/produce.ts";
import type { Services } from "../handlers/services.ts";
import { topicNamed } from "../metadata/image.ts";
import { SHARE_STATE_TOPIC } from "../metadata/internal-topics.ts";
import type { Address } from "../ports.ts";
import { deadLetterSizeLimits } from "../share/dead-letters/dead-letter-appender.ts";
import { DeadLetterService } from "../share/dead-letters/dead-letter-service.ts";
import type { ShareDelivery } from "../share/delivery/share-delivery.ts";
import type { ShareStateStore } from "../share/ports.ts";
import { PeerStateHandler } from "../share/state/peer-state-requests.ts";
import { RoutedStateStore } from "../share/state/routed-state-store.ts";
import { ShareCoordinator } from "../share/state/share-coordinator.ts";
import { endOffsetsReader } from "./end-offsets.ts";
import { internalTopicLog } from "./internal-topic-log.ts";
import { makeShareDelivery } from "./share-delivery.ts";

/** The parts of share groups on one node; see `share/ports.ts`. */
export interface ShareGroups {
  readonly coordinator: ShareCoordinator;
  readonly store: ShareStateStore;
  readonly endOffsets: ShareOffsetSources["endOffsets"];
  readonly deadLetters: DeadLetterService;
  readonly delivery: ShareDelivery;
  /** Handles a peer request. Returns false if it is not about share groups. */
  asked(request: Uint8Array, respond: (bytes: Uint8Array) => void): boolean;
  close(): void;
}

export interface ShareGroupsParts {
  /** Locates the leaders of `__share_group_state`. */
  readonly directory: CoordinatorDirectory;
  readonly addressOf: (node: NodeId) => Address | undefined;
}

/** Dead letters have no transactional id, so the produce handler never calls this. */
const NO_TRANSACTIONS: AddPartitions = {
  addPartitions: () => {
    throw new Error("dead letters are not transactional");
  },
};

export function makeShareGroups(services: Services, parts: ShareGroupsParts): ShareGroups {
  const { directory, addressOf } = parts;
  const { syncMetadata } = services;
  const { options, ports, image } = services;
  const { clock, timers, logger, network } = ports;
  const coordinator = makeCoordinator(services, directory);
  const stateHandler = new PeerStateHandler({ coordinator, timers, logger });
  const store = new RoutedStateStore({
    self: options.nodeId,
    incarnation: options.incarnation,
    image,
    clock,
    peers: { timers, logger, network, addressOf },
    local: coordinator,
    ensureTopic: () => directory.ensureInternalTopic(),
  });
  const produce = produceHandler(services, NO_TRANSACTIONS, deadLetterSizeLimits);
  const deadLetters = new DeadLetterService({ ...services, addressOf, produce });
  return {
    coordinator,
    store,
    endOffsets: endOffsetsReader(services, addressOf),
    deadLetters,
    delivery: makeShareDelivery(services, { store, deadLetters, syncMetadata }),
    asked: (request, respond) => stateHandler.asked(request, respond) || deadLetters.asked(request, respond),
    close: () => {
      deadLetters.stop();
      store.close();
      coordinator.close();
    },
  };
}

function makeCoordinator(services: Services, directory: CoordinatorDirectory): ShareCoordinator {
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
