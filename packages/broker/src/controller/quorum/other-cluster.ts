/**
 * Tracks nodes of another cluster that has the same cluster id but was bootstrapped separately, for example because a
 * majority lost their disks while this node was offline. The two must never mix, and only an operator can decide which
 * one to keep.
 */
import type { NodeId } from "@chronik/raft-core";
import { type Scope, sleep, type Task, TaskSlot } from "@chronik/wal/internal";
import type { Logger } from "../../ports.ts";
import { nodesText } from "./cluster-bootstrap.ts";
import { connectionIncarnation } from "./incarnation.ts";

/** Delay before logging, so that one message can list all such nodes. */
const LOG_AFTER_MS = 1000;

/** The cluster instance id as the number that nodes exchange; 0 if there is none yet. */
export function numericInstanceId(clusterInstanceId: string | undefined): number {
  return clusterInstanceId === undefined ? 0 : connectionIncarnation(clusterInstanceId);
}

export interface OtherClusterOptions {
  readonly clusterId: string;
  readonly scope: Scope;
  readonly logger: Logger;
}

export class OtherCluster {
  /** Instance id of this node's cluster; 0 if unknown. */
  clusterInstanceId = 0;
  readonly #options: OtherClusterOptions;
  /** The directory id of each node in the other cluster. */
  readonly #nodes = new Map<NodeId, string | undefined>();
  readonly #logging: TaskSlot;
  #loggedCount = 0;

  constructor(options: OtherClusterOptions) {
    this.#options = options;
    this.#logging = new TaskSlot(options.scope);
  }

  /**
   * Whether the instance id belongs to another cluster. A peer sends 0 if it has no cluster yet or runs an older
   * version.
   */
  isApart(other: number): boolean {
    return other !== 0 && this.clusterInstanceId !== 0 && other !== this.clusterInstanceId;
  }

  /** Whether the node, with this data directory, is known to belong to the other cluster. */
  has(node: NodeId, directoryId: string | undefined): boolean {
    return this.#nodes.has(node) && this.#nodes.get(node) === directoryId;
  }

  /** Records that the node belongs to the other cluster. */
  found(node: NodeId, directoryId: string | undefined): void {
    if (this.has(node, directoryId)) return;
    this.#nodes.set(node, directoryId);
    this.#logging.startIfIdle(this.#logSoon());
  }

  *#logSoon(): Task {
    const { clusterId, logger } = this.#options;
    yield* sleep(LOG_AFTER_MS);
    if (this.#nodes.size === this.#loggedCount) return;
    this.#loggedCount = this.#nodes.size;
    const nodes = [...this.#nodes.keys()].sort((a, b) => a - b);
    logger.error(
      `two clusters have the id ${clusterId} but were bootstrapped separately: this node is in one, ` +
        `${nodesText(nodes)} in the other. They stay separate, and no data is deleted. To keep the data of one, ` +
        "stop the nodes of the other; if the remaining nodes are not a majority, run chronik member recover on " +
        "one of them; then start the others with empty data directories",
      { nodes },
    );
  }
}
