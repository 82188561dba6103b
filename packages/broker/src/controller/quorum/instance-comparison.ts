/**
 * Makes one of two clusters with the same id reject writes once they meet, because only one of them can be kept. A node
 * introduces itself to a node that may belong to another instance, and decides from the response whether its own
 * cluster is the one that yields:
 *
 * 1. If only one side has the other's node id on record, that side is older: the other was bootstrapped in place of a
 *    node that it had. This needs no clock.
 * 2. Otherwise the side with the shorter metadata log yields, and on a tie the node with the higher id.
 *
 * The outcome is stored as the dynamic configuration `cluster.superseded`, so that it applies to all nodes, outlasts
 * restarts, and ends only when an operator deletes it. Consumers can still read, to save the records.
 */
import type { NodeId } from "@chronik/raft-core";
import type { TimerHandle } from "@chronik/wal";
import { isSuperseded, SUPERSEDED } from "../../config/index.ts";
import { ALL_NODES, type Metadata } from "../../metadata/index.ts";
import type { Address, Logger, PeerNetwork, Timers } from "../../ports.ts";
import { type Introduction, type IntroductionResponse, sendIntroduction } from "./peer-requests.ts";

/** Minimum time between two introductions to one node, and the timeout of a proposal. The next contact retries it. */
const INTERVAL_MS = 1000;
/**
 * More entries than a start adds to a log. Nodes that were imported separately have logs of almost equal length, which
 * grow while they compare them. Each could find its own to be the shorter one, and all would yield.
 */
const STARTUP_ENTRIES = 10;

export interface InstanceComparisonOptions {
  readonly introduction: () => Introduction;
  /** Whether this cluster has a data directory on record for the node id. */
  readonly knows: (node: NodeId) => boolean;
  /** The index of the last entry in this node's metadata log. */
  readonly lastIndex: () => number;
  readonly metadata: Pick<Metadata, "image" | "propose">;
  readonly network: Pick<PeerNetwork, "ask">;
  readonly timers: Timers;
  readonly logger: Logger;
}

export class InstanceComparison {
  readonly #options: InstanceComparisonOptions;
  /** By node, the pause after an introduction, and the address for the next one if it was requested meanwhile. */
  readonly #pauses = new Map<NodeId, { readonly timer: TimerHandle; next: Address | null }>();
  #isProposing = false;
  #isStopped = false;

  constructor(options: InstanceComparisonOptions) {
    this.#options = options;
  }

  /** Whether this cluster has yielded to another. */
  get isSuperseded(): boolean {
    return isSuperseded(this.#options.metadata.image.nodeConfigs.get(ALL_NODES));
  }

  /** Introduces this node to another. If that one has an empty data directory, it learns that the cluster exists. */
  compareWith(node: NodeId, address: Address): void {
    const { introduction, network, timers } = this.#options;
    const own = introduction();
    if (this.#isStopped || own.clusterInstanceId === 0) return;
    const pause = this.#pauses.get(node);
    if (pause !== undefined) {
      // The last introduction may have come before the other node was running, so this one must not be dropped.
      pause.next = address;
      return;
    }
    const timer = timers.set(INTERVAL_MS, () => {
      const { next } = this.#pauses.get(node)!;
      this.#pauses.delete(node);
      if (next !== null) this.compareWith(node, next);
    });
    this.#pauses.set(node, { timer, next: null });
    sendIntroduction(network, address, own, (response) => {
      // The network logs unreachable peers.
      if (this.#isStopped || response instanceof Error || response.rejection !== "apart") return;
      if (this.#yieldsTo(response)) this.#yield(response.nodeId);
    });
  }

  stop(): void {
    this.#isStopped = true;
    for (const { timer } of this.#pauses.values()) timer.cancel();
  }

  #yieldsTo({ nodeId, knowsSender, isSuperseded: hasYielded, raft }: IntroductionResponse): boolean {
    const { knows, lastIndex, introduction } = this.#options;
    // The entry with which the other side yielded may have made its log the longer one.
    if (hasYielded) return false;
    if (knowsSender !== knows(nodeId)) return knowsSender;
    const lead = raft.lastIndex - lastIndex();
    const isTie = Math.abs(lead) <= (knowsSender ? 0 : STARTUP_ENTRIES);
    return isTie ? introduction().nodeId > nodeId : lead > 0;
  }

  #yield(node: NodeId): void {
    const { metadata, logger } = this.#options;
    if (this.#isProposing || this.isSuperseded) return;
    this.#isProposing = true;
    const changes = [{ name: SUPERSEDED, operation: "set", value: "true" }] as const;
    const command = { kind: "alterNodeConfigs", nodeId: ALL_NODES, replace: false, changes } as const;
    metadata.propose(command, { timeoutMs: INTERVAL_MS }, ({ error, message }) => {
      this.#isProposing = false;
      if (error !== 0) return logger.debug(`setting ${SUPERSEDED} failed; retrying`, { reason: message });
      logger.error(
        `this cluster now rejects writes (${SUPERSEDED}=true), because node ${node} belongs to an older cluster with ` +
          'the same id; see "Two clusters with the same id" in docs/operations/troubleshooting.md',
      );
    });
  }
}
