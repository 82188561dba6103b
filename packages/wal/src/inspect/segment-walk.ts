import type { BatchFrame, BatchFraming } from "../ports.ts";
import type { BatchSearch } from "./batch-search.ts";

/** Relative offsets within a segment fit a signed 32-bit integer. */
const SEGMENT_OFFSETS_MAX = 2 ** 31;

export interface SegmentLimits {
  /** Batches below this offset must exist. Infinity if there is no checkpoint information for the file. */
  readonly checkpointedOffset: number;
  /** Byte position at which those batches end, or null if unknown. */
  readonly checkpointedBytes: number | null;
  /** Whether more batches may follow them. */
  readonly hasTail: boolean;
}

export interface WalkEvents {
  /** Called after any findings for the batch. */
  batch(position: number, frame: BatchFrame, batch: { bytes: Uint8Array; intact: boolean; vouched: boolean }): void;
  corruption(position: number, reason: string): void;
  note(position: number, reason: string): void;
  /** Everything before this point is intact, unless corruption was reported. */
  reached(point: { offset: number; position: number }): void;
}

export interface SegmentWalkInit {
  readonly search: BatchSearch;
  readonly framing: BatchFraming;
  readonly limits: SegmentLimits;
  readonly events: WalkEvents;
  /** Returns the leader epoch in which the batch at this offset was appended, or null if unknown. */
  readonly epochOf: (baseOffset: number) => number | null;
}

/** Walks the batches of one segment file: first the checkpointed ones, which must exist, then the optional tail. */
export class SegmentWalk {
  readonly #init: SegmentWalkInit;
  #position = 0;
  #offset: number;

  constructor(init: SegmentWalkInit, baseOffset: number) {
    this.#init = init;
    this.#offset = baseOffset;
  }

  /** Offset after the last batch found. */
  get offset(): number {
    return this.#offset;
  }

  /** Returns false if some batches could not be found. */
  walk(): boolean {
    const { limits } = this.#init;
    if (!this.#checkpointedPart()) return false;
    if (limits.hasTail) this.#tail();
    return true;
  }

  #checkpointedPart(): boolean {
    const { search, events, limits } = this.#init;
    const { checkpointedOffset, checkpointedBytes } = limits;
    const end = Math.min(checkpointedBytes ?? search.sizeBytes, search.sizeBytes);
    while (this.#position < end && this.#offset < checkpointedOffset) {
      if (this.#checkpointedBatch(end)) continue;
      const next = search.next(this.#position, this.#findable());
      if (next === null) return false;
      this.#position = next;
      this.#offset = search.frameAt(next)!.baseOffset;
    }
    if (checkpointedOffset === Number.POSITIVE_INFINITY) return true;
    if (this.#offset < checkpointedOffset) {
      const expectation =
        checkpointedBytes === null || this.#position >= checkpointedBytes
          ? `continue to offset ${checkpointedOffset}`
          : `have ${checkpointedBytes} bytes`;
      events.corruption(this.#position, `the file ends here, but should ${expectation}`);
      return false;
    }
    if (checkpointedBytes !== null && (this.#position !== checkpointedBytes || this.#offset !== checkpointedOffset)) {
      const reason =
        this.#offset === checkpointedOffset
          ? `the batches before offset ${checkpointedOffset} have ${this.#position} bytes, expected ${checkpointedBytes}`
          : `found offset ${this.#offset}, expected ${checkpointedOffset}`;
      events.corruption(this.#position, reason);
      return false;
    }
    return true;
  }

  /** Advances by one batch, even a corrupt one. Returns false if the start of the next batch is unknown. */
  #checkpointedBatch(end: number): boolean {
    const { search, events, framing, epochOf } = this.#init;
    const position = this.#position;
    const offset = this.#offset;
    const frame = search.frameAt(position);
    if (frame?.baseOffset !== offset || frame.lastOffset < offset) {
      if (this.#isTornTail(position)) {
        const what =
          "no whole batch starts here; without the checkpoint and journal, this may be " + "a torn write or corruption";
        events.note(position, what);
        this.#position = end;
        return true;
      }
      events.corruption(position, wrongStart(frame, offset));
      return false;
    }
    const bytes = search.bytesAt(position, frame)!;
    const intact = framing.verify(bytes);
    if (!intact) events.corruption(position, `the checksum of the batch with offset ${offset} does not match`);
    const epoch = epochOf(offset);
    if (epoch !== null && epoch !== frame.leaderEpoch) {
      const what =
        `the batch with offset ${offset} has leader epoch ${frame.leaderEpoch}, but was ` +
        `appended in epoch ${epoch}`;
      events.corruption(position, what);
    }
    events.batch(position, frame, { bytes, intact, vouched: true });
    // With a bad checksum the size may be wrong too, unless the next batch starts at the expected position.
    const follows = position + frame.sizeBytes;
    if (!intact && follows < end && search.frameAt(follows)?.baseOffset !== frame.lastOffset + 1) return false;
    this.#advance(frame);
    return true;
  }

  #tail(): void {
    const { search, events, framing } = this.#init;
    while (this.#position < search.sizeBytes) {
      const frame = search.frameAt(this.#position);
      const fits = frame?.baseOffset === this.#offset && frame.lastOffset >= this.#offset;
      const bytes = fits ? search.bytesAt(this.#position, frame) : null;
      if (!frame || !bytes || !framing.verify(bytes)) {
        const leftBytes = search.sizeBytes - this.#position;
        events.note(
          this.#position,
          `the last ${leftBytes} bytes are unsynced and are not valid batches; the next startup repairs this`,
        );
        return;
      }
      events.batch(this.#position, frame, { bytes, intact: true, vouched: false });
      this.#advance(frame);
    }
  }

  #advance(frame: BatchFrame): void {
    this.#position += frame.sizeBytes;
    this.#offset = frame.lastOffset + 1;
    this.#init.events.reached({ offset: this.#offset, position: this.#position });
  }

  /** Whether this may be a torn write, in a file without checkpoint information. */
  #isTornTail(position: number): boolean {
    const { limits, search } = this.#init;
    const unknown = limits.checkpointedOffset === Number.POSITIVE_INFINITY && limits.hasTail;
    return unknown && search.next(position, this.#findable()) === null;
  }

  /** Range of base offsets that a batch after the corruption may have. */
  #findable(): { from: number; to: number } {
    const from = this.#offset;
    return { from, to: Math.min(this.#init.limits.checkpointedOffset, from + SEGMENT_OFFSETS_MAX) };
  }
}

function wrongStart(frame: BatchFrame | null, offset: number): string {
  if (!frame) return "no whole batch starts here";
  if (frame.baseOffset !== offset) return `found offset ${frame.baseOffset}, expected ${offset}`;
  return `the batch with offset ${offset} ends with offset ${frame.lastOffset}`;
}
