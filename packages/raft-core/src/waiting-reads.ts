import { callEach } from "./callbacks.ts";
import type { ReadIndexRefusal } from "./read-index.ts";

/**
 * The outcome of a read. On success, the local state machine has applied at least `readIndex`. With `leadershipLost`,
 * the leadership changed during the read. With `timeout`, a follower got no confirmation within an election timeout.
 * Retry after either.
 */
export type ReadOutcome =
  | { readonly ok: true; readonly readIndex: number }
  | { readonly ok: false; readonly reason: ReadIndexRefusal | "leadershipLost" | "timeout" };

/** Receives the outcome of a read, exactly once. */
export type ReadCallback = (outcome: ReadOutcome) => void;

interface Confirmed {
  readonly readIndex: number;
  readonly callback: ReadCallback;
}

/**
 * Holds the callback of each read until the state machine has applied its read index, and calls it once. The node
 * limits unconfirmed reads (`pendingReadsMax`); confirmed ones wait only for entries that are already committed.
 */
export class WaitingReads {
  #lastId = 0;
  readonly #unconfirmed = new Map<number, ReadCallback>();
  #confirmed: Confirmed[] = [];

  /** Registers a callback and returns the read id. */
  add(callback: ReadCallback): number {
    this.#unconfirmed.set(++this.#lastId, callback);
    return this.#lastId;
  }

  confirm(readId: number, readIndex: number, applied: number): void {
    const callback = this.#take(readId);
    if (callback === undefined) return;
    if (readIndex <= applied) callback({ ok: true, readIndex });
    else this.#confirmed.push({ readIndex, callback });
  }

  reject(readId: number, reason: ReadIndexRefusal | "leadershipLost" | "timeout"): void {
    this.#take(readId)?.({ ok: false, reason });
  }

  /** The state machine has everything up to `index`. */
  applied(index: number): void {
    const confirmed = this.#confirmed;
    if (confirmed.length === 0) return;
    this.#confirmed = confirmed.filter((read) => read.readIndex > index);
    const readable = confirmed.filter((read) => read.readIndex <= index);
    callEach(readable, ({ readIndex, callback }) => callback({ ok: true, readIndex }));
  }

  rejectAll(reason: ReadIndexRefusal): void {
    const callbacks = [...this.#unconfirmed.values(), ...this.#confirmed.map((read) => read.callback)];
    this.#unconfirmed.clear();
    this.#confirmed = [];
    callEach(callbacks, (callback) => callback({ ok: false, reason }));
  }

  #take(readId: number): ReadCallback | undefined {
    const callback = this.#unconfirmed.get(readId);
    this.#unconfirmed.delete(readId);
    return callback;
  }
}
