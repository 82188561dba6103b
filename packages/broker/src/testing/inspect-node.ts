import { assemblyOf, type BrokerNode } from "../node/broker-node.ts";
import { componentsOf, type NodeAssembly } from "./components.ts";

const inspected = new WeakMap<object, NodeAssembly>();

/**
 * Returns a node's internals for read-only inspection: its Raft loop and log, metadata image, partitions, groups and
 * write-ahead log. Null before `recover`. The objects stay the same for the lifetime of the node.
 */
export function inspectNode(node: BrokerNode): NodeAssembly | null {
  const assembly = assemblyOf(node);
  if (assembly === null) return null;
  if (!inspected.has(assembly)) inspected.set(assembly, componentsOf(assembly));
  return inspected.get(assembly)!;
}
