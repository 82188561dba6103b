import type { Compression } from "@chronik/kafka-protocol";
import type { TimerHandle } from "@chronik/wal";
import { isCorruptBatch } from "@chronik/wal/internal";
import type { ExpiryTime } from "../../controller/index.ts";
import type { BatchJobRunner, Clock, Logger, Random, Timers } from "../../ports.ts";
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
  readonly timers: Timers;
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

/**
 * Compacts the logs of this node's leader and follower replicas, one at a time, dirtiest first. Works in slices of a
 * few milliseconds to keep the event loop responsive.
 */
export class LogCleaner {
  readonly #init: LogCleanerInit;
  readonly #hash: KeyHash;
  /** Partitions that failed since the last backoff. They are retried after the next one. */
  readonly #failed = new Set<Partition>();
  #compaction: LogCompaction | null = null;
  #timer: TimerHandle | null = null;
  /** Time of the last checkpoint request. */
  #checkpointMs = Number.NEGATIVE_INFINITY;
  #stopped = false;

  constructor(init: LogCleanerInit) {
    const word = () => init.random.below(2 ** 32);
    this.#init = init;
    this.#hash = new KeyHash([word(), word(), word(), word()]);
  }

  start(): void {
    this.#later(this.#init.backoffMs, () => this.#scan());
  }

  /** Stops the cleaner and discards uncommitted output. */
  stop(): void {
    this.#stopped = true;
    this.#timer?.cancel();
    this.#compaction?.abort();
  }

  /**
   * Starts a pass over a log now, regardless of its dirty ratio and of `min.compaction.lag.ms`. Returns false if
   * another pass is running or a backup reads the log. `done` is not called if the cleaner stops first.
   *
   * @param endOffset A segment boundary, at or below both the last stable offset and the end of the replaceable range.
   */
  compactNow(partition: Partition, endOffset: number, done: (error: Error | null) => void): boolean {
    if (this.#compaction !== null || this.#stopped || endOffset > compactableEndOffset(partition)) return false;
    this.#timer?.cancel();
    this.#begin(partition, { endOffset }, done);
    return true;
  }

  /** Finds the next log to compact. */
  #scan(): void {
    const partitions = [...this.#init.partitions()].filter(({ config }) => config.compaction !== null);
    let best: { readonly partition: Partition; readonly dirtiness: Dirtiness } | null = null;
    let next = 0;
    let isCheckpointDue = false;
    const some = () => {
      for (const end = Math.min(next + CHECKS_PER_TURN, partitions.length); next < end; next++) {
        const partition = partitions[next]!;
        if (this.#failed.has(partition)) continue;
        const dirtiness = this.#guarded(partition, dirtinessOf);
        if (dirtiness === null) isCheckpointDue ||= this.#guarded(partition, awaitsCheckpoint) === true;
        if (dirtiness !== null && dirtiness.ratio > (best?.dirtiness.ratio ?? -1)) best = { partition, dirtiness };
      }
      if (next < partitions.length) this.#later(PAUSE_MS, some);
      // A backup may have pinned the log since it was checked.
      else if (best !== null && best.dirtiness.endOffset > compactableEndOffset(best.partition)) this.start();
      else if (best !== null) this.#begin(best.partition, best.dirtiness);
      else {
        this.#failed.clear();
        if (isCheckpointDue) this.#awaitCheckpoint();
        else this.start();
      }
    };
    some();
  }

  /** Requests a checkpoint because a log cannot be compacted without one. */
  #awaitCheckpoint(): void {
    const nowMs = this.#init.clock.monotonicMs();
    if (nowMs - this.#checkpointMs < CHECKPOINT_INTERVAL_MS) return this.start();
    this.#checkpointMs = nowMs;
    SIMULATION: globalThis.chronikSometimes?.("the log cleaner asks for a checkpoint");
    this.#init.checkpoint((error) => {
      // A pass that `compactNow` has started schedules the next scan itself.
      if (this.#compaction !== null) return;
      if (error === null) this.#later(PAUSE_MS, () => this.#scan());
      else this.start();
    });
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
    this.#init.logger.warn("log compaction failed and will be retried", fields);
  }

  #begin(
    partition: Partition,
    { endOffset }: Pick<Dirtiness, "endOffset">,
    done?: (error: Error | null) => void,
  ): void {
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
    this.#compaction = compaction;
    replica.compacted.isRunning = true;
    const { sizeBytes } = replica.log;
    this.#slice(compaction, (error) => {
      this.#compaction = null;
      replica.compacted.isRunning = false;
      const fields = { topic: partition.topic, partition: partition.key.partition };
      if (error === null) {
        SIMULATION: globalThis.chronikSometimes?.("a log is compacted");
        const { sizeBytes: sizeBytesAfter } = replica.log;
        this.#init.logger.debug("log compacted", { ...fields, endOffset, sizeBytes, sizeBytesAfter });
        const { firstOffset } = compaction.unreadable;
        if (firstOffset !== null) this.#init.logger.warn(UNREADABLE, { ...fields, firstOffset });
      } else {
        this.#postpone(partition, error);
      }
      this.#later(PAUSE_MS, () => this.#scan());
      done?.(error);
    });
  }

  /** Works for a few milliseconds, then schedules the next slice. */
  #slice(compaction: LogCompaction, done: (error: Error | null) => void): void {
    if (this.#stopped) return;
    const { clock } = this.#init;
    const endMs = clock.monotonicMs() + SLICE_MS_MAX;
    const end = (error: Error | null) => {
      if (error !== null) compaction.abort();
      if (!this.#stopped) done(error);
    };
    const resume = (error: Error | null) => (error === null ? this.#slice(compaction, done) : end(error));
    let progress: Progress = "more";
    try {
      for (let steps = 0; progress === "more" && steps < SLICE_STEPS_MAX; steps++) {
        progress = compaction.step(resume);
        if (clock.monotonicMs() >= endMs) break;
      }
    } catch (error) {
      return end(error as Error);
    }
    if (progress === "more") this.#later(PAUSE_MS, () => this.#slice(compaction, done));
    else if (progress === "finished") end(null);
  }

  #later(delayMs: number, work: () => void): void {
    if (this.#stopped) return;
    this.#timer?.cancel();
    this.#timer = this.#init.timers.set(delayMs, work);
  }
}
