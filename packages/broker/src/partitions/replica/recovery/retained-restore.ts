import { type Done, type PartitionLog, type RetainedCopy, type TimerHandle, WalError } from "@chronik/wal";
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
    if (retained?.isPending) {
      this.#timer = this.#init.timers.set(POLL_MS, () => this.#step());
      return;
    }
    const newestFirst = (retained?.copies ?? []).toSorted((one, other) => other.lastEpoch - one.lastEpoch);
    for (const copy of newestFirst) {
      if (this.#rejected.has(copy)) continue;
      try {
        if (this.#advance(copy, (error) => this.#stepEnded(copy, error))) return;
      } catch (error) {
        // Giving up would offer a shorter log than this replica has.
        if (error instanceof WalError && error.retriable) return this.#stepEnded(copy, error);
        this.#reject(copy, error as Error);
      }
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
    if (!isEmpty && copy.lastEpoch < log.lastEpoch) return false;
    if (isEmpty && logEndOffset < copyStart) {
      // Deleted batches may be corrupt. If the next batch is, they are copied, so that fewer offsets are reused.
      const startOffset = copy.findStart() ?? copy.firstOffset;
      if (logEndOffset < startOffset && startOffset <= copyStart) {
        replica.resetTo(startOffset, done);
        return true;
      }
    }
    if (!isEmpty && logEndOffset > copyStart && copy.epochAt(logEndOffset - 1) !== log.lastEpoch) return false;
    // The first batch may begin with deleted records, which must not become visible again.
    if (logStartOffset < Math.min(copyStart, logEndOffset)) {
      log.deleteBefore(Math.min(copyStart, logEndOffset), done);
      return true;
    }
    const batches = copy.read(logEndOffset);
    if (batches.length === 0) return false;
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
