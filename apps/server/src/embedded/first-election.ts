import type { BrokerNode } from "@chronik/broker";

const INTERVAL_MS = 50;
/** By then, the normal election timeout has produced a leader, or no election is possible. */
const TRIES_MAX = 20;

type Candidate = Pick<BrokerNode, "status" | "campaign">;

/**
 * Skips the initial election timeout for nodes that start together. Once all are up and there is no leader, the node
 * with the longest log campaigns.
 */
export class FirstElection {
  readonly #nodes = new Map<number, Candidate>();
  #timer: NodeJS.Timeout | undefined;
  #tries = 0;

  /** Registers a node that is waiting for a leader. `count` is the cluster size. */
  join(nodeId: number, node: Candidate, count: number): void {
    this.#nodes.set(nodeId, node);
    if (this.#nodes.size < count) return;
    clearInterval(this.#timer);
    this.#tries = 0;
    this.#timer = setInterval(() => this.#check(), INTERVAL_MS).unref();
  }

  #check(): void {
    const known = [...this.#nodes.values()].flatMap((node) => {
      const raft = node.status()?.raft;
      return raft === undefined ? [] : [{ node, ...raft }];
    });
    const [furthest] = known.sort((one, other) => other.lastIndex - one.lastIndex);
    // Nodes with empty logs have no voters yet and bootstrap the cluster on their own.
    const isOver = known.some(({ leader }) => leader !== null) || !furthest?.lastIndex;
    if (isOver || ++this.#tries === TRIES_MAX) return clearInterval(this.#timer);
    // Do not restart an election that is in progress.
    if (known.every(({ role }) => role === "follower")) furthest.node.campaign();
  }
}
