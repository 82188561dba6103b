import { WalError } from "../errors.ts";
import type { EventLog, TimerHandle, Timers } from "../ports.ts";
import type { OwnedLog } from "./log-owner.ts";

/** About the duration of one or two syncs. */
const RETRY_MS = 20;
/** A warning is logged after this many consecutive retries without progress. */
const WARN_AFTER_RETRIES = 100;

export interface LogsAwaitingFilesInit {
  readonly timers: Timers;
  readonly log: EventLog;
  /** Limit on bytes buffered in memory, across all logs. */
  readonly bytesMax: number;
}

/**
 * Tracks logs that cannot write because too many files are open. Their data is safe in the journal, so they keep
 * accepting appends and are retried in order until other files have been synced and closed.
 */
export class LogsAwaitingFiles {
  readonly #timers: Timers;
  readonly #log: EventLog;
  readonly #bytesMax: number;
  /** Bytes that each waiting log has accepted since it blocked. */
  readonly #waiting = new Map<OwnedLog, number>();
  #bytes = 0;
  #timer: TimerHandle | null = null;
  #failedRetries = 0;
  #closed = false;

  constructor({ timers, log, bytesMax }: LogsAwaitingFilesInit) {
    this.#timers = timers;
    this.#log = log;
    this.#bytesMax = bytesMax;
  }

  add(log: OwnedLog): void {
    if (this.#closed || this.#waiting.has(log)) return;
    this.#waiting.set(log, 0);
    this.#timer ??= this.#timers.set(RETRY_MS, () => this.#retry());
  }

  /**
   * Admits more bytes to a blocked log.
   *
   * @throws WalError `diskFull` if the log waits for disk space, `overloaded` if too much is buffered.
   */
  admit(log: OwnedLog, sizeBytes: number): void {
    const bytes = this.#waiting.get(log);
    if (bytes === undefined) throw new WalError("diskFull", "earlier batches are waiting for disk space");
    if (this.#bytes > 0 && this.#bytes + sizeBytes > this.#bytesMax)
      throw new WalError("overloaded", `too many open files: ${this.#bytes} bytes are already waiting to be written`);
    this.#waiting.set(log, bytes + sizeBytes);
    this.#bytes += sizeBytes;
  }

  forget(log: OwnedLog): void {
    this.#bytes -= this.#waiting.get(log) ?? 0;
    this.#waiting.delete(log);
  }

  /** Stops retrying. */
  close(): void {
    this.#closed = true;
    this.#timer?.cancel();
  }

  #retry(): void {
    this.#timer = null;
    let isStuck = true;
    for (const [log, bytes] of [...this.#waiting]) {
      this.#waiting.delete(log);
      log.retry();
      if (this.#waiting.has(log)) {
        this.#waiting.set(log, bytes);
        break;
      }
      this.#bytes -= bytes;
      isStuck = false;
    }
    this.#failedRetries = isStuck ? this.#failedRetries + 1 : 0;
    if (this.#failedRetries === WARN_AFTER_RETRIES) {
      const message = "writes to partitions wait: too many open files; raise ulimit -n";
      this.#log("warn", message, { partitions: this.#waiting.size });
    }
    if (this.#waiting.size > 0) this.#timer ??= this.#timers.set(RETRY_MS, () => this.#retry());
  }
}
