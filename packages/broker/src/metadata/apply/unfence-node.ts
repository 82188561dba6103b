import type { UnfenceNode } from "../command.ts";
import { type MetadataImage, NO_LEADER } from "../image.ts";
import { mapPartitions, updatePartition } from "./election.ts";
import { accept, type Outcome } from "./outcome.ts";
import { registrationOf } from "./registration-of.ts";

/** Unfences a node and elects it for offline partitions that it can lead. Leaders add it to other ISRs as usual. */
export function applyUnfenceNode(image: MetadataImage, command: UnfenceNode): Outcome {
  const found = registrationOf(image, command);
  if ("rejection" in found) return found.rejection;
  if (!found.node.fenced) return accept(image);

  const nodes = new Map(image.nodes).set(command.nodeId, { ...found.node, fenced: false });
  const changed = mapPartitions({ ...image, nodes }, (partition, context) =>
    partition.leader === NO_LEADER ? updatePartition(partition, {}, context) : partition,
  );
  return accept(changed);
}
