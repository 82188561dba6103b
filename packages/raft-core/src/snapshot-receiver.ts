import type { Snapshot } from "./entry.ts";
import type { InstallSnapshotRequest } from "./message.ts";
import { encodeStoredSnapshot, type StoredSnapshot } from "./stored-snapshot.ts";
import { withoutData } from "./witness.ts";

/**
 * Reassembles the chunks of one snapshot. The size that the peer claims is only an upper bound, not a reason to
 * allocate: the buffer is at most twice the size of what has arrived.
 */
export class SnapshotReceiver {
  readonly #first: InstallSnapshotRequest;
  #data: Uint8Array = new Uint8Array(0);
  #offset = 0;

  constructor(first: InstallSnapshotRequest) {
    this.#first = first;
  }

  /** How many bytes have arrived without a gap. */
  get offset(): number {
    return this.#offset;
  }

  /** Allocated size in bytes. */
  get capacityBytes(): number {
    return this.#data.length;
  }

  /**
   * Snapshots of different replicas at the same index may differ in their bytes, so chunks from two leaders are never
   * mixed. Neither are chunks of snapshots with different sizes, of which only the newer can still complete.
   */
  belongsTo(message: InstallSnapshotRequest): boolean {
    const first = this.#first;
    return (
      message.snapshotIndex === first.snapshotIndex &&
      message.snapshotTerm === first.snapshotTerm &&
      message.term === first.term &&
      message.totalBytes === first.totalBytes
    );
  }

  /** Appends the chunk if it is the next one. Duplicate and out-of-order chunks are ignored. */
  take(message: InstallSnapshotRequest): void {
    if (message.offset !== this.#offset) return;
    const end = this.#offset + message.data.length;
    if (end > this.#data.length) this.#grow(end);
    this.#data.set(message.data, this.#offset);
    this.#offset = end;
  }

  /**
   * Counts the next chunk, which a snapshot store has written instead of this receiver. Returns the snapshot after the
   * last one.
   */
  advance(message: InstallSnapshotRequest, stored: StoredSnapshot | undefined): Snapshot | undefined {
    this.#offset += message.data.length;
    if (stored !== undefined) this.#data = encodeStoredSnapshot(stored);
    return this.complete;
  }

  /** The complete snapshot, once every byte has arrived. */
  get complete(): Snapshot | undefined {
    const { snapshotIndex: index, snapshotTerm: term, configuration, totalBytes, dataOmitted } = this.#first;
    if (this.#offset < totalBytes) return undefined;
    const snapshot = { index, term, configuration, data: this.#data };
    return dataOmitted === true ? withoutData(snapshot) : snapshot;
  }

  /**
   * Grows by doubling, so each byte is copied at most twice on average. The final size is exactly that of the snapshot.
   */
  #grow(atLeast: number): void {
    const grown = new Uint8Array(Math.min(Math.max(atLeast, 2 * this.#data.length), this.#first.totalBytes));
    grown.set(this.#data);
    this.#data = grown;
  }
}
