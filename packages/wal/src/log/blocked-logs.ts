import type { EventLog, TimerHandle, Timers } from "../ports.ts";
import type { OwnedLog } from "./log-owner.ts";

export interface BlockedLogsInit {
  readonly timers: Timers;
  readonly retryMs: number;
  readonly log: EventLog;
  /** Whether the journal might reject the next append for lack of space. */
  readonly journalFull: () => boolean;
  /** Called when {@link BlockedLogs.diskFull} changes, possibly from inside an append. */
  readonly onChange: (diskFull: boolean) => void;
}

/**
 * Tracks the logs that are waiting for disk space and retries them periodically. Owns the WAL's disk-full state, and
 * logs one message when it begins and one when it ends.
 */
export class BlockedLogs {
  readonly #init: BlockedLogsInit;
  readonly #blocked = new Set<OwnedLog>();
  #retryTimer: TimerHandle | null = null;
  #diskFull = false;
  #closed = false;

  constructor(init: BlockedLogsInit) {
    this.#init = init;
  }

  get count(): number {
    return this.#blocked.size;
  }

  /** True from the first rejected or delayed append until all logs and the journal have space again. */
  get diskFull(): boolean {
    return this.#diskFull;
  }

  add(log: OwnedLog): void {
    this.#blocked.add(log);
    this.onRejected();
  }

  /** Records that there was no space for an append. */
  onRejected(): void {
    if (this.#closed) return;
    this.#retryTimer ??= this.#init.timers.set(this.#init.retryMs, () => this.#retry());
    if (this.#diskFull) return;
    this.#diskFull = true;
    this.#init.log("warn", "the disk is full: produce requests fail until it has free space; fetch requests succeed");
    this.#init.onChange(true);
  }

  forget(log: OwnedLog): void {
    this.#blocked.delete(log);
  }

  /** Stops retrying. */
  close(): void {
    this.#closed = true;
    this.#retryTimer?.cancel();
  }

  #retry(): void {
    this.#retryTimer = null;
    const blocked = [...this.#blocked];
    this.#blocked.clear();
    for (const waiting of blocked) waiting.retry();
    if (this.#blocked.size > 0) return;
    if (this.#init.journalFull()) return this.onRejected();
    this.#diskFull = false;
    this.#init.log("info", "the disk has free space again");
    this.#init.onChange(false);
  }
}
