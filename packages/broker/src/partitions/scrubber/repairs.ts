import { errorCodes } from "@chronik/kafka-protocol";
import type { NodeId } from "@chronik/raft-core";
import { CorruptionError, type TimerHandle } from "@chronik/wal";
import { type LogCorruption, rethrowViolation, type WalScrubber } from "@chronik/wal/internal";
import type { Metadata } from "../../metadata/index.ts";
import { NO_LEADER, neededInSync, type PartitionImage, partitionId, storedTopic } from "../../metadata/index.ts";
import { sendPeerRequest } from "../../peers/index.ts";
import type { Address, Logger, PeerNetwork, Timers } from "../../ports.ts";
import { OrderedWork } from "../replica/append/ordered-work.ts";
import { isIncoming, isUnproven } from "../replica/isr/isr-membership.ts";
import type { ReplicaManager } from "../replica/lifecycle/replica-manager.ts";
import { fieldsOf, type Partition } from "../replica/partition.ts";
import type { BatchCopies } from "./batch-copies.ts";
import { type CorruptReplica, NO_INTACT_SOURCE } from "./findings.ts";
import { VERIFY_LOG } from "./verify-request.ts";

/** Interval between requests to a replica that is verifying its log. */
const POLL_MS = 250;
/** Delay before a repair that has not succeeded is attempted again. It doubles each time. */
const RETRY_MS_MIN = 250;
const RETRY_MS_MAX = 5000;
/** A range that is still corrupt after this many writes is on a part of the disk that does not keep them. */
const OVERWRITES_MAX = 2;
/**
 * Number of consecutive attempts, about four seconds, after which records are reported as lost. Another replica can be
 * unable to read its intact copy until it has measured or repaired its own corruption.
 */
const LOST_ATTEMPTS_MIN = 5;

export interface RepairsOptions {
  readonly self: NodeId;
  readonly incarnation: string;
  readonly metadata: Metadata;
  readonly network: Pick<PeerNetwork, "ask">;
  readonly timers: Timers;
  readonly logger: Logger;
  readonly addressOf: (node: NodeId) => Address | undefined;
  readonly copies: Pick<BatchCopies, "fetch">;
  readonly wal: Pick<WalScrubber, "journaledCopy">;
  readonly replicas: Pick<ReplicaManager, "partition" | "repairChanged">;
  /** Whether the disk has the space that a refill of the log needs. */
  readonly fitsRefill: (partition: Partition) => boolean;
  /** Scans a range that was overwritten. If it is intact, the corruption stops being current. */
  readonly verify: (partition: Partition, corruption: LogCorruption, done: () => void) => void;
  readonly onRepair: () => void;
}

interface Repair {
  partition: Partition;
  readonly corruption: LogCorruption;
  /** Whether a read has failed in the range since the last handover. */
  blocksReads: boolean;
  /** Whether no other replica has the records. */
  isLost: boolean;
  /** Number of consecutive attempts that found no other replica with the records. */
  lostAttempts: number;
  /**
   * The journal's copy, which the next checkpoint may release. Undefined until a search has completed. That blocks the
   * event loop, so it is done last.
   */
  journaled?: Uint8Array | null;
  overwrites: number;
  /** Number of overwrites that could not be started. */
  rejectedWrites: number;
  /** The reason why the repair was last postponed. */
  obstacle: string | null;
  retryMs: number;
  timer: TimerHandle | null;
}

/**
 * The only place that decides what happens to a log with corrupt batches, whether a client, a follower, compaction or
 * the scrubber has found them (ADR 47). The log stays in service, and the first possible step is taken:
 *
 * 1. Overwrite the batches with copies from other replicas, or else from the journal. This needs no disk space and
 *    does not change the ISR.
 * 2. If this replica leads and reads fail, hand the leadership to a replica that can serve them.
 * 3. Quarantine the log, so that it is refilled (`partitions/replica/recovery/failed-replicas.ts`).
 *
 * Invariants:
 * - A repair never waits for a reassignment, for catch-up or for compaction. They may wait for a repair.
 * - The last in-sync replica is never taken out of service.
 * - A log is quarantined only after another in-sync replica has just verified its whole log, and the metadata has made
 *   that replica the leader and removed this one from an ISR that stays at or above `min.insync.replicas`.
 * - An incoming replica (see `isIncoming`) does not follow while it is corrupt. Its refill needs a verified source, but
 *   no minimum size of the ISR, which it does not shrink.
 */
export class Repairs {
  readonly #options: RepairsOptions;
  readonly #repairs = new Set<Repair>();
  /** Copies are fetched for one range at a time, which bounds their memory. */
  readonly #fetches = new OrderedWork<null>();

  constructor(options: RepairsOptions) {
    this.#options = options;
  }

  /** The corrupt ranges of logs that are still in service. */
  get pending(): readonly Readonly<Repair>[] {
    return [...this.#repairs].filter((repair) => this.#isCurrent(repair));
  }

  /**
   * Each replica's first lost range, and its first range of which a copy may exist.
   */
  get findings(): readonly CorruptReplica[] {
    const first = new Map<string, Readonly<Repair>>();
    const order = (left: Repair, right: Repair) =>
      Number(isBeyondRepair(right)) - Number(isBeyondRepair(left)) || left.corruption.offset - right.corruption.offset;
    for (const repair of this.pending.toSorted(order)) {
      const key = `${partitionId(repair.partition.key)} ${isBeyondRepair(repair)}`;
      if (!first.has(key)) first.set(key, repair);
    }
    return Array.from(first.values(), (repair) => {
      const { partition, corruption, obstacle } = repair;
      const { offset, file } = corruption;
      const { replicas } = partition.image;
      return {
        kind: "replica",
        ...fieldsOf(partition),
        offset,
        file,
        obstacle,
        isOnlyCopy: isBeyondRepair(repair),
        replicas,
      };
    });
  }

  has(partition: Partition): boolean {
    return this.pending.some((repair) => repair.partition === partition);
  }

  /** Records a failed read. Returns false unless the offset is known to be corrupt. */
  readFailed(partition: Partition, offset: number): boolean {
    const repair = this.#containing(partition, offset);
    if (repair !== undefined) repair.blocksReads = true;
    return repair !== undefined;
  }

  /** Returns false if the corruption is already known. */
  add(partition: Partition, corruption: LogCorruption, { isRead }: { readonly isRead: boolean }): boolean {
    const known = this.#containing(partition, corruption.offset);
    if (known !== undefined) {
      known.blocksReads ||= isRead;
      return false;
    }
    const isLost = partition.image.replicas.length === 1;
    const progress = {
      lostAttempts: 0,
      overwrites: 0,
      rejectedWrites: 0,
      obstacle: null,
      retryMs: RETRY_MS_MIN,
      timer: null,
    };
    const repair: Repair = { partition, corruption, blocksReads: isRead, isLost, ...progress };
    this.#repairs.add(repair);
    this.#options.replicas.repairChanged(partition.key);
    this.#after(repair, 0, (image) => this.#attempt(repair, image));
    return true;
  }

  stop(): void {
    for (const repair of this.#repairs) repair.timer?.cancel();
    this.#repairs.clear();
    this.#fetches.clear();
  }

  #attempt(repair: Repair, image: PartitionImage): void {
    const { self, metadata, copies } = this.#options;
    const others = [...new Set([...image.isr, ...image.replicas])].filter((node) => node !== self);
    const live = others.filter((node) => metadata.image.nodes.get(node)?.fenced === false);
    this.#fetches.add(null, (next) => {
      copies.fetch(repair.partition.key, repair.corruption, live, ({ batches, position, holders, isLost }) => {
        repair.isLost = isLost && live.length === others.length;
        repair.lostAttempts = repair.isLost ? repair.lostAttempts + 1 : 0;
        // The size of a partial copy cannot be checked, so it is used only if no complete copy can turn up.
        const copy = isLost && !repair.isLost ? null : batches;
        this.#continue(repair, (image) => {
          if (copy === null || !this.#overwrite(repair, copy, position)) this.#handOverOrRefill(repair, image, holders);
        });
        next();
      });
    });
  }

  /** Returns false if the range cannot be repaired in this way. */
  #overwrite(repair: Repair, batches: Uint8Array, position?: number): boolean {
    const { logger, verify, onRepair } = this.#options;
    const { partition, corruption } = repair;
    if (repair.overwrites === OVERWRITES_MAX) return false;
    const fields = { ...fieldsOf(partition), offset: corruption.offset, lastOffset: corruption.endOffset - 1 };
    const onSynced = (error: Error | null): void => {
      if (!this.#repairs.has(repair)) return;
      // The log has reported the error.
      if (error !== null) return this.#retry(repair);
      SIMULATION: globalThis.chronikSometimes?.("corrupt batches are overwritten with copies");
      logger.warn(`replaced ${position === undefined ? "" : "some "}corrupt batches with intact copies`, fields);
      repair.obstacle = null;
      if (repair.overwrites++ === 0) onRepair();
      verify(partition, corruption, () => this.#retry(repair));
    };
    try {
      return corruption.overwrite(batches, onSynced, position);
    } catch (error) {
      // The cause may be temporary and a refill impossible, so later attempts still try this first.
      if (++repair.rejectedWrites > OVERWRITES_MAX) return false;
      this.#postpone(repair, `the segment cannot be written: ${(error as Error).message}`);
      return true;
    }
  }

  /** @param holders Other replicas that can probably read the corrupt offset. */
  #handOverOrRefill(repair: Repair, image: PartitionImage, holders: readonly NodeId[]): void {
    const { self } = this.#options;
    const { partition, corruption } = repair;
    const journaled = holders.length === 0 ? this.#journaledCopy(repair) : null;
    if (journaled !== null && this.#overwrite(repair, journaled)) return;
    const inSync = this.#othersInSync(image);
    // No follower can fetch past uncommitted corrupt batches, and the next leader does without them.
    const isCommitted = corruption.endOffset <= partition.highWatermark;
    const successor = inSync.find((node) => holders.includes(node)) ?? (isCommitted ? undefined : inSync[0]);
    if (!repair.blocksReads || image.leader !== self || successor === undefined) {
      return this.#refillFrom(repair, image, inSync);
    }
    SIMULATION: globalThis.chronikSometimes?.("a leader with corrupt batches hands its partition over");
    repair.blocksReads = false;
    // The replica keeps its log, so it rejoins the ISR at once, and a preferred election can make it lead again.
    this.#leaveIsr(repair, image, successor, (_, after) => this.#refillFrom(repair, after, inSync));
  }

  #journaledCopy(repair: Repair): Uint8Array | null {
    if (repair.journaled !== undefined) return repair.journaled;
    const { wal, logger } = this.#options;
    try {
      repair.journaled = wal.journaledCopy(repair.partition.key, repair.corruption);
      return repair.journaled;
    } catch (error) {
      rethrowViolation(error);
      if (error instanceof CorruptionError) repair.journaled = null;
      const fields = { ...fieldsOf(repair.partition), reason: (error as Error).message };
      logger.warn("cannot search the journal for a copy of corrupt batches", fields);
      return null;
    }
  }

  #othersInSync(image: PartitionImage): readonly NodeId[] {
    const { self, metadata } = this.#options;
    return image.isr.filter(
      (node) => node !== self && metadata.image.nodes.get(node)?.fenced === false && !isUnproven(image, node),
    );
  }

  /** Returns why this replica must stay in service, whatever the other logs hold. */
  #obstacle({ partition, isLost }: Repair, image: PartitionImage): string | null {
    const { self, metadata, fitsRefill } = this.#options;
    // A move's target follows only after its repair, so it cannot wait for a truncation or for a larger ISR.
    const isNeeded = !isIncoming(image, self);
    if (isLost && isNeeded) return "no other replica has these records";
    if (image.leader === NO_LEADER) return "the partition has no leader";
    const others = image.isr.filter((node) => node !== self);
    if (isNeeded && others.length < neededInSync(image, partition.config.minInsyncReplicas)) {
      const down = image.replicas.find((node) => node !== self && metadata.image.nodes.get(node)?.fenced !== false);
      if (others.length === 0 && down !== undefined) return `node ${down}, which may have an intact copy, is down`;
      return "the ISR would be smaller than min.insync.replicas without this replica";
    }
    if (metadata.image.nodes.get(self)?.diskFull || !fitsRefill(partition)) {
      return "the disk has no space for a second copy of the log's largest segment";
    }
    return null;
  }

  /** Asks the first of the sources to verify its log, and quarantines this one if that is intact. */
  #refillFrom(repair: Repair, image: PartitionImage, sources: readonly NodeId[]): void {
    const { self, network, addressOf } = this.#options;
    const obstacle = this.#obstacle(repair, image);
    if (obstacle !== null) return this.#postpone(repair, obstacle);
    const [source, ...others] = sources.filter((node) => addressOf(node) !== undefined);
    if (source === undefined) return this.#postpone(repair, NO_INTACT_SOURCE);
    const sender = { network };
    sendPeerRequest(VERIFY_LOG, sender, addressOf(source)!, { ...repair.partition.key, source }, (result) => {
      const response = result instanceof Error ? "unusable" : result;
      this.#after(repair, response === "pending" ? POLL_MS : 0, (now) => {
        if (response === "intact" && this.#obstacle(repair, now) === null) this.#refill(repair, now, source);
        // The source continues its verification meanwhile.
        else if (response === "pending" && repair.blocksReads && now.leader === self) this.#attempt(repair, now);
        else this.#refillFrom(repair, now, response === "pending" ? [source, ...others] : others);
      });
    });
  }

  #refill(repair: Repair, checked: PartitionImage, source: NodeId): void {
    const { self, logger, fitsRefill, onRepair } = this.#options;
    const { partition, corruption } = repair;
    this.#leaveIsr(repair, checked, source, (isApplied, image) => {
      // Otherwise this replica catches up with its old log and tries again.
      const isSafe = isApplied && image.leader === source && !image.isr.includes(self) && fitsRefill(partition);
      if (!isSafe) return this.#retry(repair);
      SIMULATION: globalThis.chronikSometimes?.("the scrubber repairs a log");
      logger.warn("repairing a corrupt log from a verified replica", { ...fieldsOf(partition), source });
      this.#repairs.delete(repair);
      onRepair();
      corruption.quarantine();
    });
  }

  /** Makes `source` the leader and removes this replica from the ISR, if the partition is unchanged since `checked`. */
  #leaveIsr(
    repair: Repair,
    { partitionEpoch }: PartitionImage,
    source: NodeId,
    done: (isApplied: boolean, image: PartitionImage) => void,
  ): void {
    const { self: nodeId, incarnation, metadata } = this.#options;
    const node = metadata.image.nodes.get(nodeId);
    if (node?.incarnation !== incarnation || !this.#isCurrent(repair)) return this.#retry(repair);
    const { nodeEpoch } = node;
    const command = {
      kind: "repairReplica",
      nodeId,
      nodeEpoch,
      ...repair.partition.key,
      source,
      partitionEpoch,
    } as const;
    metadata.propose(command, { timeoutMs: Number.POSITIVE_INFINITY }, ({ error }) => {
      this.#continue(repair, (image) => done(error === errorCodes.NONE, image));
    });
  }

  #postpone(repair: Repair, reason: string): void {
    SIMULATION: globalThis.chronikSometimes?.("the scrubber postpones a repair");
    if (repair.isLost && !isBeyondRepair(repair)) return this.#retry(repair);
    if (repair.obstacle !== reason) {
      const { partition, corruption, isLost } = repair;
      const message = isLost
        ? "corrupt records cannot be repaired; the rest of the log stays in service. To drop them, stop the node and " +
          "run chronik log repair with --drop-corrupt"
        : "a corrupt log cannot be repaired safely now; it stays in service, and the repair is retried";
      const offsets = { offset: corruption.offset, lastOffset: corruption.endOffset - 1 };
      this.#options.logger.error(message, { ...fieldsOf(partition), ...offsets, reason });
    }
    repair.obstacle = reason;
    this.#retry(repair);
  }

  #retry(repair: Repair): void {
    this.#after(repair, repair.retryMs, (image) => this.#attempt(repair, image));
    repair.retryMs = Math.min(RETRY_MS_MAX, 2 * repair.retryMs);
  }

  #after(repair: Repair, delayMs: number, step: (image: PartitionImage) => void): void {
    if (!this.#repairs.has(repair)) return;
    repair.timer = this.#options.timers.set(delayMs, () => this.#continue(repair, step));
  }

  /** Takes the next step with the current image, or ends the repair if it is no longer needed. */
  #continue(repair: Repair, step: (image: PartitionImage) => void): void {
    if (!this.#repairs.has(repair)) return;
    if (this.#isCurrent(repair)) step(this.#imageOf(repair.partition)!);
    else this.#repairs.delete(repair);
    this.#options.replicas.repairChanged(repair.partition.key);
  }

  #isCurrent(repair: Repair): boolean {
    const { key } = repair.partition;
    // An unclean election recreates a replica with the same log.
    const partition = this.#options.replicas.partition(key.topicId, key.partition);
    if (partition === undefined || this.#imageOf(partition) === undefined) return false;
    repair.partition = partition;
    return repair.corruption.isCurrent();
  }

  #containing(partition: Partition, offset: number): Repair | undefined {
    for (const repair of this.#repairs) {
      const { corruption } = repair;
      const contains = corruption.offset <= offset && offset < corruption.endOffset;
      if (contains && this.#isCurrent(repair) && repair.partition === partition) return repair;
    }
    return undefined;
  }

  /** The partition's own image can lag behind the metadata. */
  #imageOf({ key }: Partition): PartitionImage | undefined {
    return storedTopic(this.#options.metadata.image, key.topicId)?.partitions[key.partition];
  }
}

function isBeyondRepair({ isLost, lostAttempts, partition }: Readonly<Repair>): boolean {
  return isLost && (lostAttempts >= LOST_ATTEMPTS_MIN || partition.image.replicas.length === 1);
}
