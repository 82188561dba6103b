import { WalError } from "../errors.ts";
import { Fifo } from "../log/fifo.ts";
import type { Wal } from "../wal.ts";

/** Retry delay if no write of the journal is pending, for example while the log waits for a file descriptor. */
const RETRY_MS = 10;

/** A call that changes a log. */
export interface Call {
  readonly isAppend: boolean;
  /** Passes the call to the WAL. If it throws, nothing was changed. */
  readonly start: () => void;
  readonly reject: (error: unknown) => void;
}

/**
 * Starts the calls of an `EntryLog` in order, so that the log stores a prefix of concurrent appends.
 *
 * The WAL decides about each append on its own: it may reject a large one, and accept the small one after it, which the
 * caller made before it could learn of the rejection. An append that the WAL rejects therefore waits here, with all
 * later calls, until the earlier ones are durable. It is then tried again, for as long as the WAL is overloaded. After
 * any other error, the appends that have waited with it are rejected too.
 */
export class CallQueue {
  readonly #wal: Wal;
  readonly #waiting = new Fifo<Call>();

  constructor(wal: Wal) {
    this.#wal = wal;
  }

  /** Starts a call, or queues it and returns false. Throws an error that does not affect later appends. */
  submit(call: Call): boolean {
    if (this.#waiting.length === 0) {
      try {
        call.start();
        return true;
      } catch (error) {
        const mayAcceptNext = error instanceof WalError && (error.retriable || error.code === "appendTooLarge");
        if (!mayAcceptNext) throw error;
        this.#resumeLater();
      }
    }
    this.#waiting.push(call);
    return false;
  }

  #resumeLater(): void {
    // If the journal fails, the calls get its error when they start.
    if (this.#wal.stats().journalPendingBytes > 0) this.#wal.flushed(() => this.#resume());
    else setTimeout(() => this.#resume(), RETRY_MS);
  }

  #resume(): void {
    let afterRejection: WalError | null = null;
    for (let call = this.#waiting.peek(); call !== undefined; call = this.#waiting.peek()) {
      try {
        if (call.isAppend && afterRejection !== null) call.reject(afterRejection);
        else call.start();
      } catch (error) {
        if (call.isAppend && error instanceof WalError) {
          if (error.code === "overloaded") return this.#resumeLater();
          afterRejection = new WalError(error.code, `an earlier append was rejected: ${error.message}`, error);
        }
        call.reject(error);
      }
      this.#waiting.shift();
    }
  }
}
