import { isolated } from "../input/callbacks.ts";
import { requireBytes, requireObject, wrongNumber, wrongType } from "../input/values.ts";
import type { Defer } from "../ports.ts";
import type { SegmentStore } from "./segment-store.ts";
import type { DerivedState, StateSnapshot } from "./types.ts";

/** Snapshots of state derived from one log: captured by checkpoints, and restored after startup or truncation. */
export class KeptState {
  readonly #onRejected: (path: string) => void;
  #capture: ((endOffset: number) => StateSnapshot | null | undefined) | null = null;

  /** @param onRejected Called when a corrupt snapshot is removed. */
  constructor(onRejected: (path: string) => void) {
    this.#onRejected = onRejected;
  }

  keep(owner: DerivedState, defer: Defer): void {
    this.#capture = isolated((endOffset: number) => checkedCopy(owner.capture(), endOffset), defer);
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
    const snapshot = log.logEndOffset > newest ? (this.#capture?.(log.logEndOffset) ?? null) : null;
    if (snapshot === null) return null;
    store.bytesSinceSnapshot = 0;
    store.snapshots.announce(snapshot.endOffset);
    return snapshot;
  }

  /**
   * See {@link PartitionLog.restoreState}.
   *
   * @param onFiles Runs work whose errors take the log out of service. Those of `accept` must not.
   */
  restore(
    store: SegmentStore | null,
    log: { readonly logStartOffset: number; readonly readableEndOffset: number },
    accept: (snapshot: StateSnapshot) => boolean,
    onFiles: <Result>(work: () => Result) => Result,
  ): number {
    const { logStartOffset, readableEndOffset } = log;
    if (store === null) return logStartOffset;
    const { snapshots } = store;
    for (const endOffset of snapshots.offsets.toReversed()) {
      if (endOffset < logStartOffset || endOffset > readableEndOffset) continue;
      const isAccepted = accept(onFiles(() => snapshots.read(endOffset)));
      if (typeof isAccepted !== "boolean") {
        throw wrongType("the result of the callback of restoreState", "true or false", isAccepted);
      }
      if (isAccepted) return endOffset;
      this.#onRejected(snapshots.path(endOffset));
      onFiles(() => snapshots.remove(endOffset));
      store.directoryDirty = true;
    }
    return logStartOffset;
  }
}

/** Copies the bytes, because they are written later and the state may have changed by then. */
function checkedCopy(snapshot: StateSnapshot | null, endOffset: number): StateSnapshot | null {
  if (snapshot === null || snapshot === undefined) return null;
  requireObject("the result of capture", snapshot);
  requireBytes("the bytes of a captured snapshot", snapshot.bytes);
  if (snapshot.endOffset !== endOffset) {
    throw wrongNumber("the endOffset of a captured snapshot", `the log end offset, ${endOffset}`, snapshot.endOffset);
  }
  return { endOffset, bytes: new Uint8Array(snapshot.bytes) };
}
