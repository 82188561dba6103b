import { command, createFinding, type Finding, leaderEpochAt, type Partition } from "@chronik/broker/internal";
import { countOffsets } from "@chronik/kafka-protocol/internal";
import { mapTasks, nextTurn, type Scope, sleep, type Task } from "@chronik/wal/internal";
import { chainKey } from "../bucket/point.ts";
import { BackupError, hasCode, isDamage } from "../error.ts";
import { REPAIR_ADVICE } from "../messages.ts";
import type { BackupNode } from "../node.ts";
import { Semaphore } from "../semaphore.ts";
import { roundIntervalMs } from "../settings.ts";
import { attempt } from "../task-errors.ts";
import { copyBorrowed, indexUnsealedTier, unsealedTier } from "./borrowed.ts";
import { requireOwnStore } from "./own-store.ts";
import { SEGMENTS_PER_CHANGE, SealedChange } from "./sealed-change.ts";
import { isBorrowed, sealedIndexOf } from "./sealed-index.ts";

/** Number of partitions at a time. Copies leave one writer free. */
const AT_ONCE = { seal: 2, copy: 1 };
const CHECK_MS_MAX = 5000;
const STORE_CHECK_MS = 5000;
const PARTITIONS_PER_TURN = 200;
const RETRY_MS_MAX = 60_000;
/** Fewer consecutive failures are usual on a real network, and while leaders change. */
const FAILURES_REPORTED_FROM = 4;

interface Failure {
  readonly count: number;
  readonly message: string;
  readonly isDamage: boolean;
  readonly retryAtMs: number;
  /** The failure ends with this leadership. */
  readonly sinceEpoch: number | undefined;
}

/**
 * Seals the records of the partitions that this node leads, and copies those that they borrow.
 *
 * Invariant: while a round has pinned a log, nothing beyond its cut is sealed.
 */
export class Sealer {
  readonly #node: BackupNode;
  readonly #locks = new WeakMap<Partition, Semaphore>();
  /** Bounds the memory of the segments that are being written. A round has one more. */
  readonly #writers = new Semaphore(AT_ONCE.seal);
  /** The partitions whose current change appends records of the log. */
  readonly #appending = new Set<Partition>();
  readonly #failures = { seal: new Map<Partition, Failure>(), copy: new Map<Partition, Failure>() };
  #storeCheckedMs = Number.NEGATIVE_INFINITY;

  constructor(node: BackupNode) {
    this.#node = node;
  }

  start(scope: Scope): void {
    scope.run(this.#repeat("seal", (partition) => this.#nextSeal(partition)));
    scope.run(this.#repeat("copy", (partition) => this.#nextCopy(partition)));
  }

  /** Calls {@link requireOwnStore}, unless that has just succeeded. */
  *checkStore(): Task {
    const nowMs = this.#node.host.ports.clock.monotonicMs();
    if (nowMs - this.#storeCheckedMs < STORE_CHECK_MS) return;
    yield* requireOwnStore(this.#node);
    this.#storeCheckedMs = nowMs;
  }

  /** Makes a change of the sealed records once the partition's earlier ones have ended. */
  change<Value>(partition: Partition, make: (change: SealedChange) => Task<Value>): Task<Value> {
    return this.#writers.run(this.#locked(partition, make));
  }

  #locked<Value>(partition: Partition, make: (change: SealedChange) => Task<Value>): Task<Value> {
    const node = this.#node;
    const lock = this.#locks.getOrInsertComputed(partition, () => new Semaphore(1));
    // The commit checks again. This check keeps a node with a missing mount from filling its disk with uploads.
    const checkStore = () => this.checkStore();
    function* run(): Task<Value> {
      yield* checkStore();
      return yield* make(new SealedChange(node, partition));
    }
    return lock.run(run());
  }

  /** Seals records until the offset is reached, if their transactions have ended. Returns whether it is. */
  *sealThrough(partition: Partition, endOffset: number): Task<boolean> {
    const sealedEnd = () => sealedIndexOf(this.#node, partition).endOffset;
    if (unsealedTier(this.#node, partition) !== null) yield* this.change(partition, indexUnsealedTier);
    while (sealedEnd() < endOffset) {
      const isDeleted = partition.replica.logStartOffset >= endOffset;
      if (isDeleted || !this.#canSeal(partition) || limitOf(partition) < endOffset) return false;
      yield* this.change(partition, (change) => this.#append(change, endOffset));
    }
    return true;
  }

  /** Whether the records from an offset on fill a segment. */
  hasBacklog(partition: Partition, offset: number): boolean {
    const { segmentBytes } = this.#node.settings;
    return this.#canSeal(partition) && sizeBetween(partition, offset, limitOf(partition)) >= segmentBytes;
  }

  /**
   * Seals whole segments that a round would otherwise put in packs. Returns whether it did.
   *
   * @param uploadedOffset Where the round would begin.
   */
  *sealInstead(partition: Partition, uploadedOffset: number): Task<boolean> {
    const { segmentBytes } = this.#node.settings;
    if (!this.hasBacklog(partition, uploadedOffset)) return false;
    // Records that are already in packs must not delay the round.
    const sealedEnd = sealedIndexOf(this.#node, partition).endOffset;
    if (sizeBetween(partition, sealedEnd, uploadedOffset) > 2 * segmentBytes) return false;
    // Nor must a repair, or a copy from another store.
    if (this.#locks.get(partition)?.isBusy && !this.#appending.has(partition)) return false;
    // After a failure, the round continues with packs, and the background work reports it.
    return !((yield* attempt(this.#locked(partition, (change) => this.#append(change, 0)))) instanceof BackupError);
  }

  *findings(): Iterable<Finding> {
    for (const [work, failures] of Object.entries(this.#failures)) {
      const reported = [...failures].filter(
        ([partition, { count, isDamage, sinceEpoch }]) =>
          isLedSince(this.#node, partition, sinceEpoch) && (isDamage || count >= FAILURES_REPORTED_FROM),
      );
      for (const [{ topic, key }, failure] of new Map(reported.map((entry) => [entry[0].topic, entry])).values()) {
        const what = work === "seal" ? "seal the records" : "copy the borrowed records";
        yield createFinding(failure.isDamage ? "corruptBackup" : "lateBackup", {
          isLocal: true,
          topic,
          message: `node ${this.#node.host.nodeId} cannot ${what} of ${topic}-${key.partition}: ${failure.message}`,
          advice: failure.isDamage
            ? `put the objects back; if they are lost for good, ${REPAIR_ADVICE}`
            : "remove that cause; the node tries again within a minute",
          commands: failure.isDamage ? [command("backup", "repair", "--topic", topic)] : [],
        });
      }
    }
  }

  /** @param next Returns the partition's next piece of work, or null. */
  *#repeat(work: keyof typeof AT_ONCE, next: (partition: Partition) => Task | null): Task {
    const node = this.#node;
    const failures = this.#failures[work];
    const { clock, logger } = node.host.ports;
    const intervalMs = Math.min(CHECK_MS_MAX, roundIntervalMs(node.settings));
    for (let isBusy = false; ;) {
      yield* sleep(isBusy ? 0 : intervalMs);
      isBusy = false;
      for (const [partition, { sinceEpoch }] of failures) {
        if (!isLedSince(node, partition, sinceEpoch) || next(partition) === null) failures.delete(partition);
      }
      const isDue = (partition: Partition) =>
        partition.leadingEpoch !== undefined &&
        !isFinished(node, partition) &&
        (failures.get(partition)?.retryAtMs ?? 0) <= clock.monotonicMs() &&
        next(partition) !== null;
      const due: Partition[] = [];
      for (const [at, partition] of (node.head ? [...node.host.partitions()] : []).entries()) {
        if (isDue(partition)) due.push(partition);
        if (at % PARTITIONS_PER_TURN === PARTITIONS_PER_TURN - 1) yield* nextTurn();
      }
      yield* mapTasks(due, AT_ONCE[work], function* (partition) {
        const sinceEpoch = partition.leadingSinceEpoch;
        try {
          const { sealed } = partition.image;
          yield* next(partition) ?? [];
          failures.delete(partition);
          isBusy ||= partition.image.sealed !== sealed;
        } catch (error) {
          const count = (failures.get(partition)?.count ?? 0) + 1;
          const message = node.describe(error as Error);
          if (!isLedSince(node, partition, sinceEpoch)) return;
          const retryAtMs = clock.monotonicMs() + Math.min(RETRY_MS_MAX, (intervalMs / 8) * 2 ** count);
          failures.set(partition, { count, message, isDamage: isDamage(error), retryAtMs, sinceEpoch });
          if (count !== FAILURES_REPORTED_FROM || hasCode(error, "CLUSTER_UNAVAILABLE")) return;
          const fields = { topic: partition.topic, partition: partition.key.partition, reason: message };
          logger.warn("cannot write the segments of a partition to remote storage; retrying", fields);
        }
      });
    }
  }

  #nextSeal(partition: Partition): Task | null {
    const node = this.#node;
    const { segmentBytes, sealAgeMs } = node.settings;
    const { image, key } = partition;
    if (partition.highWatermark === 0 && image.sealed === undefined) return null;
    const sealed = sealedIndexOf(node, partition);
    // Otherwise an obsolete index could come into use again, and a pin would keep its restore point forever.
    const isObsolete = sealed.spans.length === 0 && (image.sealed?.endOffset ?? 0) > 0;
    if (isObsolete || (sealed.pin !== undefined && !sealed.spans.some((span) => isBorrowed(span, partition)))) {
      return this.change(partition, (change) => change.commit(change.before.spans));
    }
    if (unsealedTier(node, partition) !== null) return this.change(partition, indexUnsealedTier);
    const limitOffset = limitOf(partition);
    const fromOffset = Math.max(sealed.endOffset, partition.replica.logStartOffset);
    if (!this.#canSeal(partition) || fromOffset >= limitOffset) return null;
    const sinceMs = sealed.atMs || node.cachedPoint?.chain(chainKey(key)).sinceMs;
    const isOld = Boolean(sinceMs) && node.host.ports.clock.nowMs() - sinceMs! >= sealAgeMs;
    if (!isOld && sizeBetween(partition, fromOffset, limitOffset) < segmentBytes) return null;
    return this.change(partition, (change) => this.#append(change, isOld ? limitOffset : 0));
  }

  #nextCopy(partition: Partition): Task | null {
    const { isRestoring, isDeleted } = partition.config;
    if (partition.image.tieredStartOffset === undefined || isRestoring || isDeleted) return null;
    const isBorrowing = sealedIndexOf(this.#node, partition).spans.some((span) => isBorrowed(span, partition));
    return isBorrowing ? this.change(partition, copyBorrowed) : null;
  }

  #canSeal(partition: Partition): boolean {
    const { config, leadingEpoch, lacksMarkers } = partition;
    const isSuitable = config.compaction === null && config.isRestoring !== true;
    if (!isSuitable || leadingEpoch === undefined || lacksMarkers) return false;
    return unsealedTier(this.#node, partition) === null;
  }

  *#append(change: SealedChange, wantedOffset: number): Task {
    this.#appending.add(change.partition);
    try {
      yield* this.#writeLog(change, wantedOffset);
    } finally {
      this.#appending.delete(change.partition);
    }
  }

  /** Seals whole segments, and a smaller one only to reach `wantedOffset`. */
  *#writeLog(change: SealedChange, wantedOffset: number): Task {
    const { node, partition, before } = change;
    if (!this.#canSeal(partition)) return;
    const limitOffset = limitOf(partition);
    let offset = Math.max(before.endOffset, partition.replica.logStartOffset);
    const beginsSegment = () =>
      offset < wantedOffset || sizeBetween(partition, offset, limitOffset) >= node.settings.segmentBytes;
    if (offset >= limitOffset || !beginsSegment()) return;
    const ownAt = change.ownStartBefore(before.spans.length);
    const writer = change.createWriter();
    yield* writer.continueAfter(before.spans.slice(ownAt));
    let lastEpoch: number;
    do {
      const block = yield* change.readBlock(offset, limitOffset);
      offset = block.endOffset;
      lastEpoch = leaderEpochAt(partition.replica, offset - 1);
      yield* writer.add(block);
    } while (
      offset < limitOffset &&
      (!writer.isAtBoundary || (writer.segmentCount < SEGMENTS_PER_CHANGE && beginsSegment()))
    );
    const spans = [...before.spans.slice(0, ownAt), ...(yield* writer.finish())];
    yield* change.commit(spans, { lastEpoch, atMs: node.host.ports.clock.nowMs() });
  }
}

/** Whether this node has led a partition without interruption since an epoch, and may still have to seal it. */
function isLedSince(node: BackupNode, partition: Partition, epoch: number | undefined): boolean {
  return epoch !== undefined && partition.leadingSinceEpoch === epoch && !isFinished(node, partition);
}

/**
 * Whether a partition is deleted, and a round can store its last records. A round cannot if the log starts after tiered
 * records that neither the index nor the latest point has, so the topic would wait for its final point forever.
 */
function isFinished(node: BackupNode, partition: Partition): boolean {
  return partition.config.isDeleted === true && unsealedTier(node, partition) === null;
}

function limitOf({ lastStableOffset, logStart }: Partition): number {
  return Math.min(lastStableOffset, logStart.pin?.endOffset ?? lastStableOffset);
}

/** Estimates the size of some offsets of a log without reading it. */
function sizeBetween({ replica, image: { restoreGaps } }: Partition, fromOffset: number, toOffset: number): number {
  if (fromOffset >= toOffset) return 0;
  let bytes = 0;
  for (const { baseOffset, endOffset, sizeBytes } of replica.log.segments()) {
    const from = Math.max(baseOffset, fromOffset, replica.logStartOffset);
    const count = countOffsets(restoreGaps, from, Math.min(endOffset, toOffset));
    if (count > 0) bytes += (sizeBytes * count) / countOffsets(restoreGaps, baseOffset, endOffset);
  }
  return bytes;
}
