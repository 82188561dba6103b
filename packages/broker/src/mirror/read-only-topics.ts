import { keepsOwnRecords, type MetadataImage, mirroredConfigNames } from "../metadata/index.ts";
import { mirrorTopics } from "./settings.ts";

/** By the name of each mirror topic, the configurations that only its source can change. */
export type ReadOnlyTopics = ReadonlyMap<string, readonly string[]>;

/** The topics share these, which keeps the map cheap to send to another thread. */
const COPIED = mirroredConfigNames(false);
const COPIED_IF_KEPT = mirroredConfigNames(true);

const computed = new WeakMap<object, ReadOnlyTopics>();

/** Returns null if the cluster has no mirror. */
export function readOnlyTopics(image: MetadataImage): ReadOnlyTopics | null {
  if (image.mirror === undefined) return null;
  return computed.getOrInsertComputed(
    image.topics,
    () => new Map(mirrorTopics(image).map((topic) => [topic.name, keepsOwnRecords(topic) ? COPIED_IF_KEPT : COPIED])),
  );
}
