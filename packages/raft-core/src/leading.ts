import type { Configuration } from "./configuration.ts";
import { membersOf } from "./configuration.ts";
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
  /** Every other member, by ascending id. */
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
   * Tracks exactly the members of `configuration`. A new member counts as recently active, so it has time to respond.
   */
  track(configuration: Configuration, next: number, options: ResolvedOptions): void {
    const { inflightCountMax, inflightBytesMax } = options;
    const progress = new Map<NodeId, Progress>();
    for (const id of membersOf(configuration)) {
      if (id === options.id) continue;
      progress.set(id, this.progress.get(id) ?? new Progress({ next, inflightCountMax, inflightBytesMax }));
    }
    this.progress = progress;
    if (!progress.has(this.transferee)) this.transferee = NO_NODE;
  }
}
