import type { PartitionLog } from "@chronik/wal";
import type { ObservedImage, ObservedPartition, ObservedReplica } from "./observed.ts";

/**
 * Rules for topics that acknowledge records before they are on disk. A process's acknowledgments count only while it
 * lives. The metadata must stop relying on them before the next incarnation starts.
 */
export class EarlyAcks {
  readonly #isRelaxed: (topic: string) => boolean;
  /** Node epoch of each node's last terminated incarnation. */
  readonly #endedIn = new Map<number, number>();
  /** Recovered logs that lack committed records and whose replicas have not been observed yet. */
  readonly #shortened = new Set<PartitionLog>();

  constructor(isRelaxed: (topic: string) => boolean) {
    this.#isRelaxed = isRelaxed;
  }

  ended(node: number, nodeEpoch: number): void {
    this.#endedIn.set(node, nodeEpoch);
  }

  /**
   * Returns the offset up to which the replica may have acknowledged. Earlier acknowledgments stand even if the
   * unflushed backlog now exceeds its limit.
   */
  acknowledged({ topic, replica, leadingEpoch, highWatermark }: ObservedReplica, before: number): number {
    const { ackableEndOffset, logEndOffset } = replica;
    if (!this.#isRelaxed(topic)) return ackableEndOffset;
    // A leader may append more in the same step in which it acknowledges.
    const reported = leadingEpoch === undefined ? before : Math.max(before, highWatermark);
    return Math.max(ackableEndOffset, Math.min(reported, logEndOffset));
  }

  /** Returns whether a recovered log may end before `acknowledged`. */
  excuses(
    log: PartitionLog,
    { acknowledged, highWatermark }: { acknowledged: number; highWatermark: number },
  ): boolean {
    if (!this.#isRelaxed(log.topic)) return false;
    if (log.logEndOffset < Math.min(acknowledged, highWatermark)) this.#shortened.add(log);
    return true;
  }

  /** Returns whether these registrations still rely on the acknowledgments of an earlier incarnation of the node. */
  isOutdated(topic: string, node: number, nodes: ObservedImage["nodes"]): boolean {
    return this.#isRelaxed(topic) && (nodes.get(node)?.nodeEpoch ?? 0) <= (this.#endedIn.get(node) ?? -1);
  }

  /** Returns whether the metadata treats a shortened log as complete. Call once, when its replica is first observed. */
  isTrusted(log: PartitionLog, node: number, { isr, elr, unclean }: ObservedPartition): boolean {
    if (!this.#shortened.delete(log)) return false;
    if (elr?.includes(node)) return true;
    const isKnownLoss = isr.length === 1 && unclean !== undefined && unclean.last !== null;
    return isr.includes(node) && !isKnownLoss;
  }
}
