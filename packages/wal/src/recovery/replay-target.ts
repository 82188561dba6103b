import { isOutOfSpace } from "../errors.ts";
import type { CheckedBatches } from "../log/batches.ts";
import type { SegmentStore } from "../log/segment-store.ts";
import type { BatchFrame } from "../ports.ts";

/**
 * The segments into which the journal is replayed, followed by the batches that do not fit on the disk. Those wait in
 * memory, as they did before the restart; no checkpoint releases them from the journal until they are written.
 */
export class ReplayTarget {
  /** Null if the disk had no space for the log's directory. */
  readonly store: SegmentStore | null;
  /** One element for each batch, so that a truncation removes whole elements. */
  readonly backlog: CheckedBatches[] = [];
  /** Where the first segment starts once it can be created; only used without a store. */
  #startOffset: number;

  constructor(store: SegmentStore | null, startOffset: number) {
    this.store = store;
    this.#startOffset = startOffset;
  }

  get endOffset(): number {
    const last = this.backlog.at(-1)?.frames[0];
    return last === undefined ? (this.store?.endOffset ?? this.#startOffset) : last.lastOffset + 1;
  }

  /** Whether the files hold everything that was replayed. */
  get isWritten(): boolean {
    return this.store !== null && this.backlog.length === 0;
  }

  append(frames: readonly BatchFrame[], payload: Uint8Array): void {
    if (this.backlog.length === 0 && this.#write(frames, payload)) return;
    let position = 0;
    for (const frame of frames) {
      // A copy, because the journal reuses the buffer.
      const bytes = new Uint8Array(payload.subarray(position, position + frame.sizeBytes));
      this.backlog.push({ frames: [frame], buffers: [bytes] });
      position += frame.sizeBytes;
    }
  }

  truncateTo(offset: number): void {
    while ((this.backlog.at(-1)?.frames[0]?.baseOffset ?? -1) >= offset) this.backlog.pop();
    if (this.backlog.length > 0) return;
    this.#startOffset = Math.min(this.#startOffset, offset);
    this.store?.truncateTo(offset);
    this.store?.sweepNow();
  }

  /** Removes the files at once: later frames may need the space. */
  deleteBefore(offset: number): void {
    this.store?.deleteBefore(offset);
    this.store?.sweepNow();
  }

  reset(offset: number): void {
    this.backlog.length = 0;
    this.#startOffset = offset;
    this.store?.reset(offset);
    this.store?.sweepNow();
  }

  /** Returns false if the disk is full. */
  #write(frames: readonly BatchFrame[], payload: Uint8Array): boolean {
    try {
      this.store?.append(frames, [payload]);
      return this.store !== null;
    } catch (error) {
      if (!isOutOfSpace(error)) throw error;
      return false;
    }
  }
}
