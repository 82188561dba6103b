import { LEVELS } from "../feature-level.ts";
import { type MetadataImage, NO_LEADER } from "../image.ts";
import { agreedSettings, sharedMinIsr, sharesSettings } from "../shared-settings.ts";
import { isSameConfigs } from "./change-config.ts";
import { mapPartitions, updatePartition } from "./election.ts";
import { electionContext } from "./election-configs.ts";
import { leastInSync } from "./eligible-replicas.ts";

/** Updates the shared settings after a command that has changed a statement, the nodes or the feature level. */
export function withAgreedSettings(before: MetadataImage, after: MetadataImage): MetadataImage {
  if (!sharesSettings(after)) return after;
  const agreed = agreedSettings(after);
  const { sharedSettings = new Map(), ...rest } = after;
  const changed = agreed.size === 0 ? rest : { ...rest, sharedSettings: agreed };
  const image = isSameConfigs(agreed, sharedSettings) ? after : changed;
  if (sharedMinIsr(image) === sharedMinIsr(before)) return image;
  // A new minimum can invalidate an ELR.
  return mapPartitions(image, (partition, context) => updatePartition(partition, {}, context));
}

/** Whether a partition accepts writes now, but has too few replicas in sync for the minimum that the nodes will share. */
export function sharingWouldStopWrites(image: MetadataImage): boolean {
  const finalized = { ...image, featureLevel: LEVELS.safeDefaults, sharedSettings: agreedSettings(image) };
  return image.topics.values().some((topic) => {
    const [before, after] = [electionContext(image, topic), electionContext(finalized, topic)];
    return topic.partitions.some((partition) => {
      const { leader, isr } = partition;
      const accepts = (context: typeof before): boolean => isr.length >= (leastInSync(partition, context) ?? 1);
      return leader !== NO_LEADER && accepts(before) && !accepts(after);
    });
  });
}
