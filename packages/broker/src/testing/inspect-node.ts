import { assemblyOf, type BrokerNode } from "../node/broker-node.ts";
import { type NodeAssembly, withDeprecatedParts } from "./deprecated-members.ts";

/**
 * Returns a node's internals for read-only inspection: its Raft loop and log, metadata image, partitions, groups and
 * write-ahead log. Null before `recover`. The objects stay the same for the lifetime of the node.
 */
export function inspectNode(node: BrokerNode): NodeAssembly | null {
  const assembly = assemblyOf(node);
  return assembly && withDeprecatedParts(assembly);
}
