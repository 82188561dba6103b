import type { SetDiskFull } from "../command.ts";
import type { MetadataImage, NodeRegistration } from "../image.ts";
import { mapPartitions, updatePartition } from "./election.ts";
import { accept, type Outcome } from "./outcome.ts";
import { registrationOf } from "./registration-of.ts";

/**
 * A node with a full disk leaves every ISR with other members, and loses leadership there. Its data is intact, so it
 * remains a sole ISR member and can be in the ELR. Once it has free space and has caught up, leaders add it back.
 */
export function applySetDiskFull(image: MetadataImage, command: SetDiskFull): Outcome {
  const found = registrationOf(image, command);
  if ("rejection" in found) return found.rejection;
  const { diskFull = false, ...rest } = found.node;
  if (diskFull === command.diskFull) return accept(image);

  const { nodeId } = command;
  const after: NodeRegistration = command.diskFull ? { ...rest, diskFull: true } : rest;
  const nodes = new Map(image.nodes).set(nodeId, after);
  const changed = mapPartitions({ ...image, nodes }, (partition, context) =>
    partition.isr.includes(nodeId) ? updatePartition(partition, {}, context) : partition,
  );
  return accept(changed);
}
