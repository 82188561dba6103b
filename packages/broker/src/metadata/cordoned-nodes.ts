import type { NodeId } from "@chronik/raft-core";
import { CORDONED_LOG_DIRS } from "../config/index.ts";
import type { MetadataImage } from "./image.ts";
import { followsOldRule } from "./replay/old-rules.ts";

/** Whether new replicas should avoid the node. */
export function isCordoned(image: MetadataImage, nodeId: NodeId): boolean {
  return !followsOldRule(image, "ignoresCordons") && image.nodeConfigs.get(nodeId)?.get(CORDONED_LOG_DIRS) === "*";
}
