import { type ImageDelta, isTiered, type MetadataImage, storedTopics } from "../../metadata/index.ts";
import type { Elsewhere, NodeMemory } from "./node-memory.ts";

export function elsewhereIn(image: MetadataImage): Elsewhere {
  return { hasPeers: image.nodes.size > 1, hasTier: [...storedTopics(image)].some(({ configs }) => isTiered(configs)) };
}

/** Keeps the node's memory up to date with a change of the metadata. */
export function rememberElsewhere(
  memory: Pick<NodeMemory, "noteElsewhere">,
  { before, after }: { readonly before: MetadataImage; readonly after: MetadataImage },
  { topicsCreated, topicsDeleted, deletedChanged, configsChanged }: ImageDelta,
): void {
  const topicChanges = topicsCreated.length + topicsDeleted.length + deletedChanged.length + configsChanged.length;
  if (topicChanges > 0 || before.nodes !== after.nodes) memory.noteElsewhere(elsewhereIn(after));
}
