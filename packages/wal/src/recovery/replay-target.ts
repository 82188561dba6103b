import { type CorruptionError, isOutOfSpace, WalError } from "../errors.ts";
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
  /** Whether the last segment is one for corrupt batches. */
  #endsCorrupt = false;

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

  /**
   * Appends bytes that only hold the place of a batch, and returns the error that names their new location.
   * Consecutive ones get a segment of their own, so that no corrupt header hides an intact batch from a truncation or a
   * repair.
   *
   * @throws WalError `diskFull`, because they have no location while they wait in memory.
   */
  appendCorrupt(frame: BatchFrame, bytes: Uint8Array): CorruptionError {
    const { baseOffset: offset, sizeBytes } = frame;
    if (this.backlog.length > 0 || !this.#write([frame], bytes, true)) {
      throw new WalError("diskFull", `there is no space to recover the log with the corrupt batch at offset ${offset}`);
    }
    const segment = this.store!.segmentOf(offset);
    const position = segment.sizeBytes - sizeBytes;
    return segment.corruptionAt(position, `the batch with offset ${offset} does not match the checksum in the journal`);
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
  #write(frames: readonly BatchFrame[], payload: Uint8Array, isCorrupt = false): boolean {
    const { store } = this;
    if (store === null) return false;
    try {
      if (isCorrupt !== this.#endsCorrupt && store.segmentOf(store.endOffset).sizeBytes > 0) store.roll();
      this.#endsCorrupt = isCorrupt;
      store.append(frames, [payload]);
      return true;
    } catch (error) {
      if (!isOutOfSpace(error)) throw error;
      return false;
    }
  }
}
