import type { TimerHandle } from "@chronik/wal";
import type { TransactionPorts } from "./ports.ts";
import type { TransactionMetadata } from "./transaction-metadata.ts";

export interface OpenTransactionsOptions {
  readonly ports: Pick<TransactionPorts, "clock" | "timers" | "expirationTimers">;
  /** Interval between checks for timed-out transactions. */
  readonly intervalMs: number;
  readonly abort: (transactionalId: string) => void;
}

/**
 * Aborts transactions that exceed their timeout. Deadlines use the monotonic clock. The age of a transaction loaded
 * from the log can only be taken from the wall clock.
 */
export class OpenTransactions {
  readonly #options: OpenTransactionsOptions;
  /** Monotonic deadlines by transactional id. */
  readonly #deadlines = new Map<string, number>();
  #timer: TimerHandle | null = null;

  constructor(options: OpenTransactionsOptions) {
    this.#options = options;
  }

  /** Called when an id's state changes. `metadata` is undefined if the id was removed. */
  changed(transactionalId: string, metadata: TransactionMetadata | undefined): void {
    if (metadata?.status !== "Ongoing") this.#deadlines.delete(transactionalId);
    else if (!this.#deadlines.has(transactionalId)) {
      const { clock } = this.#options.ports;
      const { startedMs, timeoutMs } = metadata;
      const leftMs = Math.min(timeoutMs, Math.max(0, startedMs + timeoutMs - clock.nowMs()));
      this.#deadlines.set(transactionalId, clock.monotonicMs() + leftMs);
      this.#schedule();
    }
  }

  close(): void {
    this.#timer?.cancel();
    this.#deadlines.clear();
  }

  #schedule(): void {
    const { ports, intervalMs } = this.#options;
    this.#timer ??= (ports.expirationTimers ?? ports.timers).set(intervalMs, () => {
      this.#timer = null;
      this.#abortExpired();
      if (this.#deadlines.size > 0) this.#schedule();
    });
  }

  #abortExpired(): void {
    const nowMs = this.#options.ports.clock.monotonicMs();
    const late = [...this.#deadlines].filter(([, deadlineMs]) => deadlineMs <= nowMs);
    for (const [transactionalId] of late) {
      SIMULATION: globalThis.chronikSometimes?.("a transaction takes too long");
      this.#options.abort(transactionalId);
    }
  }
}
