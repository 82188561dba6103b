import { type Scope, sleep, type Task, TaskSlot } from "@chronik/wal/internal";
import type { TransactionPorts } from "./ports.ts";
import type { TransactionMetadata } from "./transaction-metadata.ts";

export interface OpenTransactionsOptions {
  readonly scope: Scope;
  readonly ports: Pick<TransactionPorts, "clock" | "expirationTimers">;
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
  readonly #checks: TaskSlot;

  constructor(options: OpenTransactionsOptions) {
    this.#options = options;
    this.#checks = new TaskSlot(options.scope);
  }

  /** Called when an id's state changes. `metadata` is undefined if the id was removed. */
  changed(transactionalId: string, metadata: TransactionMetadata | undefined): void {
    if (metadata?.status !== "Ongoing") this.#deadlines.delete(transactionalId);
    else if (!this.#deadlines.has(transactionalId)) {
      const { clock } = this.#options.ports;
      const { startedMs, timeoutMs } = metadata;
      const leftMs = Math.min(timeoutMs, Math.max(0, startedMs + timeoutMs - clock.nowMs()));
      this.#deadlines.set(transactionalId, clock.monotonicMs() + leftMs);
      if (!this.#checks.isRunning) this.#checks.start(this.#checkWhileOpen());
    }
  }

  *#checkWhileOpen(): Task {
    const { ports, intervalMs } = this.#options;
    while (this.#deadlines.size > 0) {
      yield* sleep(intervalMs, ports.expirationTimers);
      this.#abortExpired();
    }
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
