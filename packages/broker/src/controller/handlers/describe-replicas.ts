import { errorCodes } from "@chronik/kafka-protocol";
import type { NodeId } from "@chronik/raft-core";
import { brokersOn, type MetadataImage, NO_LEADER, type PartitionImage } from "../../metadata/index.ts";

/** The cluster as seen from one listener. */
export interface ListenerView {
  readonly image: MetadataImage;
  /** The live nodes that have this listener. */
  readonly reachable: ReadonlySet<NodeId>;
  /** Older clients understand only LEADER_NOT_AVAILABLE. */
  readonly knowsListenerNotFound: boolean;
}

export function viewOn(
  image: MetadataImage,
  listener: string,
  { knowsListenerNotFound }: { readonly knowsListenerNotFound: boolean } = { knowsListenerNotFound: true },
): ListenerView {
  const reachable = new Set(brokersOn(image, listener, { fenced: false }).map(({ nodeId }) => nodeId));
  return { image, reachable, knowsListenerNotFound };
}

/**
 * Describes a partition for Metadata and DescribeTopicPartitions. A leader without an address on the listener is
 * reported as no leader. Failed and unreachable replicas are reported as offline.
 */
export function describeReplicas(view: ListenerView, partition: PartitionImage) {
  const { reachable } = view;
  const { leader } = partition;
  const isReachable = reachable.has(leader);
  return {
    errorCode: isReachable ? errorCodes.NONE : whyUnreachable(view, leader),
    partitionIndex: partition.partition,
    leaderId: isReachable ? leader : NO_LEADER,
    leaderEpoch: partition.leaderEpoch,
    replicaNodes: partition.replicas,
    isrNodes: partition.isr,
    offlineReplicas: partition.replicas.filter((node) => !reachable.has(node) || partition.failed?.includes(node)),
  };
}

/** A live leader without this listener indicates a configuration error. */
function whyUnreachable({ image, knowsListenerNotFound }: ListenerView, leader: NodeId): number {
  const isUp = image.nodes.get(leader)?.fenced === false;
  return isUp && knowsListenerNotFound ? errorCodes.LISTENER_NOT_FOUND : errorCodes.LEADER_NOT_AVAILABLE;
}
