import type { NodeId } from "@chronik/raft-core";
import { CORDONED_LOG_DIRS } from "../config/index.ts";
import { LEVELS } from "./feature-level.ts";
import type { MetadataImage } from "./image.ts";

/** Whether new replicas should avoid the node. Older versions ignore the setting, so it needs their feature level. */
export function isCordoned({ nodeConfigs, featureLevel }: MetadataImage, nodeId: NodeId): boolean {
  return featureLevel >= LEVELS.balancing && nodeConfigs.get(nodeId)?.get(CORDONED_LOG_DIRS) === "*";
}
