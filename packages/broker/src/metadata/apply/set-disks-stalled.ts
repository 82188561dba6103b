import type { SetDisksStalled } from "../command.ts";
import type { MetadataImage } from "../image.ts";
import { mapPartitions, updatePartition } from "./election.ts";
import { accept, type Outcome } from "./outcome.ts";

/** A node with a stalled disk leaves the ISRs and rejoins them like one with a full disk (`set-disk-full.ts`). */
export function applySetDisksStalled(image: MetadataImage, command: SetDisksStalled): Outcome {
  const nodes = new Map(image.nodes);
  for (const { nodeId, nodeEpoch } of command.nodes) {
    const node = nodes.get(nodeId);
    if (node?.nodeEpoch !== nodeEpoch || node.fenced) continue;
    const { diskStalled = false, ...rest } = node;
    if (diskStalled !== command.diskStalled) nodes.set(nodeId, diskStalled ? rest : { ...rest, diskStalled: true });
  }
  const isChanged = (nodeId: number) => nodes.get(nodeId) !== image.nodes.get(nodeId);
  if (!command.nodes.some(({ nodeId }) => isChanged(nodeId))) return accept(image);
  const changed = mapPartitions({ ...image, nodes }, (partition, context) =>
    partition.isr.some(isChanged) ? updatePartition(partition, {}, context) : partition,
  );
  return accept(changed);
}
