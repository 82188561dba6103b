import type { NodeId } from "@chronik/raft-core";
import { LEVELS } from "../../metadata/index.ts";
import type { PeerConnectionEvent } from "../../ports.ts";

/** A peer process, as identified by its connection handshake. */
export interface PeerIdentity {
  /** See `connectionIncarnation`. */
  readonly incarnation: number;
  readonly directoryId: string | undefined;
  /** Number of times it has opened its data directory; 0 if not sent. */
  readonly directoryStarts: number;
}

interface ConnectedPeer extends PeerIdentity {
  readonly featureLevel: number;
}

/** Tracks incoming Raft connections: each peer's feature level and data directory, and when it disconnected. */
export class PeerConnections {
  readonly #connected = new Map<NodeId, ConnectedPeer>();
  readonly #closed = new Map<NodeId, { readonly atMs: number; readonly wasSilent: boolean }>();

  /** `nowMs` is monotonic time. */
  note(event: PeerConnectionEvent, nowMs: number): void {
    const { node, channel, direction, state, incarnation, featureLevel, directoryId, directoryStarts } = event;
    if (channel !== "raft" || direction !== "incoming") return;
    if (state === "up") {
      this.#connected.set(node, {
        // The owner of a `BrokerNode` need not pass a level to its network.
        featureLevel: featureLevel || LEVELS.oldest,
        incarnation,
        directoryId: directoryId || undefined,
        directoryStarts: directoryStarts ?? 0,
      });
      this.#closed.delete(node);
    } else if (this.#connected.delete(node)) {
      this.#closed.set(node, { atMs: nowMs, wasSilent: event.error?.code === "silent" });
    }
  }

  isConnected(node: NodeId): boolean {
    return this.#connected.has(node);
  }

  connectedNodes(): NodeId[] {
    return [...this.#connected.keys()];
  }

  /** The highest feature level that the node supports; undefined while it is not connected. */
  featureLevel(node: NodeId): number | undefined {
    return this.#connected.get(node)?.featureLevel;
  }

  /** Whether the node runs a version from before the previous release. */
  isTooOld(node: NodeId): boolean {
    return (this.featureLevel(node) ?? LEVELS.oldest) < LEVELS.oldest;
  }

  /** The node's directory id; undefined if it is not connected or did not send one. */
  directoryIdOf(node: NodeId): string | undefined {
    return this.#connected.get(node)?.directoryId;
  }

  /** The process connected under this node id, if any. */
  identity(node: NodeId): PeerIdentity | undefined {
    return this.#connected.get(node);
  }

  /** The directory ids of all connected nodes that sent one. */
  directoryIds(): ReadonlyMap<NodeId, string> {
    const directories = new Map<NodeId, string>();
    for (const [node, { directoryId }] of this.#connected)
      if (directoryId !== undefined) directories.set(node, directoryId);
    return directories;
  }

  /**
   * When the node closed its connection; undefined if it is connected, has never been, or has only timed out. If its
   * port is closed, its process has ended, and so a connection that was silent before counts too.
   */
  brokenAtMs(node: NodeId, { isPortClosed = false } = {}): number | undefined {
    const closed = this.#closed.get(node);
    return closed?.wasSilent && !isPortClosed ? undefined : closed?.atMs;
  }
}
