/** The part of the metadata that a backup stores, and the single-node cluster that is restored from it. */
import { REQUIRES_CREDENTIALS, splitList, THROTTLED_REPLICAS_CONFIGS } from "../config/index.ts";
import type { MetadataImage, PartitionImage, TopicImage } from "../metadata/index.ts";
import {
  ALL_NODES,
  clusterDefaults,
  decodeSnapshot,
  EMPTY_IMAGE,
  encodeSnapshot,
  NO_LEADER,
  requireCredentials,
  sharesSettings,
  storedTopics,
  targetReplicas,
  withoutMirror,
  withStoredTopics,
} from "../metadata/index.ts";

/** A restore needs only an upper bound of each leader epoch. */
const EPOCH_STEP = 1000;

/** Encodes what does not depend on the nodes, so that the result stays the same when a leader or an ISR changes. */
export function encodeBackupImage(image: MetadataImage): Uint8Array {
  const { featureLevel, nextProducerId, highestSchemaId, groupConfigs, clientMetrics, access } = image;
  const sharedSettings = new Map(image.sharedSettings);
  // The statements of the nodes are not stored. `AdoptedMetadata.restore` makes this one of the new node.
  if (sharesSettings(image) && requireCredentials(image)) sharedSettings.set(REQUIRES_CREDENTIALS, "true");
  const defaults = clusterDefaults(image);
  const topics = Array.from(storedTopics(image), (topic) => ({
    // A restored cluster does not resume mirroring.
    ...withoutMirror(topic),
    partitions: topic.partitions.map(withoutNodes),
  }));
  const stored = {
    ...EMPTY_IMAGE,
    featureLevel,
    nextProducerId,
    groupConfigs,
    ...(clientMetrics && { clientMetrics }),
    access: { ...access, mirrored: EMPTY_IMAGE.access.mirrored },
    ...(sharedSettings.size > 0 && { sharedSettings }),
    nodeConfigs: new Map(defaults.size === 0 ? [] : [[ALL_NODES, defaults]]),
    ...(highestSchemaId !== undefined && { highestSchemaId }),
  };
  return encodeSnapshot({ image: withStoredTopics(stored, topics), appliedRequests: [] });
}

/** @throws MetadataError if the bytes are corrupt or from a newer version. */
export function decodeBackupImage(bytes: Uint8Array): MetadataImage {
  const { image } = decodeSnapshot(bytes);
  return withStoredTopics(image, [...storedTopics(image)].flatMap(withoutThrottledReplicas));
}

/**
 * Returns the topic without its lists of throttled replicas, or nothing if it has none. They belong to a move between
 * the original's nodes, and no restore has that placement. The value `*` is a policy, and stays. This is done on
 * decoding, because the points of earlier releases have such lists too.
 */
function withoutThrottledReplicas(topic: TopicImage): TopicImage[] {
  const kept = [...topic.configs].filter(
    ([name, value]) => !Object.hasOwn(THROTTLED_REPLICAS_CONFIGS, name) || splitList(value).includes("*"),
  );
  return kept.length === topic.configs.size ? [] : [{ ...topic, configs: new Map(kept) }];
}

/** Keeps the record of losses, by which stored positions in the log are interpreted, and which are open. */
function withoutNodes(image: PartitionImage): PartitionImage {
  const { partition, leaderEpoch, losses, lossReview, unclean, restoreGaps, replicasWanted = 0 } = image;
  return {
    leaderEpoch: (Math.floor(leaderEpoch / EPOCH_STEP) + 1) * EPOCH_STEP,
    partition,
    replicas: [1],
    isr: [1],
    leader: NO_LEADER,
    partitionEpoch: 0,
    replicasWanted: Math.max(replicasWanted, targetReplicas(image).length),
    ...(losses && { losses }),
    ...(lossReview && { lossReview }),
    ...(restoreGaps && { restoreGaps }),
    ...(unclean?.last && { unclean: { requested: false, offers: [], last: unclean.last } }),
  };
}
