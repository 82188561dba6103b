/**
 * Finds the cluster for a node that no peer contacts: a joining node, or one whose address has changed. While no leader
 * is known, it sends an introduction to each known address in turn, so that the leader learns where to reach it. It
 * also keeps asking, at a lower rate, while registered addresses are unconfirmed (see `peer-book.ts`).
 */
import { ProtocolError } from "@chronik/kafka-protocol";
import type { NodeId } from "@chronik/raft-core";
import { type Scope, sleep, type Task } from "@chronik/wal/internal";
import type { Address, Logger, PeerNetwork } from "../../ports.ts";
import { type Introduction, type IntroductionResponse, sendIntroduction } from "./peer-requests.ts";

const INTERVAL_MS = 500;
/** Interval while searching for a leader. */
const SEARCH_INTERVAL_MS = 100;
/** How long a node with known members waits before searching: enough for an election. */
const ELECTION_WAIT_INTERVALS = 6;

/** Delay before failures are logged, so that nodes started together have time to come up. */
const LOG_AFTER_INTERVALS = 50;

export interface ClusterFinderOptions {
  readonly introduction: () => Introduction;
  /** The current candidate addresses. */
  readonly addresses: () => readonly Address[];
  /** Whether the node knows quorum members that should contact it. */
  readonly hasMembers: () => boolean;
  readonly leaderIsKnown: () => boolean;
  /** Whether the registered address of some node still has to be confirmed. */
  readonly hasUnconfirmedAddresses: () => boolean;
  /** Called when another node accepts the introduction. */
  readonly onAdmitted: (response: IntroductionResponse) => void;
  /** Called when the other node belongs to a different cluster with the same cluster id. */
  readonly onOtherCluster: (node: NodeId) => void;
  /** Called when the cluster knows a newer state of this node's data directory. */
  readonly onOutdated: () => void;
  /** Called when this node has been permanently removed from the cluster. */
  readonly onRemoved: () => void;
  readonly network: Pick<PeerNetwork, "ask">;
  readonly scope: Scope;
  readonly logger: Logger;
}

const DUPLICATE_NODE_ID =
  "the cluster rejects this node: another node with this id is running. Stop this process, or it joins as soon as " +
  "the other one stops. To add a node, use an unused node.id and an empty data directory. To start a copy of a " +
  "cluster, first run chronik fork on the copied data directories";

export class ClusterFinder {
  readonly #options: ClusterFinderOptions;
  #lostIntervals = 0;
  #requestCount = 0;
  #hasLoggedDuplicate = false;
  /** Failure reasons that have already been logged as warnings. */
  readonly #loggedFailures = new Set<string>();

  constructor(options: ClusterFinderOptions) {
    this.#options = options;
  }

  start(): void {
    this.#options.scope.run(this.#run());
  }

  *#run(): Task {
    const { leaderIsKnown, hasMembers, hasUnconfirmedAddresses } = this.#options;
    for (;;) {
      this.#lostIntervals = leaderIsKnown() ? 0 : this.#lostIntervals + 1;
      const searches = this.#lostIntervals > (hasMembers() ? ELECTION_WAIT_INTERVALS : 0);
      if (searches || hasUnconfirmedAddresses()) this.#introduce();
      yield* sleep(searches ? SEARCH_INTERVAL_MS : INTERVAL_MS);
    }
  }

  #introduce(): void {
    const { addresses, introduction, network, scope, logger } = this.#options;
    const known = addresses();
    const address = known[this.#requestCount++ % known.length];
    if (address === undefined) return;
    sendIntroduction(network, address, introduction(), (result) => {
      if (scope.isClosed) return;
      if (result instanceof ProtocolError)
        logger.warn("invalid response from another node", { reason: result.message });
      else if (result instanceof Error) this.#onFailure(result);
      else this.#onResponse(result);
    });
  }

  /** If this node has members, the network layer already logs the unreachable ones. */
  #onFailure({ message: reason }: Error): void {
    const { logger, hasMembers } = this.#options;
    const isOrdinary = this.#lostIntervals < LOG_AFTER_INTERVALS || hasMembers() || this.#loggedFailures.has(reason);
    logger[isOrdinary ? "debug" : "warn"]("no cluster found to join yet", { reason });
    if (!isOrdinary) this.#loggedFailures.add(reason);
  }

  #onResponse(response: IntroductionResponse): void {
    const { onAdmitted, onRemoved, onOtherCluster, onOutdated } = this.#options;
    const { rejection } = response;
    if (rejection === "removed") return onRemoved();
    if (rejection === "apart") return onOtherCluster(response.nodeId);
    if (rejection === "outdated") return onOutdated();
    if (rejection === "taken") return this.#logDuplicate(response.nodeId);
    onAdmitted(response);
  }

  /** Logs only a lasting rejection: after a crash, peers need a moment to close the old process's connections. */
  #logDuplicate(rejectedBy: NodeId): void {
    if (this.#hasLoggedDuplicate || this.#lostIntervals < LOG_AFTER_INTERVALS) return;
    this.#hasLoggedDuplicate = true;
    this.#options.logger.error(DUPLICATE_NODE_ID, { nodeId: this.#options.introduction().nodeId, rejectedBy });
  }
}
