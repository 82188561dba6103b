import { type ImageDelta, isTiered, type MetadataImage } from "../../metadata/index.ts";
import type { Elsewhere, NodeMemory } from "./node-memory.ts";

export function elsewhereIn({ nodes, topics }: MetadataImage): Elsewhere {
  return { hasPeers: nodes.size > 1, hasTier: [...topics.values()].some(({ configs }) => isTiered(configs)) };
}

/** Keeps the node's memory up to date with a change of the metadata. */
export function rememberElsewhere(
  memory: Pick<NodeMemory, "noteElsewhere">,
  { before, after }: { readonly before: MetadataImage; readonly after: MetadataImage },
  { topicsCreated, topicsDeleted, configsChanged }: ImageDelta,
): void {
  const topicChanges = topicsCreated.length + topicsDeleted.length + configsChanged.length;
  if (topicChanges > 0 || before.nodes !== after.nodes) memory.noteElsewhere(elsewhereIn(after));
}
