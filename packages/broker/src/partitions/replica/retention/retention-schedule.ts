import { fork, sleep, type Task, wait } from "@chronik/wal/internal";
import type { Logger, Timers } from "../../../ports.ts";
import type { Partition } from "../partition.ts";
import type { Arrivals } from "./arrivals.ts";
import type { RetentionLimit } from "./retention.ts";

/** Number of partitions checked per event loop turn. */
const PARTITIONS_PER_TURN = 100;
/** Number of deletions per check that are logged at level info. The rest are logged at debug and summarized. */
const LINES_PER_CHECK = 100;

export interface RetentionLimits {
  /** Finds the limit of a partition that this node leads. Calls `done` once, possibly synchronously. */
  limitOf(partition: Partition, done: (limit: RetentionLimit) => void): void;
}

export interface RetentionScheduleOptions {
  readonly limits: RetentionLimits;
  readonly partitions: () => Iterable<Partition>;
  readonly arrivals: Pick<Arrivals, "update" | "expiry">;
  /** Called at the end of each check. */
  readonly onChecked: () => void;
  readonly isDiskFull: () => boolean;
  /** Default: the timers of the scope. */
  readonly expirationTimers: Timers | undefined;
  readonly logger: Logger;
  /** `log.retention.check.interval.ms` */
  readonly intervalMs: number;
}

/**
 * Periodically applies retention to the partitions that this node leads, a few per event loop turn, and logs each
 * deletion. It marks the arrival of new records on followers too, which may lead later.
 */
export class RetentionSchedule {
  readonly #options: RetentionScheduleOptions;
  /** Deletions in the current check. */
  #deletionCount = 0;
  /** Warnings in the current check. */
  #warningCount = 0;
  /** The partitions whose limit is being read. */
  readonly #waiting = new Set<Partition>();

  constructor(options: RetentionScheduleOptions) {
    this.#options = options;
  }

  *run(): Task {
    const { partitions, arrivals, expirationTimers, intervalMs, onChecked } = this.#options;
    for (;;) {
      yield* sleep(intervalMs, expirationTimers);
      for (const [at, partition] of [...partitions()].entries()) {
        if (at > 0 && at % PARTITIONS_PER_TURN === 0) yield* sleep(0, expirationTimers);
        arrivals.update(partition);
        // A limit that is slow to read must not delay the other partitions.
        if (partition.leadingEpoch !== undefined && !this.#waiting.has(partition)) yield* fork(this.#check(partition));
      }
      this.#logSummary();
      onChecked();
    }
  }

  *#check(partition: Partition): Task {
    this.#waiting.add(partition);
    const limit = yield* wait<RetentionLimit>((done) => this.#options.limits.limitOf(partition, done));
    this.#waiting.delete(partition);
    if (partition.leadingEpoch !== undefined) this.#deleteExpired(partition, limit);
  }

  #deleteExpired(partition: Partition, limit: RetentionLimit): void {
    const { config, topic, key } = partition;
    const expiry = (ageMs: number) => this.#options.arrivals.expiry(partition, ageMs);
    if (partition.logStart.isTiered) return partition.tier.applyRetention(partition, expiry, limit);
    if (config.retention === null) return;
    const { ageMs, sizeBytes } = config.retention;
    const deletion = partition.logStart.deleteExpired(expiry(ageMs), limit);
    if (deletion === null) return this.#warnOfLargeSegment(partition, sizeBytes);
    const reason = { age: `older than retention.ms=${ageMs}`, size: `more than retention.bytes=${sizeBytes}` };
    const level = this.#deletionCount++ < LINES_PER_CHECK ? "info" : "debug";
    this.#options.logger[level]("records deleted by retention", {
      topic,
      partition: key.partition,
      firstOffset: deletion.from,
      lastOffset: deletion.to - 1,
      reason: deletion.reasons.map((each) => reason[each]).join(", "),
    });
  }

  /** Explains why a lower `retention.bytes` does not relieve a full disk. */
  #warnOfLargeSegment({ topic, key, replica }: Partition, retentionBytes: number): void {
    const { sizeBytes } = replica.log;
    if (sizeBytes <= retentionBytes || !this.#options.isDiskFull()) return;
    const [oldest] = replica.log.segments();
    if (oldest === undefined || sizeBytes - oldest.sizeBytes >= retentionBytes) return;
    if (this.#warningCount++ >= LINES_PER_CHECK) return;
    this.#options.logger.warn(
      "retention.bytes frees no space: the oldest segment has records that it must keep; lower it, or trim the topic",
      { topic, partition: key.partition, sizeBytes, retentionBytes, segmentEndOffset: oldest.endOffset },
    );
  }

  #logSummary(): void {
    const count = this.#deletionCount - LINES_PER_CHECK;
    this.#deletionCount = 0;
    this.#warningCount = 0;
    if (count <= 0) return;
    this.#options.logger.info(
      "records of more partitions deleted by retention; set the log level to debug to list them",
      { count },
    );
  }
}
