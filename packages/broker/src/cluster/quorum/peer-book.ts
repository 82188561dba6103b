/**
 * Who the other nodes are, and where: what the peer network is told, whenever it changes.
 *
 * The peers are the members of the Raft configuration, the registered nodes, and nodes that have introduced themselves.
 * The address of a peer is the first of these that exists:
 *
 * 1. the address in its introduction
 * 2. the address in its registration, if confirmed
 * 3. the address in `controller.quorum.voters`
 * 4. the address in its registration, unless this node has moved
 * 5. the address that another node reported
 *
 * Registrations are stored in the data directory, so in a copy of a cluster they point to the original. A registered
 * address is therefore confirmed only by a running process: the node itself, or a peer that uses the same address.
 */
import { type Configuration, membersOf, type NodeId } from "@chronik/raft-core";
import type { MetadataImage, NodeRegistration } from "../../metadata/image.ts";
import type { Address, Clock, PeerNetwork } from "../../ports.ts";
import { connectionIncarnation } from "./incarnation.ts";

/** Who introduced itself and did not join is forgotten after this. */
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
  readonly #heardOf = new Map<NodeId, Address>();
  /**
   * Who knows this node, since it has introduced itself. They are peers though its log may not know them: it joins, or the cluster
   * consists of others by now than when it was last there.
   */
  readonly #letInBy = new Set<NodeId>();
  readonly #confirmed = new Map<NodeId, Address>();
  #told: ReadonlyMap<NodeId, Address> = new Map();
  #hasMoved = false;

  constructor(options: PeerBookOptions) {
    this.#options = options;
  }

  /** Every other node that this one knows a place for. */
  get peers(): ReadonlyMap<NodeId, Address> {
    return this.#told;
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

  /** The node has said where it is. Counts from the next {@link update} on. */
  introduced(node: NodeId, address: Address): void {
    this.#introduced.set(node, { address, atMs: this.#options.clock.monotonicMs() });
  }

  /** A node knows this one from now on, and has said where it and others are. Counts from the next {@link update} on. */
  letInBy(node: NodeId, addresses: ReadonlyMap<NodeId, Address>): void {
    this.#letInBy.add(node);
    for (const [other, address] of addresses) this.#heardOf.set(other, address);
  }

  /** Where anybody might be. */
  get known(): ReadonlyMap<NodeId, Address> {
    return new Map([...this.#heardOf, ...this.#told]);
  }

  /** Tells the network where anything has changed. */
  update(configuration: Configuration, image: MetadataImage): void {
    this.#confirm(image);
    this.#forget(configuration);
    const members = membersOf(configuration);
    // Where no log has said who the members are, the founders are those to ask.
    const nodes = new Set([
      ...(members.length > 0 ? members : this.#options.voters.keys()),
      ...image.nodes.keys(),
      ...this.#introduced.keys(),
    ]);
    for (const node of this.#letInBy) if (image.seats.get(node)?.role !== "removed") nodes.add(node);
    const peers = new Map<NodeId, Address>();
    for (const node of nodes) {
      const address = this.#addressOf(node, image);
      if (node !== this.#options.self && address !== undefined) peers.set(node, address);
    }
    if (isSame(peers, this.#told)) return;
    this.#told = peers;
    this.#options.network.setPeers(peers);
  }

  #addressOf(node: NodeId, { nodes }: MetadataImage): Address | undefined {
    const registered = nodes.get(node)?.controller;
    return (
      this.#introduced.get(node)?.address ??
      (registered !== undefined && this.#isTrusted(node, registered) ? registered : undefined) ??
      this.#options.voters.get(node) ??
      this.#heardOf.get(node) ??
      // Its registration may be gone while its vote is still needed.
      (registered === undefined ? this.#told.get(node) : undefined)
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
      if (isFirstHand || isSameAddress(controller, this.#heardOf.get(nodeId))) this.#confirmed.set(nodeId, controller);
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
