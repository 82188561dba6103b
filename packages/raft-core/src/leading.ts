import type { Configuration } from "./configuration.ts";
import { isWitness, membersOf } from "./configuration.ts";
import { NO_NODE, type NodeId } from "./entry.ts";
import type { ResolvedOptions } from "./options.ts";
import { Progress } from "./progress.ts";
import { ReadQueue } from "./read-queue.ts";

/**
 * Volatile state on leaders (Raft paper, figure 2). The leader itself is not in `progress`: its own match index is what
 * its storage has acknowledged.
 */
export class Leading {
  /** Index of the entry appended on election. Committing it also commits all earlier entries (section 5.4.2). */
  readonly noopIndex: number;
  /** Every other member, by ascending id, followed by the departing nodes. */
  progress = new Map<NodeId, Progress>();
  readonly reads: ReadQueue;
  /** Bytes of commands of this term that are not committed. */
  uncommittedBytes = 0;
  heartbeatElapsedTicks = 0;
  heartbeatRound = 0;
  /** The target of a leadership transfer, or {@link NO_NODE}. */
  transferee: NodeId = NO_NODE;
  transferElapsedTicks = 0;

  constructor(noopIndex: number, options: ResolvedOptions) {
    this.noopIndex = noopIndex;
    this.reads = new ReadQueue(options.lease, options.pendingReadsMax);
  }

  /**
   * Tracks the members of `configuration`, and keeps those that it removes as departing. A new member counts as
   * recently active, so it has time to respond.
   *
   * @param change The index of `configuration` and the configuration before it. Absent at the start of a term.
   */
  track(configuration: Configuration, next: number, options: ResolvedOptions, change?: Removal): void {
    const { inflightCountMax, inflightBytesMax } = options;
    const progress = new Map<NodeId, Progress>();
    for (const id of membersOf(configuration)) {
      if (id === options.id) continue;
      // A node that is added again may have new storage.
      const known = this.progress.get(id)?.departure === undefined ? this.progress.get(id) : undefined;
      progress.set(id, known ?? new Progress({ next, inflightCountMax, inflightBytesMax }));
    }
    if (!progress.has(this.transferee)) this.transferee = NO_NODE;
    for (const [id, removed] of this.progress) {
      if (progress.has(id) || removed.state === "snapshot" || change === undefined) continue;
      removed.departure ??= { index: change.index, witness: isWitness(change.before, id) };
      progress.set(id, removed);
    }
    this.progress = progress;
  }

  /** Tracks a node that is no longer a member. See `departure.ts`. */
  trackRemoved(id: NodeId, { index, before }: Removal, next: number, options: ResolvedOptions): void {
    const { inflightCountMax, inflightBytesMax } = options;
    const progress = new Progress({ next, inflightCountMax, inflightBytesMax });
    progress.departure = { index, witness: isWitness(before, id) };
    this.progress.set(id, progress);
  }
}

interface Removal {
  readonly index: number;
  readonly before: Configuration;
}
