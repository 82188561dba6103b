import { type Done, type PartitionLog, type RetainedCopy, type TimerHandle, WalError } from "@chronik/wal";
import { assert } from "@chronik/wal/internal";
import type { Logger, Timers } from "../../../ports.ts";
import { ReplicaState } from "../log/replica-state.ts";

/** Delay before an append is retried that the log rejected for lack of space. */
const RETRY_MS = 1000;
/** Interval between checks whether the reset that retains a copy has been applied. */
const POLL_MS = 20;

export interface RetainedRestoreInit {
  readonly replica: ReplicaState;
  readonly timers: Pick<Timers, "set">;
  readonly logger: Pick<Logger, "warn">;
}

/** Extends a log that no replica is using with the intact batches of its retained copies. For offline repair. */
export function restoreRetained(
  log: PartitionLog,
  ports: Omit<RetainedRestoreInit, "replica">,
  done: () => void,
): void {
  new RetainedRestore({ ...ports, replica: new ReplicaState(log) }, done);
}

/**
 * Extends a log with the intact batches of its retained copies, as a follower extends it with the batches of a leader.
 *
 * Invariants:
 * - A copy is used only if it agrees with the end of the log, so the result is a prefix of some leader's log.
 * - The end offset of the log never decreases.
 * - The copies are only read. A restore can be interrupted at any point and repeated.
 */
export class RetainedRestore {
  readonly #init: RetainedRestoreInit;
  readonly #done: () => void;
  /** Copies that cannot be read or appended. */
  readonly #rejected = new Set<RetainedCopy>();
  #source: RetainedCopy | null = null;
  #timer: TimerHandle;
  #state: "running" | "finished" | "canceled" = "running";
  #hasWaited = false;

  /** Starts on a later turn. Calls `done` when no copy extends the log further and all appends are durable. */
  constructor(init: RetainedRestoreInit, done: () => void) {
    this.#init = init;
    this.#done = done;
    this.#timer = init.timers.set(0, () => this.#step());
  }

  get isFinished(): boolean {
    return this.#state === "finished";
  }

  /** Stops changing the log. `done` is not called. */
  cancel(): void {
    this.#state = "canceled";
    this.#timer.cancel();
  }

  #step(): void {
    const { log } = this.#init.replica;
    const retained = log.state === "online" ? log.retained : undefined;
    // A failed log has just been reset, and its segments appear as a copy only once that reset has been applied. If the
    // restore finished before then, the replica would offer a log without their records.
    if (retained?.isPending) {
      this.#timer = this.#init.timers.set(POLL_MS, () => this.#step());
      return;
    }
    // An older copy may end with records that a later leader has replaced. If those were appended first, the newer copy
    // would disagree with the end of the log, and none of its records could be restored.
    const newestFirst = (retained?.copies ?? []).toSorted((one, other) => other.lastEpoch - one.lastEpoch);
    for (const copy of newestFirst) {
      if (this.#rejected.has(copy)) continue;
      const { logEndOffset } = log;
      try {
        if (!this.#advance(copy, (error) => this.#stepEnded(copy, error))) continue;
      } catch (error) {
        // The log cannot take more now, for example on a full disk. If the copy were rejected for that, the replica
        // would offer a shorter log than it has, and the election could lose intact batches. So the step is retried.
        if (error instanceof WalError && error.retriable) return this.#stepEnded(copy, error);
        this.#reject(copy, error as Error);
        continue;
      }
      assert(log.state !== "online" || log.logEndOffset >= logEndOffset, "a restore never shortens a log");
      return;
    }
    this.#state = "finished";
    this.#done();
  }

  /** Starts one change of the log. Returns false, and does not call `done`, if the copy has nothing to add. */
  #advance(copy: RetainedCopy, done: Done): boolean {
    const { replica } = this.#init;
    const { log } = replica;
    const { logStartOffset, logEndOffset } = log;
    const isEmpty = logStartOffset === logEndOffset;
    const copyStart = copy.manifest.logStartOffset;
    // The log already has a batch of a later leader than any in this copy. Whatever the copy has beyond the log's end
    // was not in that leader's log at these offsets, and appending it would make the epochs decrease.
    if (!isEmpty && copy.lastEpoch < log.lastEpoch) return false;
    if (isEmpty && logEndOffset < copyStart) {
      // The copy's first segment may begin with deleted batches. If one of them is corrupt, reading from there would
      // stop before the intact records after it, so the log starts at the batch that contains the copy's start offset.
      // If that batch is itself corrupt, the deleted batches are copied after all: they move the log's end forward, so
      // that this replica, if elected, reuses fewer offsets that clients have already seen.
      const startOffset = copy.findStart() ?? copy.firstOffset;
      if (logEndOffset < startOffset && startOffset <= copyStart) {
        replica.resetTo(startOffset, done);
        return true;
      }
    }
    // The log's last record and the copy's record at that offset may come from different leaders. The two histories
    // have then diverged, and continuing one with the other would produce a log that no leader ever had (KIP-101).
    if (!isEmpty && logEndOffset > copyStart && copy.epochAt(logEndOffset - 1) !== log.lastEpoch) return false;
    // Batches are copied whole, so an earlier step may have appended records below the copy's start offset. They had
    // been deleted, and consumers would read them again if this replica were elected. So the log start follows them.
    if (logStartOffset < Math.min(copyStart, logEndOffset)) {
      log.deleteBefore(Math.min(copyStart, logEndOffset), done);
      return true;
    }
    const batches = copy.read(logEndOffset);
    if (batches.length === 0) return false;
    // The log may hold a key from another source, while compaction has removed that key's tombstone from this copy.
    // Joining the two would bring the key back. Once it knows of the new source, the replica rejects such batches.
    if (copy !== this.#source) replica.followsRetainedCopy();
    this.#source = copy;
    replica.appendAsFollower(batches, done);
    return true;
  }

  #stepEnded(copy: RetainedCopy, error: Error | null): void {
    if (this.#state !== "running") return;
    const mustWait = error instanceof WalError && error.retriable;
    if (mustWait && !this.#hasWaited) {
      this.#hasWaited = true;
      const fields = { directory: copy.directory, reason: error.message };
      this.#init.logger.warn("restoring the retained copy of a log has stalled; free some disk space", fields);
    }
    if (error !== null && !mustWait) this.#reject(copy, error);
    this.#timer = this.#init.timers.set(mustWait ? RETRY_MS : 0, () => this.#step());
  }

  #reject(copy: RetainedCopy, error: Error): void {
    this.#rejected.add(copy);
    const offset = this.#init.replica.logEndOffset;
    const fields = { directory: copy.directory, offset, reason: error.message };
    this.#init.logger.warn("cannot restore the rest of the retained copy of a log", fields);
  }
}
