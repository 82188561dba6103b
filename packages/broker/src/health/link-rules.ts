import type { NodeId } from "@chronik/raft-core";
import { createFinding, type Finding } from "../finding.ts";
import type { MetadataImage } from "../metadata/index.ts";

/** Shorter outages are normal while a node starts or joins. */
const LASTING_MS = 3000;

/** Reports the nodes that the cluster considers live, but with which this node cannot replicate. */
export function* checkLinks(self: NodeId, image: MetadataImage, downMs: (node: NodeId) => number): Iterable<Finding> {
  for (const { nodeId, fenced } of image.nodes.values()) {
    if (nodeId === self || fenced || downMs(nodeId) < LASTING_MS) continue;
    yield createFinding("unreachableNode", {
      isLocal: true,
      message: `node ${self} has no connection with node ${nodeId}, so they cannot replicate each other's partitions`,
      advice: `check that node ${nodeId} responds, and that both nodes can reach each other's controller listener`,
    });
  }
}
