import type { Compression } from "@chronik/kafka-protocol";
import { isCorruptBatch, type Scope, sleep, type Task, TaskSlot, wait } from "@chronik/wal/internal";
import type { ExpiryTime } from "../../controller/index.ts";
import type { BatchJobRunner, Clock, Logger, Random } from "../../ports.ts";
import type { Partition } from "../replica/partition.ts";
import { awaitsCheckpoint, compactableEndOffset, type Dirtiness, dirtinessOf, type RecordAges } from "./dirtiness.ts";
import { KeyHash } from "./key-hash.ts";
import { LogCompaction, type Progress } from "./log-compaction.ts";

/** Maximum time the event loop is blocked per slice. A single large batch can exceed it. */
const SLICE_MS_MAX = 2;
/** Also bounds a slice by steps, because a simulated clock does not advance during one. */
const SLICE_STEPS_MAX = 8;
/** Pause between slices, for other work. */
const PAUSE_MS = 4;
/** Minimum interval between checkpoint requests. */
const CHECKPOINT_INTERVAL_MS = 5000;
/** Number of partitions checked per event loop turn. */
const CHECKS_PER_TURN = 250;

const UNREADABLE =
  "log compaction kept records that cannot be decoded; consumers cannot read them either. Delete them with " +
  "chronik topics trim, or seek past them";

export interface LogCleanerInit {
  readonly partitions: () => Iterable<Partition>;
  /** Checkpoints all logs. Only segments covered by a checkpoint may be compacted. */
  readonly checkpoint: (done: (error: Error | null) => void) => void;
  readonly clock: Clock;
  /** Tells which tombstones have expired. */
  readonly retentionTime: ExpiryTime;
  readonly ages: RecordAges;
  readonly random: Random;
  readonly compression: Compression;
  /** See `LogCompactionInit.thread`. */
  readonly thread?: BatchJobRunner | undefined;
  readonly logger: Logger;
  /** `log.cleaner.dedupe.buffer.size`. */
  readonly keyBytesMax: number;
  /** `log.cleaner.backoff.ms`. */
  readonly backoffMs: number;
}

/** How a slice has ended. With `waits`, what the compaction waited for has completed. */
interface SliceEnd {
  readonly progress: Progress;
  readonly error: Error | null;
}

/**
 * Compacts the logs of this node's leader and follower replicas, one at a time, dirtiest first. Works in slices of a
 * few milliseconds to keep the event loop responsive.
 */
export class LogCleaner {
  /** For the metrics. The last two describe the most recent search for the dirtiest log. */
  readonly stats = { passes: 0, failures: 0, durationMs: 0, pendingLogs: 0, dirtyRatioMax: 0 };
  readonly #init: LogCleanerInit;
  readonly #hash: KeyHash;
  /** Partitions that failed since the last backoff. They are retried after the next one. */
  readonly #failed = new Set<Partition>();
  /** Null until the cleaner runs. */
  #work: TaskSlot | null = null;
  #isCompacting = false;
  /** Time of the last checkpoint request. */
  #checkpointMs = Number.NEGATIVE_INFINITY;

  constructor(init: LogCleanerInit) {
    const word = () => init.random.below(2 ** 32);
    this.#init = init;
    this.#hash = new KeyHash([word(), word(), word(), word()]);
  }

  /** Compacts logs until the scope closes, which discards uncommitted output. */
  runIn(scope: Scope): void {
    this.#work = new TaskSlot(scope);
    this.#work.start(this.#cleanAfter(this.#init.backoffMs));
  }

  /**
   * Starts a pass over a log now, regardless of its dirty ratio and of `min.compaction.lag.ms`. Returns false if
   * another pass is running or a backup reads the log. `done` is not called if the cleaner stops first.
   *
   * @param endOffset A segment boundary, at or below both the last stable offset and the end of the replaceable range.
   */
  compactNow(partition: Partition, endOffset: number, done: (error: Error | null) => void): boolean {
    if (!this.#work?.isRunning || this.#isCompacting || endOffset > compactableEndOffset(partition)) return false;
    this.#work.start(this.#compactAndContinue(partition, endOffset, done));
    return true;
  }

  *#compactAndContinue(partition: Partition, endOffset: number, done: (error: Error | null) => void): Task {
    done(yield* this.#compact(partition, endOffset));
    yield* this.#cleanAfter(PAUSE_MS);
  }

  *#cleanAfter(delayMs: number): Task {
    yield* sleep(delayMs);
    for (;;) {
      const mayHaveMore = yield* this.#cleanNext();
      yield* sleep(mayHaveMore ? PAUSE_MS : this.#init.backoffMs);
    }
  }

  /** Compacts the dirtiest log, or requests the checkpoint that a log waits for. Returns false to back off. */
  *#cleanNext(): Task<boolean> {
    const partitions = [...this.#init.partitions()].filter(({ config }) => config.compaction !== null);
    let best: { readonly partition: Partition; readonly dirtiness: Dirtiness } | null = null;
    let isCheckpointDue = false;
    let pendingLogs = 0;
    for (const [at, partition] of partitions.entries()) {
      if (at > 0 && at % CHECKS_PER_TURN === 0) yield* sleep(PAUSE_MS);
      if (this.#failed.has(partition)) continue;
      const dirtiness = this.#guarded(partition, dirtinessOf);
      if (dirtiness === null) isCheckpointDue ||= this.#guarded(partition, awaitsCheckpoint) === true;
      else if (dirtiness.ratio > (best?.dirtiness.ratio ?? -1)) best = { partition, dirtiness };
      if (dirtiness !== null) pendingLogs++;
    }
    this.stats.pendingLogs = pendingLogs;
    this.stats.dirtyRatioMax = best?.dirtiness.ratio ?? 0;
    if (best === null) {
      this.#failed.clear();
      return isCheckpointDue && (yield* this.#checkpoint());
    }
    // A backup may have pinned the log since it was checked.
    if (best.dirtiness.endOffset > compactableEndOffset(best.partition)) return false;
    yield* this.#compact(best.partition, best.dirtiness.endOffset);
    return true;
  }

  /** Requests a checkpoint because a log cannot be compacted without one. Returns whether one was written. */
  *#checkpoint(): Task<boolean> {
    const nowMs = this.#init.clock.monotonicMs();
    if (nowMs - this.#checkpointMs < CHECKPOINT_INTERVAL_MS) return false;
    this.#checkpointMs = nowMs;
    SIMULATION: globalThis.chronikSometimes?.("the log cleaner asks for a checkpoint");
    return yield* wait<boolean>((done) => this.#init.checkpoint((error) => done(error === null)));
  }

  /** Runs `check`. If the log cannot be read, postpones the partition and returns null. */
  #guarded<Result>(partition: Partition, check: (partition: Partition, ages: RecordAges) => Result): Result | null {
    try {
      return check(partition, this.#init.ages);
    } catch (error) {
      this.#postpone(partition, error as Error);
      return null;
    }
  }

  /** The log is unchanged. If it is unreadable, its partition has already been notified. */
  #postpone(partition: Partition, error: Error): void {
    const fields = { topic: partition.topic, partition: partition.key.partition, reason: error.message };
    this.#failed.add(partition);
    // The repair reports it.
    if (isCorruptBatch(error)) return;
    this.stats.failures++;
    this.#init.logger.warn("log compaction failed and will be retried", fields);
  }

  /** Makes one pass over a log, and returns the error that has ended it, if any. */
  *#compact(partition: Partition, endOffset: number): Task<Error | null> {
    const { clock, retentionTime, compression, thread, keyBytesMax } = this.#init;
    const { replica, config } = partition;
    const deleteRetentionMs = config.compaction?.deleteRetentionMs ?? 0;
    const compaction = new LogCompaction({
      replica,
      endOffset,
      segmentBytes: config.rollBytes ?? config.segmentBytes,
      keyBytesMax,
      hash: this.#hash,
      compression,
      thread,
      rules: {
        nowMs: retentionTime.nowMs(deleteRetentionMs),
        stampMs: clock.nowMs(),
        deleteRetentionMs,
        // Evaluated per segment group, because a replica may be added during the pass.
        get tombstonesMayGo() {
          return partition.isr.length === partition.image.replicas.length;
        },
      },
    });
    const { sizeBytes } = replica.log;
    const startMs = clock.monotonicMs();
    let error: Error | null;
    this.#isCompacting = true;
    replica.compacted.isRunning = true;
    try {
      error = yield* this.#runInSlices(compaction);
    } finally {
      // Discards the uncommitted output of a pass that has failed or was canceled.
      compaction.abort();
      this.#isCompacting = false;
      replica.compacted.isRunning = false;
    }
    if (error !== null) {
      this.#postpone(partition, error);
      return error;
    }
    SIMULATION: globalThis.chronikSometimes?.("a log is compacted");
    this.stats.passes++;
    this.stats.durationMs += clock.monotonicMs() - startMs;
    const fields = { topic: partition.topic, partition: partition.key.partition };
    const { sizeBytes: sizeBytesAfter } = replica.log;
    this.#init.logger.debug("log compacted", { ...fields, endOffset, sizeBytes, sizeBytesAfter });
    const { firstOffset } = compaction.unreadable;
    if (firstOffset !== null) this.#init.logger.warn(UNREADABLE, { ...fields, firstOffset });
    return null;
  }

  *#runInSlices(compaction: LogCompaction): Task<Error | null> {
    for (;;) {
      const { progress, error } = yield* wait<SliceEnd>((done) => this.#slice(compaction, done));
      if (error !== null || progress === "finished") return error;
      if (progress === "more") yield* sleep(PAUSE_MS);
    }
  }

  /** Works for a few milliseconds, or until the compaction has to wait. */
  #slice(compaction: LogCompaction, done: (end: SliceEnd) => void): void {
    const { clock } = this.#init;
    const endMs = clock.monotonicMs() + SLICE_MS_MAX;
    let progress: Progress = "more";
    try {
      for (let steps = 0; progress === "more" && steps < SLICE_STEPS_MAX; steps++) {
        progress = compaction.step((error) => done({ progress: "waits", error }));
        if (clock.monotonicMs() >= endMs) break;
      }
    } catch (error) {
      return done({ progress, error: error as Error });
    }
    if (progress !== "waits") done({ progress, error: null });
  }
}
