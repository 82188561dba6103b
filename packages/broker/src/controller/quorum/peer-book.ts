/**
 * Tracks the other nodes and their addresses, and passes every change to the peer network.
 *
 * The peers are the members of the Raft configuration, the registered nodes, and nodes that have introduced themselves.
 * The address of a peer is the first of these that exists:
 *
 * - the address in its introduction
 * - the address in its registration, if confirmed
 * - the address in `controller.quorum.voters`
 * - the address in its registration, unless this node has moved
 * - the address that another node reported
 *
 * Registrations are stored in the data directory, so in a copy of a cluster they point to the original. A registered
 * address is therefore confirmed only by a running process: the node itself, or a peer that uses the same address.
 */
import { type Configuration, membersOf, type NodeId } from "@chronik/raft-core";
import type { MetadataImage, NodeRegistration } from "../../metadata/index.ts";
import type { Address, Clock, PeerNetwork } from "../../ports.ts";
import { connectionIncarnation } from "./incarnation.ts";

/** An introduction expires after this time unless the node has joined. */
const INTRODUCTION_MS_MAX = 10_000;

export interface PeerBookOptions {
  readonly self: NodeId;
  /** The advertised controller address of this node. */
  readonly address: Address;
  /** Returns the incarnation of the process that is connected to this node under the given id. */
  readonly connectedIncarnation: (node: NodeId) => number | undefined;
  /** `controller.quorum.voters`. */
  readonly voters: ReadonlyMap<NodeId, Address>;
  readonly network: Pick<PeerNetwork, "setPeers">;
  readonly clock: Clock;
}

export class PeerBook {
  readonly #options: PeerBookOptions;
  readonly #introduced = new Map<NodeId, { readonly address: Address; readonly atMs: number }>();
  readonly #reported = new Map<NodeId, Address>();
  /**
   * Nodes that accepted this node's introduction. They are peers even if the local log lacks them, because this node is
   * joining or the membership changed while it was offline.
   */
  readonly #admittedBy = new Set<NodeId>();
  readonly #confirmed = new Map<NodeId, Address>();
  #peers: ReadonlyMap<NodeId, Address> = new Map();
  #hasMoved = false;

  constructor(options: PeerBookOptions) {
    this.#options = options;
  }

  /** All other nodes whose address is known. */
  get peers(): ReadonlyMap<NodeId, Address> {
    return this.#peers;
  }

  /** Whether this node was registered at another address before: it has moved, or it runs on a copy of the data. */
  get hasMoved(): boolean {
    return this.#hasMoved;
  }

  /** Returns the registrations whose address is not used because no running process has confirmed it. */
  unconfirmed({ nodes }: MetadataImage): NodeRegistration[] {
    return [...nodes.values()].filter(
      ({ nodeId, controller }) =>
        nodeId !== this.#options.self && controller !== undefined && !this.#isTrusted(nodeId, controller),
    );
  }

  /** Records the address in an introduction. Takes effect at the next {@link update}. */
  introduced(node: NodeId, address: Address): void {
    this.#introduced.set(node, { address, atMs: this.#options.clock.monotonicMs() });
  }

  /** Records that a node admitted this one, and the addresses it reported. Takes effect at the next {@link update}. */
  onAdmitted(node: NodeId, addresses: ReadonlyMap<NodeId, Address>): void {
    this.#admittedBy.add(node);
    for (const [other, address] of addresses) this.#reported.set(other, address);
  }

  /** All candidate addresses. */
  get known(): ReadonlyMap<NodeId, Address> {
    return new Map([...this.#reported, ...this.#peers]);
  }

  /** Recomputes the peers and notifies the network if they changed. */
  update(configuration: Configuration, image: MetadataImage): void {
    this.#confirm(image);
    this.#forget(configuration);
    const members = membersOf(configuration);
    // Until the log has a configuration, use the initial voters.
    const nodes = new Set([
      ...(members.length > 0 ? members : this.#options.voters.keys()),
      ...image.nodes.keys(),
      ...this.#introduced.keys(),
    ]);
    for (const node of this.#admittedBy) if (image.desiredRoles.get(node)?.role !== "removed") nodes.add(node);
    const peers = new Map<NodeId, Address>();
    for (const node of nodes) {
      const address = this.#addressOf(node, image);
      if (node !== this.#options.self && address !== undefined) peers.set(node, address);
    }
    if (isSame(peers, this.#peers)) return;
    this.#peers = peers;
    this.#options.network.setPeers(peers);
  }

  #addressOf(node: NodeId, { nodes }: MetadataImage): Address | undefined {
    const registered = nodes.get(node)?.controller;
    return (
      this.#introduced.get(node)?.address ??
      (registered !== undefined && this.#isTrusted(node, registered) ? registered : undefined) ??
      this.#options.voters.get(node) ??
      this.#reported.get(node) ??
      // Its registration may be gone while its vote is still needed.
      (registered === undefined ? this.#peers.get(node) : undefined)
    );
  }

  #isTrusted(node: NodeId, registered: Address): boolean {
    if (isSameAddress(registered, this.#confirmed.get(node))) return true;
    const configured = this.#options.voters.get(node);
    return configured === undefined ? !this.#hasMoved : isSameAddress(registered, configured);
  }

  #confirm({ nodes }: MetadataImage): void {
    const { self, address, connectedIncarnation } = this.#options;
    for (const { nodeId, controller, incarnation } of nodes.values()) {
      if (controller === undefined) continue;
      if (nodeId === self) {
        this.#hasMoved ||= !isSameAddress(controller, address);
        continue;
      }
      // If the registered process is connected, an introduction with another address came from a duplicate.
      const isConnected = connectedIncarnation(nodeId) === connectionIncarnation(incarnation);
      const isFirstHand = isConnected || isSameAddress(controller, this.#introduced.get(nodeId)?.address);
      if (isFirstHand) this.#introduced.delete(nodeId);
      if (isFirstHand || isSameAddress(controller, this.#reported.get(nodeId))) this.#confirmed.set(nodeId, controller);
    }
  }

  #forget(configuration: Configuration): void {
    const members = membersOf(configuration);
    const nowMs = this.#options.clock.monotonicMs();
    for (const [node, { atMs }] of this.#introduced) {
      if (nowMs - atMs > INTRODUCTION_MS_MAX && !members.includes(node)) this.#introduced.delete(node);
    }
  }
}

function isSameAddress(one: Address, other: Address | undefined): boolean {
  return one.host === other?.host && one.port === other.port;
}

function isSame(one: ReadonlyMap<NodeId, Address>, other: ReadonlyMap<NodeId, Address>): boolean {
  if (one.size !== other.size) return false;
  return [...one].every(([node, address]) => isSameAddress(address, other.get(node)));
}
