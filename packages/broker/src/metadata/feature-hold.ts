/**
 * The operator's hold on the feature level (ADR 27). It is a cluster-wide dynamic configuration, so it can be set before
 * an upgrade, and it survives a rollback. Any value holds the level, because earlier releases stored one unvalidated.
 */

import { FEATURE_LEVEL_HOLD } from "../config/index.ts";
import { withNodeConfigs } from "./apply/alter-node-configs.ts";
import type { ConfigChange } from "./command.ts";
import { FEATURE_LEVEL } from "./feature-level.ts";
import { ALL_NODES, type MetadataImage } from "./image.ts";
import { followsOldRule } from "./replay/old-rules.ts";

/** The change of the cluster-wide configuration that sets the hold. */
export const HOLD: ConfigChange = { name: FEATURE_LEVEL_HOLD, operation: "set", value: "true" };

export function isHeld({ nodeConfigs }: Pick<MetadataImage, "nodeConfigs">): boolean {
  return nodeConfigs.get(ALL_NODES)?.has(FEATURE_LEVEL_HOLD) === true;
}

/**
 * Holds the level of an image whose later history is lost, if this version could raise it. The lost entries may have
 * set a hold, and raising the level cannot be undone.
 *
 * A quorum recovery with the old version cannot do this, so the operator has to hold the level again. If the lost
 * entries included the finalization, other nodes may have data in new formats, and the cluster must be finalized again
 * instead of downgraded.
 */
export function withPrecautionaryHold(image: MetadataImage): MetadataImage {
  if (followsOldRule(image, "hasNoNodeConfigs") || image.featureLevel >= FEATURE_LEVEL) return image;
  const configs = new Map(image.nodeConfigs.get(ALL_NODES)).set(HOLD.name, HOLD.value);
  return { ...image, nodeConfigs: withNodeConfigs(image, ALL_NODES, configs) };
}
