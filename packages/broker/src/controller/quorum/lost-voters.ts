import { type Configuration, isVoter, type NodeId } from "@chronik/raft-core";
import type { Logger } from "../../ports.ts";
import { nodesText } from "./cluster-bootstrap.ts";

/**
 * Logs an error if voters have returned with empty data directories and the rest are not a majority. No leader can
 * readmit them, so an operator must decide whether to continue without their data.
 */
export class LostVoters {
  readonly #lost = new Set<NodeId>();
  readonly #logger: Logger;

  constructor(logger: Logger) {
    this.#logger = logger;
  }

  /** Called when a node returns with an empty directory while there is no leader. */
  found(node: NodeId, configuration: Configuration): void {
    const { voters } = configuration;
    if (this.#lost.has(node) || !isVoter(configuration, node)) return;
    this.#lost.add(node);
    const lost = voters.filter((voter) => this.#lost.has(voter));
    // With two voters, the one with an intact directory can still be elected.
    if (voters.length === 2 || 2 * (voters.length - lost.length) > voters.length) return;
    this.#logger.error(
      `${nodesText(lost)} came back with empty data directories, and the other voters of ${voters.join(", ")} ` +
        "are not a majority: no controller can be elected. If the old directories are permanently lost, stop this " +
        "node and run chronik member recover on its data directory",
      { nodes: lost },
    );
  }
}
