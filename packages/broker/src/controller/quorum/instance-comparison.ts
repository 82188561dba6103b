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
import { type Scope, sleep, type Task, TaskSlot } from "@chronik/wal/internal";
import { isSuperseded, SUPERSEDED } from "../../config/index.ts";
import { ALL_NODES, type Metadata, propose } from "../../metadata/index.ts";
import type { Address, Logger, PeerNetwork } from "../../ports.ts";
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
  readonly scope: Scope;
  readonly logger: Logger;
}

export class InstanceComparison {
  readonly #options: InstanceComparisonOptions;
  /** The nodes in the pause after an introduction, with the address for the next one if it was requested meanwhile. */
  readonly #pauses = new Map<NodeId, Address | null>();
  readonly #yielding: TaskSlot;

  constructor(options: InstanceComparisonOptions) {
    this.#options = options;
    this.#yielding = new TaskSlot(options.scope);
  }

  /** Whether this cluster has yielded to another. */
  get isSuperseded(): boolean {
    return isSuperseded(this.#options.metadata.image.nodeConfigs.get(ALL_NODES));
  }

  /** Introduces this node to another. If that one has an empty data directory, it learns that the cluster exists. */
  compareWith(node: NodeId, address: Address): void {
    const { introduction, scope } = this.#options;
    if (introduction().clusterInstanceId === 0) return;
    // The last introduction may have come before the other node was running, so this one must not be dropped.
    if (this.#pauses.has(node)) this.#pauses.set(node, address);
    else scope.run(this.#introduceAndPause(node, address));
  }

  *#introduceAndPause(node: NodeId, address: Address): Task {
    const { introduction, network, scope } = this.#options;
    this.#pauses.set(node, null);
    sendIntroduction(network, address, introduction(), (response) => {
      // The network logs unreachable peers.
      if (scope.isClosed || response instanceof Error || response.rejection !== "apart") return;
      if (this.#yieldsTo(response) && !this.isSuperseded) this.#yielding.startIfIdle(this.#yield(response.nodeId));
    });
    yield* sleep(INTERVAL_MS);
    const next = this.#pauses.get(node);
    this.#pauses.delete(node);
    if (next) this.compareWith(node, next);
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

  *#yield(node: NodeId): Task {
    const { metadata, logger } = this.#options;
    const changes = [{ name: SUPERSEDED, operation: "set", value: "true" }] as const;
    const command = { kind: "alterNodeConfigs", nodeId: ALL_NODES, replace: false, changes } as const;
    yield* propose(metadata, command, { timeoutMs: INTERVAL_MS }, ({ error, message }) => {
      if (error !== 0) return logger.debug(`setting ${SUPERSEDED} failed; retrying`, { reason: message });
      logger.error(
        `this cluster now rejects writes (${SUPERSEDED}=true), because node ${node} belongs to an older cluster with ` +
          'the same id; see "Two clusters with the same id" in docs/operations/troubleshooting.md',
      );
    });
  }
}
