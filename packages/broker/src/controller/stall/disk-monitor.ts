/**
 * Detects that this node's disk has stalled, by polling the writes that acknowledgments wait for.
 *
 * - A disk is *slow* while a write has been in flight for a quarter of the limit.
 * - It is *stalled* from when a write has reached the limit until a probe is prompt, which means that it completes
 *   without the disk becoming slow. A disk whose writes each take a little longer than the limit thus stays stalled.
 *
 * Time counts only while this process runs and its thread pool is not backlogged. After a pause, the timer may fire
 * before the completion of a write that ended long ago, so a late check counts as two intervals at most.
 */
import { type PendingWrite, sleep, type Task } from "@chronik/wal/internal";
import type { Clock, Logger } from "../../ports.ts";

/** Bounds the limit for `broker.session.timeout.ms` values that are accepted only for compatibility. */
const LIMIT_MS_MIN = 500;
const CHECK_MS_MAX = 250;
const IDLE_CHECK_MS_MAX = 1000;
/** Bounds the probes that pile up while writes wait for disk space or for a thread. */
const PROBES_MAX = 4;

type Done = (error: Error | null) => void;

export interface DiskMonitorOptions {
  /** `broker.session.timeout.ms` */
  readonly limitMs: number;
  readonly wal: { pendingWrites(): readonly PendingWrite[]; probe(done: Done): void };
  readonly raftLog: { readonly pendingWrite: PendingWrite | null; probe(done: Done): void };
  readonly disk: { isBacklogged?(): boolean };
  readonly clock: Pick<Clock, "monotonicMs">;
  readonly logger: Logger;
}

/** A disk that has stalled, or has not been healthy for long enough since. */
export interface DiskStall {
  /** The directory in which a write did not complete. */
  readonly directory: string;
  /** Whether the disk completes writes again, and the node waits to see that it continues to. */
  readonly isRecovering: boolean;
  /** Whether the cluster has moved this node's partitions to other in-sync replicas, as far as there were any. */
  readonly isFailedOver: boolean;
  /** One sentence with these facts. */
  readonly description: string;
}

interface Wait extends PendingWrite {
  readonly sinceMs: number;
}

export class DiskMonitor {
  readonly limitMs: number;
  /** A write that takes this long is slow. */
  readonly slowMs: number;
  /** Called after each check. */
  onCheck: () => void = () => {};
  /** Returns whether to keep probing a disk that is not stalled, to measure {@link healthyMs}. */
  wantsProbes: () => boolean = () => false;
  readonly #options: DiskMonitorOptions;
  readonly #checkMs: number;
  #isRunning = false;
  #checkedMs = 0;
  /** The time that counts. The following times are on this clock. */
  #nowMs = 0;
  #waits: readonly Wait[] = [];
  #lastSlowMs = Number.NEGATIVE_INFINITY;
  #lastStalledMs = Number.NEGATIVE_INFINITY;
  #healthySinceMs: number | null = null;
  #isStalled = false;
  #directory: string | null = null;
  #probes = 0;

  constructor(options: DiskMonitorOptions) {
    this.#options = options;
    this.limitMs = Math.max(LIMIT_MS_MIN, options.limitMs);
    this.slowMs = this.limitMs / 4;
    this.#checkMs = Math.min(CHECK_MS_MAX, this.slowMs / 2);
  }

  get isSlow(): boolean {
    return this.#lastSlowMs === this.#nowMs;
  }

  get isStalled(): boolean {
    return this.#isStalled;
  }

  /** Whether the disk is slow, or was stalled within the limit. */
  get isSuspect(): boolean {
    return this.isSlow || this.#nowMs - this.#lastStalledMs < this.limitMs;
  }

  /** Whether a write of the metadata log has reached the limit, so that this node could not win an election. */
  get blocksMetadata(): boolean {
    return this.#isStalled && this.#ageOf(this.#options.raftLog.pendingWrite) >= this.limitMs;
  }

  /** The directory of the current or the last stall; null if there was none. */
  get directory(): string | null {
    return this.#directory;
  }

  /** Time since the first prompt probe after the disk was last slow; 0 if there was none. */
  get healthyMs(): number {
    return this.#nowMs - (this.#healthySinceMs ?? this.#nowMs);
  }

  *run(): Task {
    this.#checkedMs = this.#options.clock.monotonicMs();
    this.#isRunning = true;
    try {
      for (let delayMs = this.#checkMs; ;) {
        yield* sleep(delayMs);
        delayMs = this.#check(delayMs);
        this.onCheck();
      }
    } finally {
      this.#isRunning = false;
    }
  }

  /**
   * Finds out whether this node could take over from another: a probe is prompt, and the disk has not been slow within
   * the limit. Disks that have stalled together do not recover at the same instant, and the last one gets that long.
   *
   * @param done May be called synchronously. It is not called for as long as the probe does not complete.
   */
  confirmWritable(done: (isWritable: boolean) => void): void {
    const wasSlow = this.#nowMs - this.#lastSlowMs < this.limitMs;
    if (!this.#isRunning || this.#isStalled || wasSlow || this.#probes >= PROBES_MAX) return done(false);
    this.#probe(done);
  }

  /** Returns the delay until the next check. */
  #check(plannedMs: number): number {
    const { wal, raftLog, disk, clock } = this.#options;
    const monotonicMs = clock.monotonicMs();
    const writes = [...wal.pendingWrites(), raftLog.pendingWrite].filter((write) => write !== null);
    const isLate = writes.some((write) => this.#waitOf(write) !== undefined);
    const isExcused = isLate && disk.isBacklogged?.() === true;
    if (!isExcused) this.#nowMs += Math.min(monotonicMs - this.#checkedMs, 2 * plannedMs);
    this.#checkedMs = monotonicMs;
    this.#waits = writes.map((write) => this.#waitOf(write) ?? { ...write, sinceMs: this.#nowMs });
    for (const wait of this.#waits) this.#assess(wait);
    if (this.#isStalled) this.#lastStalledMs = this.#nowMs;
    const probes = this.#isStalled || this.wantsProbes();
    if (!probes) this.#healthySinceMs = null;
    else if (this.#probes === 0) this.#probe((isPrompt) => isPrompt && this.#recovered());
    return probes || writes.length > 0 ? this.#checkMs : Math.min(IDLE_CHECK_MS_MAX, this.slowMs);
  }

  #waitOf(write: PendingWrite): Wait | undefined {
    return this.#waits.find(({ directory, sequence }) => directory === write.directory && sequence === write.sequence);
  }

  #ageOf(write: PendingWrite | null): number {
    return this.#nowMs - ((write === null ? undefined : this.#waitOf(write))?.sinceMs ?? this.#nowMs);
  }

  #assess({ directory, sinceMs }: Wait): void {
    const waitedMs = this.#nowMs - sinceMs;
    if (waitedMs < this.slowMs) return;
    this.#lastSlowMs = this.#nowMs;
    this.#healthySinceMs = null;
    if (waitedMs < this.limitMs || this.#isStalled) return;
    SIMULATION: globalThis.chronikSometimes?.("a node detects that its disk has stalled");
    this.#isStalled = true;
    this.#directory = directory;
    this.#options.logger.error("the disk has stalled: a write has not completed; check the device", {
      directory,
      waitedMs: Math.round(waitedMs),
    });
  }

  #recovered(): void {
    this.#healthySinceMs ??= this.#nowMs;
    if (!this.#isStalled) return;
    this.#isStalled = false;
    this.#options.logger.info("the disk completes writes again", { directory: this.#directory });
  }

  /** Writes to both journals. A journal reports its own failure, which stops the node. */
  #probe(done: (isPrompt: boolean) => void): void {
    const { wal, raftLog } = this.#options;
    const startedMs = this.#nowMs;
    let open = 2;
    let hasFailed = false;
    const written: Done = (error) => {
      hasFailed ||= error !== null;
      if (--open > 0) return;
      this.#probes--;
      if (this.#isRunning) done(!hasFailed && this.#lastSlowMs < startedMs);
    };
    this.#probes++;
    wal.probe(written);
    raftLog.probe(written);
  }
}
