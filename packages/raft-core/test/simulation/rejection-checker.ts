import type { Message, NodeId, Status } from "../../src/index.ts";
import { Violation } from "./violation.ts";

/**
 * Checks that no server rejects an append that follows a committed index, which matches every leader's log even if it
 * is compacted (openraft #511). A rejection may wait for the disk, so it is compared with everything that this
 * incarnation has received.
 */
export class RejectionChecker {
  /** By server: the previous indexes of the appends that it may reject. */
  readonly #rejectable = new Map<NodeId, Set<number>>();

  started(node: NodeId): void {
    this.#rejectable.delete(node);
  }

  receiving(status: Status, message: Message): void {
    if (message.kind !== "appendRequest" && message.kind !== "installSnapshotRequest") return;
    const at = message.kind === "appendRequest" ? message.prevLogIndex : message.snapshotIndex;
    if (message.term >= status.term && at < status.commit) return;
    this.#rejectable.getOrInsertComputed(status.id, () => new Set()).add(at);
  }

  sent(message: Message): void {
    if (message.kind !== "appendResponse" || message.accepted) return;
    const { from, matchIndex } = message;
    if (this.#rejectable.get(from)?.has(matchIndex) === true) return;
    throw new Violation(`${from} rejected an append after ${matchIndex}, which it has committed`);
  }
}
