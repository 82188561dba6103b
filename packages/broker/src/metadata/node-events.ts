import type { NodeId } from "@chronik/raft-core";
import type { ClusterEvent, ClusterEventListener } from "../ports.ts";
import type { NodeRegistration } from "./image.ts";

/**
 * Emits events when nodes restart, are fenced, or have a full or stalled disk.
 *
 * It compares with the last emitted state rather than the previous image. A node that has just started or missed
 * updates therefore emits the net changes, and every state that began also ends.
 */
export class NodeEvents {
  readonly #listener: ClusterEventListener;
  readonly #emitted = new Map<NodeId, NodeRegistration>();

  constructor(listener: ClusterEventListener) {
    this.#listener = listener;
  }

  /** @param nodes All registered nodes. */
  update(nodes: ReadonlyMap<NodeId, NodeRegistration>): void {
    for (const node of nodes.values()) this.updateNode(node);
    for (const [nodeId, { nodeEpoch }] of this.#emitted) {
      if (nodes.has(nodeId)) continue;
      this.#emitted.delete(nodeId);
      this.#emit({ kind: "fencing", phase: "ends", message: "node removed from the cluster" }, { nodeId, nodeEpoch });
    }
  }

  updateNode(node: NodeRegistration): void {
    const before = this.#emitted.get(node.nodeId);
    if (before === node) return;
    this.#emitted.set(node.nodeId, node);
    if (before !== undefined && before.incarnation !== node.incarnation) {
      this.#emit({ kind: "process", message: "node registered after a restart" }, node);
    }
    if (node.diskFull !== before?.diskFull) {
      const full = { phase: "begins", message: "disk full: the node leaves the ISRs" } as const;
      const free = { phase: "ends", message: "the disk has free space again" } as const;
      this.#emit({ kind: "disk", ...(node.diskFull ? full : free) }, node);
    }
    if (node.diskStalled !== before?.diskStalled) {
      const stalled = { phase: "begins", message: "disk stalled: the node leaves the ISRs" } as const;
      const ended = { phase: "ends", message: "the disk no longer counts as stalled" } as const;
      this.#emit({ kind: "disk", ...(node.diskStalled ? stalled : ended) }, node);
    }
    if (node.fenced !== (before?.fenced ?? false)) {
      const fenced = { phase: "begins", message: "node fenced: its replicas are offline" } as const;
      const unfenced = { phase: "ends", message: "node unfenced: its replicas are online" } as const;
      this.#emit({ kind: "fencing", ...(node.fenced ? fenced : unfenced) }, node);
    }
  }

  #emit(
    event: Pick<ClusterEvent, "kind" | "phase" | "message">,
    { nodeId: node, nodeEpoch }: Pick<NodeRegistration, "nodeId" | "nodeEpoch">,
  ): void {
    this.#listener({ ...event, node, fields: () => ({ node, nodeEpoch }) });
  }
}
