import { errorCodes } from "@chronik/kafka-protocol";
import type { NodeId } from "@chronik/raft-core";
import { CorruptionError, type PartitionLog } from "@chronik/wal";
import { segmentFileName } from "@chronik/wal/internal";
import type { CommandResult, OfferedReplica, PartitionImage, TopicImage } from "../../../metadata/index.ts";
import { awaitsOffers, awaitsUnclean, NO_COMPLETE_DIRECTORY, tieredEndOffset } from "../../../metadata/index.ts";
import type { Logger, Timers } from "../../../ports.ts";
import type { Partition } from "../partition.ts";
import { ComparisonWait } from "./comparison-wait.ts";
import { RetainedRestore } from "./retained-restore.ts";
import { continuesTieredRecords } from "./sealed-history.ts";

/** Maximum number of replicas per proposal. */
const OFFERED_AT_ONCE_MAX = 1000;

export interface ReplicaOffersInit {
  readonly self: NodeId;
  readonly timers: Timers;
  readonly logger: Logger;
  /** Calls `done` once the proposal is decided and the local partitions reflect it. */
  readonly propose: (replicas: readonly OfferedReplica[], done: (result: CommandResult) => void) => void;
}

/**
 * Offers this node's log ends for unclean elections and for comparisons after a crash, and logs any resulting loss.
 *
 * Invariants:
 * - At most one proposal is in flight.
 * - An offered log does not change: the partition has no leader, so nothing is appended or replicated.
 * - A replica outside the ISR restores the retained copies of its log before it makes an offer.
 * - An offered log continues the partition's tiered records.
 */
export class ReplicaOffers {
  readonly #init: ReplicaOffersInit;
  /** Partitions whose offer the metadata is waiting for. */
  readonly #awaited = new Set<Partition>();
  /** Those of them that still have to be proposed. */
  readonly #open = new Set<Partition>();
  /** Restores that are running, or that have finished for the current election. */
  readonly #restores = new Map<Partition, RetainedRestore>();
  /** The logs that are being emptied because they do not continue the tiered records. */
  readonly #resets = new Set<Partition>();
  readonly #comparisons: ComparisonWait;
  #offering = false;
  #stopped = false;

  constructor(init: ReplicaOffersInit) {
    this.#init = init;
    this.#comparisons = new ComparisonWait(init);
  }

  /** Called when the partition's metadata or election settings may have changed. */
  imageChanged(partition: Partition, configs: TopicImage["configs"]): void {
    this.#comparisons.imageChanged(partition);
    if (!this.#owesOffer(partition, configs)) return this.#withdraw(partition);
    if (this.#restores.get(partition)?.isFinished === false) return;
    if (!this.#restores.has(partition) && this.#needsRestore(partition)) return this.#restore(partition);
    this.#enqueue(partition);
  }

  /** Whether an unclean election waits for this failed replica to rebuild its log from the intact prefix. */
  awaitsPrefix({ image, replica, fault }: Partition, configs: TopicImage["configs"]): boolean {
    if (!awaitsUnclean(image, configs)) return false;
    // After an I/O error the journal may hold records that the segments lack. Only a restart recovers those.
    if (replica.log.state === "offline") return false;
    // A rebuild would gain nothing, and the later records could no longer be saved by dropping the corrupt ones.
    if (hasNoIntactPrefix(replica.log, fault)) return false;
    return !image.isr.includes(this.#init.self) || image.awaitsDirectoryId === NO_COMPLETE_DIRECTORY;
  }

  #owesOffer(partition: Partition, configs: TopicImage["configs"]): boolean {
    const { image, fault } = partition;
    const { self } = this.#init;
    if (image.unclean?.offers.some(({ nodeId }) => nodeId === self)) return false;
    if (image.failed?.includes(self)) {
      if (!awaitsUnclean(image, configs)) return false;
      return fault === null || !this.awaitsPrefix(partition, configs);
    }
    if (fault !== null) return false;
    // A comparison after a crash ignores replicas outside the ISR and the ELR, so none restores or empties its log for
    // it.
    const needsReset = !this.#isHolder(image) && !continuesTieredRecords({ self, log: partition.replica.log, image });
    return needsReset || this.#needsRestore(partition) ? awaitsUnclean(image, configs) : awaitsOffers(image, configs);
  }

  #isHolder({ isr, elr = [], awaitsDirectoryId }: PartitionImage): boolean {
    const { self } = this.#init;
    return (isr.includes(self) && awaitsDirectoryId === undefined) || elr.includes(self);
  }

  #needsRestore({ image, fault, replica }: Partition): boolean {
    const retained = fault === null && !this.#isHolder(image) ? replica.log.retained : undefined;
    return retained !== undefined && (retained.isPending || retained.copies.length > 0);
  }

  #restore(partition: Partition): void {
    const { timers, logger } = this.#init;
    const restore = new RetainedRestore({ replica: partition.replica, timers, logger }, () => this.#enqueue(partition));
    this.#restores.set(partition, restore);
  }

  #enqueue(partition: Partition): void {
    if (this.#resets.has(partition)) return;
    const { replica, image, fault } = partition;
    if (fault === null && !continuesTieredRecords({ self: this.#init.self, log: replica.log, image })) {
      SIMULATION: globalThis.chronikSometimes?.("a replica empties a log that does not continue the tiered records");
      this.#resets.add(partition);
      // The offer waits for the disk. Otherwise a crash after the election would bring the old log back.
      return replica.resetTo(tieredEndOffset(image), (error) => {
        const isWanted = this.#resets.delete(partition);
        if (error !== null) partition.fail(error);
        else if (isWanted) this.#enqueue(partition);
      });
    }
    this.#awaited.add(partition);
    this.#open.add(partition);
    this.#init.timers.defer(() => this.#offer());
  }

  #withdraw(partition: Partition): void {
    this.#awaited.delete(partition);
    this.#open.delete(partition);
    this.#resets.delete(partition);
    this.#restores.get(partition)?.cancel();
    this.#restores.delete(partition);
  }

  /** The metadata drops the offers of a fenced node, and no partition changes when it is unfenced. */
  unfenced(): void {
    if (this.#awaited.size === 0) return;
    for (const partition of this.#awaited) this.#open.add(partition);
    this.#init.timers.defer(() => this.#offer());
  }

  /**
   * Whether an unclean election was held since the replica's last image, so that its high watermark may be too high.
   */
  isOvertaken({ image: known }: Partition, { unclean }: PartitionImage): boolean {
    return (unclean?.last?.leaderEpoch ?? -1) > known.leaderEpoch;
  }

  /** Logs an unclean election. Every node with a replica does so. */
  logUncleanElection(partition: Partition, image: PartitionImage): void {
    const { self } = this.#init;
    const { isr, elr, unproven, awaitsDirectoryId } = partition.image;
    const isHolder = (isr.includes(self) && awaitsDirectoryId === undefined) || elr?.includes(self) === true;
    const isComplete = isHolder && !unproven?.includes(self) && partition.fault === null;
    const lost = lostRecords(partition, image);
    // Only a replica that had every committed record can tell that none was lost.
    this.#logLoss(partition, image, lost > 0 || isComplete ? lost : "unknown");
  }

  /** Logs an unclean election that took place while this node was down, if it has cost records that are stored here. */
  reportMissedLoss(partition: Partition, image: PartitionImage): void {
    const lost = image.unclean?.last ? lostRecords(partition, image) : 0;
    if (lost > 0) this.#logLoss(partition, image, lost);
  }

  #logLoss({ topic, key }: Partition, { leader, unclean }: PartitionImage, lost: number | "unknown"): void {
    const { leaderEpoch, endOffset } = unclean!.last!;
    this.#init.logger.error("unclean leader election: committed records may be lost", {
      topic,
      partition: key.partition,
      leader,
      leaderEpoch,
      endOffset,
      committedRecordsLost: lost,
    });
  }

  /** Called when the replica is removed or recreated. */
  remove(partition: Partition): void {
    this.#withdraw(partition);
    this.#comparisons.remove(partition);
  }

  stop(): void {
    this.#stopped = true;
    this.#awaited.clear();
    this.#open.clear();
    for (const restore of this.#restores.values()) restore.cancel();
    this.#comparisons.stop();
  }

  #offer(): void {
    if (this.#offering || this.#stopped || this.#open.size === 0) return;
    const offered = [...this.#open].slice(0, OFFERED_AT_ONCE_MAX);
    for (const partition of offered) this.#open.delete(partition);
    this.#offering = true;
    this.#init.propose(offered.map(offerOf), ({ error, message }) => {
      this.#offering = false;
      // A stale epoch means that another process has registered as this node and now makes the offers.
      if (error !== errorCodes.NONE && error !== errorCodes.STALE_BROKER_EPOCH) {
        this.#init.logger.warn("cannot report log end offsets for an unclean leader election", {
          error,
          reason: message,
        });
      }
      this.#offer();
    });
  }
}

/**
 * Counts the offsets beyond the elected log that this replica held before the last unclean election. The high watermark
 * is not stored and lags on followers, so every record counts, including those that were never acknowledged.
 */
function lostRecords({ replica: { log }, highWatermark }: Partition, { unclean }: PartitionImage): number {
  const { leaderEpoch, endOffset } = unclean!.last!;
  const copies = log.retained?.copies ?? [];
  const ends = copies.filter((copy) => copy.lastEpoch < leaderEpoch).map((copy) => copy.manifest.logEndOffset);
  if (log.lastEpoch < leaderEpoch && log.logEndOffset > log.logStartOffset) ends.push(log.logEndOffset, highWatermark);
  return Math.max(endOffset, ...ends) - endOffset;
}

/** Whether a log is corrupt from its first byte, as after the deletion of its oldest segment. */
function hasNoIntactPrefix(log: PartitionLog, fault: Error | null): boolean {
  if (!(fault instanceof CorruptionError) || fault.position > 0 || log.retained?.copies.length) return false;
  const [first] = log.segments();
  return first !== undefined && fault.file.endsWith(segmentFileName(first.baseOffset, "log"));
}

function offerOf({ key, image, replica, fault }: Partition): OfferedReplica {
  const { leaderEpoch } = image;
  if (fault !== null) return { ...key, leaderEpoch, lastEpoch: -1, endOffset: 0 };
  const { lastEpoch, logEndOffset: endOffset } = replica;
  return { ...key, leaderEpoch, lastEpoch, endOffset };
}
