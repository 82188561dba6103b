import type { PartitionLog } from "@chronik/wal";
import type { LogShadow, ShadowBatch } from "./log-shadow.ts";
import { keyOf, nameOf, type ObservedReplica, type PartitionKey } from "./observed.ts";
import { demand } from "./violation.ts";

/** Deletion state of one partition. */
interface Deletions {
  /** Highest log start offset that a deletion has produced on any replica. */
  startOffset: number;
  /** Highest start offset that was compared with the retention. Followers may apply a tiered start first. */
  checkedOffset: number;
  /** Highest offset below which a leader has removed records from its log, by deletion or by tiering. */
  removedOffset: number;
  /** Highest offset that a client has requested, or that the metadata of a tiered partition has rightly reached. */
  allowedOffset: number;
  /** Highest offset whose deletion was acknowledged to a client. */
  promisedOffset: number;
  /** Highest epoch in which any replica has led. */
  leaderEpoch: number;
  /** Of a tiered partition, since its last deletion. One that was proposed under them may still be committed. */
  readonly formerRetentions: Retention[];
  /** When each end of the log was first observed on any replica, in that order. */
  readonly arrivals: { readonly epoch: number; readonly endOffset: number; readonly atMs: number }[];
}

type Retention = ObservedReplica["config"]["retention"];

interface Observation {
  readonly removedOffset: number;
  readonly deletedOffset: number;
  readonly leadingEpoch: number | undefined;
  readonly retention: Retention;
  readonly tieredStartOffset: number;
}

interface Deletion {
  readonly partition: Deletions;
  readonly deletedOffset: number;
}

export const SHARE_STATE_TOPIC = "__share_group_state";

/**
 * Invariants of intentional record deletion:
 *
 * - Only records below the replica's high watermark are deleted.
 * - Only the leader initiates a deletion, and only on a client's request or because of retention. Internal topics are
 *   never deleted from, except that the share coordinator prunes its own. The share checks show if that loses state.
 * - A record expires only once its retention has passed since its arrival, in simulated time. Neither its timestamp nor
 *   any wall clock shortens that.
 * - An acknowledged deletion is permanent: every later leader has applied it too.
 */
export class DeletionInvariants {
  readonly #partitions = new Map<string, Deletions>();
  readonly #seen = new Map<ObservedReplica, Observation>();
  readonly #restoredTopics = new Set<string>();
  readonly #shadowOf: (log: PartitionLog) => LogShadow | undefined;
  readonly #clockRateMax: number;
  readonly #time: { readonly nowMs: number };

  /** @param clockRateMax The rate of the fastest monotonic clock in the run, by which a node measures age. */
  constructor(
    shadowOf: (log: PartitionLog) => LogShadow | undefined,
    time: { readonly nowMs: number },
    clockRateMax = 1,
  ) {
    this.#clockRateMax = clockRateMax;
    this.#time = time;
    this.#shadowOf = shadowOf;
  }

  /** Returns the offset below which records may have been deleted. */
  startOffset(key: PartitionKey): number {
    return this.#partition(keyOf(key)).startOffset;
  }

  /** Records a client's deletion request. */
  requested(key: PartitionKey, offset: number): void {
    const deletions = this.#partition(keyOf(key));
    deletions.allowedOffset = Math.max(deletions.allowedOffset, offset);
  }

  /** Allows any log start offset in a topic that is about to be restored. The restore check verifies the offsets. */
  restoring(topic: string): void {
    this.#restoredTopics.add(topic);
  }

  /** Records that a deletion was acknowledged to a client. */
  promised(key: PartitionKey, offset: number): void {
    const deletions = this.#partition(keyOf(key));
    deletions.promisedOffset = Math.max(deletions.promisedOffset, offset);
  }

  /** Forgets the replicas of a process that has exited. */
  stopped(replicas: Iterable<ObservedReplica>): void {
    for (const replica of replicas) this.#seen.delete(replica);
  }

  afterStep(node: number, replicas: Iterable<ObservedReplica>): void {
    for (const replica of replicas) {
      this.#noteArrival(replica);
      // A follower may learn its leader's log start offset before it applies the partition's first tiered start.
      const mayLag = replica.config.localRetention !== undefined && replica.leadingEpoch === undefined;
      const { tieredStartOffset = mayLag ? 0 : Number.POSITIVE_INFINITY } = replica.image;
      // The records of a tiered partition that leave its logs are not deleted.
      const removedOffset = this.#shadowOf(replica.replica.log)?.deletedOffset ?? 0;
      const deletedOffset = Math.min(removedOffset, tieredStartOffset);
      const before = this.#seen.get(replica);
      const { leadingEpoch } = replica;
      const { retention } = replica.config;
      const isSame = before?.removedOffset === removedOffset && before.leadingEpoch === leadingEpoch;
      if (isSame && before.retention === retention && before.tieredStartOffset === tieredStartOffset) continue;
      const partition = this.#partition(keyOf(replica.key));
      if (this.#restoredTopics.has(replica.topic)) this.requested(replica.key, Number.MAX_VALUE);
      if (replica.config.localRetention !== undefined && before !== undefined && before.retention !== retention) {
        partition.formerRetentions.push(before.retention);
      }
      if (leadingEpoch !== undefined && tieredStartOffset > partition.allowedOffset && tieredStartOffset < Infinity) {
        // The metadata deletes the records, and the logs follow later.
        const retentions = [retention, ...partition.formerRetentions.splice(0)];
        this.#requireExpired(node, replica, retentions, { partition, deletedOffset: tieredStartOffset });
        partition.allowedOffset = tieredStartOffset;
      }
      if (before !== undefined && removedOffset > Math.max(before.removedOffset, partition.removedOffset)) {
        // A node that stops applies a postponed deletion and resigns in one step.
        demand(
          (leadingEpoch ?? before.leadingEpoch) !== undefined,
          "a follower deletes records before its leader",
          () => `${nameOf(node, replica)}: ${removedOffset}`,
        );
        partition.removedOffset = removedOffset;
      }
      if (before !== undefined && deletedOffset > before.deletedOffset) {
        this.#deleted(node, replica, { partition, deletedOffset });
      }
      if (leadingEpoch !== undefined && leadingEpoch !== before?.leadingEpoch) {
        const logStartOffset = Math.min(replica.replica.log.logStartOffset, tieredStartOffset);
        // A replica that has emptied its log for an election starts after the sealed records, and its followers follow.
        const emptiedOffset = Math.min(replica.replica.log.logStartOffset, replica.image.sealed?.endOffset ?? 0);
        partition.removedOffset = Math.max(partition.removedOffset, emptiedOffset);
        // A deposed leader that learns of its election late cannot delete or commit anything.
        const isDeposed = leadingEpoch < partition.leaderEpoch;
        partition.leaderEpoch = Math.max(partition.leaderEpoch, leadingEpoch);
        demand(
          isDeposed || logStartOffset >= partition.promisedOffset,
          "deleted records reappear",
          () =>
            `${nameOf(node, replica)} leads with start offset ${logStartOffset}, expected ${partition.promisedOffset}`,
        );
      }
      this.#seen.set(replica, { removedOffset, deletedOffset, leadingEpoch, retention, tieredStartOffset });
    }
  }

  #noteArrival({ key, replica }: ObservedReplica): void {
    const last = this.#shadowOf(replica.log)?.batches.at(-1);
    if (last === undefined) return;
    const { arrivals } = this.#partition(keyOf(key));
    const { leaderEpoch: epoch, lastOffset } = last;
    if (lastOffset < (arrivals.findLast((each) => each.epoch === epoch)?.endOffset ?? 0)) return;
    arrivals.push({ epoch, endOffset: lastOffset + 1, atMs: this.#time.nowMs });
  }

  #ageMs(key: PartitionKey, { leaderEpoch, lastOffset }: ShadowBatch): number {
    const { nowMs } = this.#time;
    const { arrivals } = this.#partition(keyOf(key));
    return (
      nowMs - (arrivals.find(({ epoch, endOffset }) => epoch >= leaderEpoch && endOffset > lastOffset)?.atMs ?? nowMs)
    );
  }

  #deleted(node: number, replica: ObservedReplica, deletion: Deletion): void {
    const { partition, deletedOffset } = deletion;
    demand(
      deletedOffset <= replica.highWatermark,
      "uncommitted records are deleted",
      () => `${nameOf(node, replica)} starts at ${deletedOffset}, and ${replica.highWatermark} are committed`,
    );
    partition.startOffset = Math.max(partition.startOffset, deletedOffset);
    // A tiered start is checked when a leader applies it, because the leader's clock and log have decided it.
    const awaitsLeader = replica.leadingEpoch === undefined && replica.image.tieredStartOffset !== undefined;
    if (deletedOffset <= partition.checkedOffset || awaitsLeader) return;
    this.#requireExpired(node, replica, [replica.config.retention], deletion);
    partition.checkedOffset = deletedOffset;
  }

  #requireExpired(node: number, replica: ObservedReplica, retentions: readonly Retention[], deletion: Deletion): void {
    const { partition, deletedOffset } = deletion;
    const { topic } = replica;
    const keptFrom = Math.max(partition.checkedOffset, partition.allowedOffset);
    const range = { from: keptFrom, to: deletedOffset };
    const reasons = retentions.map((retention) => this.#keptBatch(replica, retention, range));
    const wrong = deletedOffset <= keptFrom || reasons.includes(null) ? null : reasons[0]!;
    demand(
      topic === SHARE_STATE_TOPIC || (wrong === null && !topic.startsWith("__")),
      "retained records are deleted",
      () => `${nameOf(node, replica)} starts at ${deletedOffset}; ${wrong ?? "internal topics must be retained"}`,
    );
  }

  /**
   * Describes the first batch in the range that retention should have kept. Returns null if there is none, or if the
   * log is not fully known.
   */
  #keptBatch(
    { key, replica }: ObservedReplica,
    retention: Retention,
    { from, to }: { from: number; to: number },
  ): string | null {
    const shadow = this.#shadowOf(replica.log);
    if (shadow?.endOffset !== replica.logEndOffset) return null;
    let bytesAfter = 0;
    let kept: ShadowBatch | null = null;
    for (const batch of shadow.batches.toReversed()) {
      if (batch.lastOffset < from) break;
      const isDeleted = batch.lastOffset < to;
      const isSurplus = retention !== null && bytesAfter >= retention.sizeBytes;
      const isOld = () => retention !== null && this.#ageMs(key, batch) * this.#clockRateMax >= retention.ageMs;
      if (isDeleted && !isSurplus && !isOld()) kept = batch;
      bytesAfter += batch.sizeBytes;
    }
    if (kept === null) return null;
    const ageMs = this.#ageMs(key, kept);
    return `offset ${kept.baseOffset} arrived ${ageMs} ms ago, with retention ${JSON.stringify(retention)}`;
  }

  #partition(key: string): Deletions {
    return this.#partitions.getOrInsertComputed(key, () => {
      const offsets = { startOffset: 0, checkedOffset: 0, removedOffset: 0, allowedOffset: 0, promisedOffset: 0 };
      return { ...offsets, leaderEpoch: -1, formerRetentions: [], arrivals: [] };
    });
  }
}
