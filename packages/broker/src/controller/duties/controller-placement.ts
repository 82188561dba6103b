/**
 * Moves the Raft leadership away from a cut link. A node that cannot reach the Raft leader cannot change the ISR of its
 * partitions, and is eventually fenced, although it is healthy.
 *
 * When members are silent, the leader asks the other voters which nodes they reach, and then measures the same itself.
 * It transfers the leadership to a voter that reaches every node that it does, and a silent one too.
 *
 * Invariants:
 * - Both sides use the same measurement, and each transfer strictly enlarges its result. The leadership therefore does
 *   not move back while the network stays the same, and never moves for a node that is frozen, dead, or ignores Raft.
 * - The leader measures last, so that a node that resumes during a round does not look like a cut link.
 * - A voter that does not respond is not chosen.
 */

import { array, int32, ProtocolError } from "@chronik/kafka-protocol";
import type { NodeId } from "@chronik/raft-core";
import {
  logMalformed,
  mapMessage,
  type PeerHandler,
  peerHandler,
  peerMessage,
  peerRequest,
  RAW_BYTES,
  sendPeerRequest,
  type UnsplitPeerRequest,
} from "../../peers/index.ts";
import type { Address, Clock, Logger, PeerNetwork } from "../../ports.ts";
import { CLOCK } from "../quorum/peer-requests.ts";
import type { RaftGroup } from "../raft/raft-group.ts";
import { TICK_MS } from "../raft/raft-ticker.ts";

/** Three missed heartbeats. A whole round ends before the ping timeout, at which leaders shrink their ISRs. */
const SILENT_MS = 500;
/** Time in which a node that has just resumed reconnects, and responds to a heartbeat. */
const RESUME_MS = 200;
/** Outlasts one round of requests, so that a node stays confirmed while the cut lasts. */
const CONFIRMED_MS = 1000;
const CHECK_INTERVAL_MS = 200;
/** Applies if all silent nodes are fenced. They lead no partitions, and may be down for a long time. */
const FENCED_CHECK_INTERVAL_MS = 2000;
/** Raft rejects proposals during a transfer, so one that fails must not be repeated at once. */
const TRANSFER_INTERVAL_MS = 5000;

const nodeList = mapMessage(
  peerMessage("NodeList", { nodes: array({ of: int32() }) }),
  (nodes: readonly NodeId[]) => ({ nodes }),
  ({ nodes }) => nodes,
);

/** The request lists the nodes to probe, and the response lists the reachable nodes. */
const REACHABLE_NODES = peerRequest("reachableNodes", nodeList, nodeList);

/** Any response counts, and must arrive before the caller gives up. */
const PROBE = { ...CLOCK, response: RAW_BYTES, moreFollow: true, timeoutMs: REACHABLE_NODES.timeoutMs / 3 };

export interface ControllerPlacementOptions {
  readonly self: NodeId;
  readonly loop: Pick<RaftGroup, "basicStatus" | "status" | "transferLeadership">;
  /** Returns the other members that have a connection with this node in each direction. */
  readonly connectedNodes: () => readonly NodeId[];
  /** Whether the node has closed its connection, which counts as silence at once. */
  readonly hasDisconnected: (node: NodeId) => boolean;
  readonly isFenced: (node: NodeId) => boolean;
  /** Whether the metadata records that the node's disk has stalled. Default: false. */
  readonly isStalled?: (node: NodeId) => boolean;
  readonly addressOf: (node: NodeId) => Address | undefined;
  readonly network: Pick<PeerNetwork, "ask">;
  readonly clock: Pick<Clock, "monotonicMs">;
  readonly logger: Logger;
}

export class ControllerPlacement {
  readonly peerHandlers: readonly PeerHandler[];
  readonly #options: ControllerPlacementOptions;
  /** Voters whose response is awaited or is being verified. */
  readonly #pending = new Set<NodeId>();
  /** The silent nodes that each voter reached according to its latest response. */
  readonly #confirmed = new Map<NodeId, { readonly nodes: readonly NodeId[]; readonly atMs: number }>();
  /** Pending voters that reach more nodes, and when to decide on a transfer to each. */
  readonly #successors = new Map<NodeId, { readonly gained: readonly NodeId[]; readonly dueMs: number }>();
  #requestedMs = Number.NEGATIVE_INFINITY;
  #transferredMs = Number.NEGATIVE_INFINITY;

  constructor(options: ControllerPlacementOptions) {
    this.#options = options;
    this.peerHandlers = [
      peerHandler(REACHABLE_NODES, {
        handle: (probed, respond) => this.#findReachable(probed, respond),
        onMalformed: logMalformed(options.logger),
      }),
    ];
  }

  /** Looks for a better leader if this node leads and members are silent. Driven by the Raft tick. */
  tick(): void {
    const { self, loop, clock, isFenced } = this.#options;
    const nowMs = clock.monotonicMs();
    for (const [voter, { gained, dueMs }] of this.#successors) {
      if (nowMs < dueMs) continue;
      this.#successors.delete(voter);
      this.#pending.delete(voter);
      this.#transfer(voter, gained);
    }
    if (nowMs - this.#requestedMs < CHECK_INTERVAL_MS || !loop.basicStatus().ready) return;
    const silent = this.#silentNodes();
    if (silent.length === 0) return;
    if (silent.every(isFenced) && nowMs - this.#requestedMs < FENCED_CHECK_INTERVAL_MS) return;
    this.#requestedMs = nowMs;
    for (const voter of loop.status().configuration.voters) {
      if (voter !== self && !silent.includes(voter) && !this.#pending.has(voter)) this.#consider(voter, silent);
    }
  }

  /** Whether another voter has just reached the node, so that a closed connection does not mean a crash. */
  isConfirmedAlive(node: NodeId): boolean {
    const sinceMs = this.#options.clock.monotonicMs() - CONFIRMED_MS;
    return [...this.#confirmed.values()].some(({ nodes, atMs }) => atMs > sinceMs && nodes.includes(node));
  }

  #silentNodes(): NodeId[] {
    const { loop, hasDisconnected } = this.#options;
    return [...loop.status().peers]
      .filter(([node, { ticksSinceContact }]) => ticksSinceContact * TICK_MS >= SILENT_MS || hasDisconnected(node))
      .map(([node]) => node);
  }

  #consider(voter: NodeId, silent: NodeId[]): void {
    this.#pending.add(voter);
    this.#ask(voter, REACHABLE_NODES, silent, (response) => {
      const theirs = response ?? [];
      const confirmed = silent.filter((node) => theirs.includes(node));
      this.#confirmed.set(voter, { nodes: confirmed, atMs: this.#options.clock.monotonicMs() });
      if (confirmed.length === 0) return void this.#pending.delete(voter);
      this.#findReachable(silent, (ours) => {
        const gained = confirmed.filter((node) => !ours.includes(node));
        if (gained.length === 0 || !ours.every((node) => theirs.includes(node))) this.#pending.delete(voter);
        else this.#successors.set(voter, { gained, dueMs: this.#options.clock.monotonicMs() + RESUME_MS });
      });
    });
  }

  /** Transfers the leadership, unless the nodes that only the voter reached have responded in the meantime. */
  #transfer(voter: NodeId, gained: readonly NodeId[]): void {
    const { loop, clock, logger, isStalled } = this.#options;
    if (isStalled?.(voter) === true) return;
    const unreachable = this.#silentNodes().filter((node) => gained.includes(node));
    if (unreachable.length === 0 || clock.monotonicMs() - this.#transferredMs < TRANSFER_INTERVAL_MS) return;
    if (!loop.transferLeadership(voter).ok) return;
    this.#transferredMs = clock.monotonicMs();
    SIMULATION: globalThis.chronikSometimes?.("the Raft leadership moves away from a cut link");
    logger.warn("transferring the controller role to a voter that reaches more nodes", {
      to: voter,
      unreachable: unreachable.join(),
    });
  }

  /**
   * Finds this node and its connected peers, except those in `probed` that do not respond now. A connection alone
   * proves little, because it outlasts a cut or a freeze by the ping timeout.
   */
  #findReachable(probed: readonly NodeId[], done: (nodes: NodeId[]) => void): void {
    const connected = this.#options.connectedNodes();
    const reachable = [this.#options.self, ...connected.filter((node) => !probed.includes(node))];
    const waiting = new Set(connected.filter((node) => probed.includes(node)));
    if (waiting.size === 0) return done(reachable);
    for (const node of [...waiting]) {
      this.#ask(node, PROBE, null, (response) => {
        if (response !== null) reachable.push(node);
        waiting.delete(node);
        if (waiting.size === 0) done(reachable);
      });
    }
  }

  /** Calls `done` with null if the node does not respond in time, or if its response is malformed. */
  #ask<Body, Response>(
    node: NodeId,
    request: UnsplitPeerRequest<Body, Response>,
    body: Body,
    done: (response: Response | null) => void,
  ): void {
    const { addressOf, network, logger } = this.#options;
    const address = addressOf(node);
    if (address === undefined) return done(null);
    sendPeerRequest(request, { network }, address, body, (result) => {
      if (result instanceof ProtocolError) logMalformed(logger)(result);
      done(result instanceof Error ? null : result);
    });
  }
}
