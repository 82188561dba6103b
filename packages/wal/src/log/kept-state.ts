import { assert } from "../errors.ts";
import type { SegmentStore } from "./segment-store.ts";
import type { DerivedState, StateSnapshot } from "./types.ts";

/** Snapshots of state derived from one log: captured by checkpoints, and restored after startup or truncation. */
export class KeptState {
  readonly #onRejected: (path: string) => void;
  #owner: DerivedState | null = null;

  /** @param onRejected Called when a corrupt snapshot is removed. */
  constructor(onRejected: (path: string) => void) {
    this.#onRejected = onRejected;
  }

  keep(owner: DerivedState): void {
    this.#owner = owner;
  }

  /**
   * Captures the state at the log end. Returns null if no state is registered or the last snapshot is recent enough.
   */
  capture(
    store: SegmentStore | null,
    log: { readonly logEndOffset: number },
    everyBytes: number,
  ): StateSnapshot | null {
    if (store === null || store.bytesSinceSnapshot < everyBytes) return null;
    const newest = store.snapshots.offsets.at(-1) ?? 0;
    const snapshot = log.logEndOffset > newest ? (this.#owner?.capture() ?? null) : null;
    if (snapshot === null) return null;
    assert(snapshot.endOffset === log.logEndOffset, "a derived state is captured up to the end of its log");
    store.bytesSinceSnapshot = 0;
    store.snapshots.announce(snapshot.endOffset);
    return snapshot;
  }

  /** See {@link PartitionLog.restoreState}. */
  restore(
    store: SegmentStore | null,
    log: { readonly logStartOffset: number; readonly readableEndOffset: number },
    accept: (snapshot: StateSnapshot) => boolean,
  ): number {
    const { logStartOffset, readableEndOffset } = log;
    if (store === null) return logStartOffset;
    const { snapshots } = store;
    for (const endOffset of snapshots.offsets.toReversed()) {
      if (endOffset < logStartOffset || endOffset > readableEndOffset) continue;
      if (accept(snapshots.read(endOffset))) return endOffset;
      this.#onRejected(snapshots.path(endOffset));
      snapshots.remove(endOffset);
      store.directoryDirty = true;
    }
    return logStartOffset;
  }
}
