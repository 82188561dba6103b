import { errorCodes } from "@chronik/kafka-protocol";
import type { NodeId } from "@chronik/raft-core";
import type { UnregisterNode } from "../command.ts";
import type { MetadataImage } from "../image.ts";
import { withAgreedSettings } from "./agree-on-settings.ts";
import { withNodeConfigs } from "./alter-node-configs.ts";
import { accept, type Outcome, reject } from "./outcome.ts";
import { withoutJoined } from "./pending-rebalance.ts";
import { registrationOf } from "./registration-of.ts";

/**
 * Removes the node and its configurations, and bars its data directory. Unlike Kafka, this rejects a node that still
 * has replicas: every replica must be on a registered node, and data held only there would be lost silently.
 */
export function applyUnregisterNode(image: MetadataImage, command: UnregisterNode): Outcome {
  const found = registrationOf(image, command);
  if ("rejection" in found) return found.rejection;
  const { nodeId, directoryId } = found.node;
  const held = partitionsOn(image, nodeId);
  if (held.length > 0) {
    const message = `node ${nodeId} has replicas of ${held.length} partitions, which have to be moved first`;
    return reject(image, errorCodes.INVALID_REQUEST, message);
  }
  const deleted = [...(image.deletedTopics?.values() ?? [])];
  if (deleted.some(({ partitions }) => partitions.some(({ replicas }) => replicas.includes(nodeId)))) {
    const message =
      `node ${nodeId} has replicas of deleted topics that wait for the backup; try again when chronik status no ` +
      "longer lists them, or run chronik backup discard";
    return reject(image, errorCodes.INVALID_REQUEST, message);
  }
  if (image.nodes.size === 1) return reject(image, errorCodes.INVALID_REQUEST, `node ${nodeId} is the only node`);
  const nodes = new Map(image.nodes);
  nodes.delete(nodeId);
  const desiredRoles = new Map(image.desiredRoles).set(nodeId, { nodeId, directoryId, role: "removed" });
  const nodeConfigs = withNodeConfigs(image, nodeId, new Map());
  return accept(withAgreedSettings(image, { ...withoutJoined(image, [nodeId]), nodes, desiredRoles, nodeConfigs }));
}

/** The partitions that have a replica on the node. */
export function partitionsOn({ topics }: MetadataImage, nodeId: NodeId): { topic: string; partition: number }[] {
  return [...topics.values()].flatMap(({ name: topic, partitions }) =>
    partitions.filter(({ replicas }) => replicas.includes(nodeId)).map(({ partition }) => ({ topic, partition })),
  );
}
