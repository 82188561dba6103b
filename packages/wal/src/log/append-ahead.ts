import { crc32c } from "@chronik/crc32c";
import { requireBytes, requireFunction } from "../input/values.ts";
import type { SegmentContext } from "./segment-context.ts";

/**
 * Does most of the work of appending a large batch in advance, spread over event loop turns. This is only an
 * optimization: it does not change the log, and the append is correct without it.
 */
export interface AppendAhead {
  /** Whether appending a batch of this size would noticeably block the event loop. */
  isWorthwhile(sizeBytes: number): boolean;
  /**
   * Checks that the bytes are exactly one batch with a valid checksum.
   *
   * @param done Called once, asynchronously.
   */
  verify(batch: Uint8Array, done: (isIntact: boolean) => void): void;
  /**
   * Writes the records of a verified batch past the end of the log. The batch must be the next one appended.
   *
   * @param batch Its header may change before the append, but its records must not.
   * @param done Called once, asynchronously, when the batch should be appended. If the caller does not append it in
   * that turn, or the append is rejected, the written records are removed again.
   */
  write(batch: Uint8Array, done: () => void): void;
}

/** The operations on a log's files that writing ahead needs. */
export interface AheadTarget {
  /** Calls `work` on a later turn, when a write will not block on the device. */
  whenIdle(work: () => void): void;
  /** Writes up to `bytesMax` more bytes of a batch past the end of the log. Returns false if no more can be written. */
  writeSome(batch: Uint8Array, bytesMax: number): boolean;
  /** Removes what was written past the end of the log. */
  discard(): void;
}

/** A batch must exceed this many slices to be worth spreading out. */
const SLICES_MIN = 4;

/** Whether processing a batch of this size in one turn would noticeably block the event loop. */
export function isLargeBatch({ sliceBytes }: Pick<SegmentContext, "sliceBytes">, sizeBytes: number): boolean {
  return sizeBytes > sliceBytes * SLICES_MIN;
}

export class LargeBatches implements AppendAhead {
  readonly #context: Pick<SegmentContext, "defer" | "framing" | "sliceBytes">;
  readonly #target: AheadTarget;
  /** The last verified batch. Held weakly because it may never be appended. */
  #intact: WeakRef<Uint8Array> | null = null;
  /** Incremented by each new write-ahead and each append, which cancels any earlier write-ahead. */
  #writes = 0;

  constructor(context: Pick<SegmentContext, "defer" | "framing" | "sliceBytes">, target: AheadTarget) {
    this.#context = context;
    this.#target = target;
  }

  /** Whether this exact buffer has already been verified. */
  knows(batch: Uint8Array): boolean {
    return this.#intact?.deref() === batch;
  }

  /** Cancels the current write-ahead, because something was appended. */
  appended(): void {
    this.#writes++;
  }

  isWorthwhile(sizeBytes: number): boolean {
    return isLargeBatch(this.#context, sizeBytes);
  }

  verify(batch: Uint8Array, done: (isIntact: boolean) => void): void {
    requireBytes("batch", batch);
    requireFunction("done", done);
    const { defer, framing, sliceBytes } = this.#context;
    const end = (isIntact: boolean) => {
      if (isIntact) this.#intact = new WeakRef(batch);
      done(isIntact);
    };
    let checksum = 0;
    let position = 0;
    const some = () => {
      if (framing.frame(batch, 0)?.sizeBytes !== batch.length) return end(false);
      if (framing.checksum === undefined) return end(framing.verify(batch));
      checksum = crc32c(batch.subarray(position, position + sliceBytes), checksum);
      position += sliceBytes;
      if (position < batch.length) defer(some);
      else end(checksum === framing.checksum(batch));
    };
    defer(some);
  }

  write(batch: Uint8Array, done: () => void): void {
    requireBytes("batch", batch);
    requireFunction("done", done);
    const write = ++this.#writes;
    const some = () => {
      if (write === this.#writes && this.#target.writeSome(batch, this.#context.sliceBytes))
        return this.#target.whenIdle(some);
      done();
      // Scheduled after `done`, so that it follows an append that the caller has deferred to the end of the turn.
      this.#target.whenIdle(discardUnused);
    };
    // A later append or write-ahead either uses the bytes or removes them itself.
    const discardUnused = () => {
      if (write === this.#writes) this.#target.discard();
    };
    this.#target.whenIdle(some);
  }
}
