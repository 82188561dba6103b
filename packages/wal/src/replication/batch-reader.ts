import { concatenate } from "../bytes.ts";
import { WalError } from "../errors.ts";
import type { ReadRange } from "../log/types.ts";
import type { BatchFraming, BufferOwner, Buffers } from "../ports.ts";
import type { PartitionKey } from "./message.ts";
import { PartitionMap } from "./partition-map.ts";
import type { ReplicaLog } from "./ports.ts";

/** Consecutive whole batches of a log. */
export interface BatchRun {
  /** The log end offset before these batches. */
  readonly baseOffset: number;
  /** The offset after the last batch. */
  readonly endOffset: number;
  /** Shared by all followers that it is sent to, so it must not be modified. */
  readonly payload: Uint8Array;
}

/**
 * Reads batches once for all followers. Caught-up followers need the same bytes at the end of the same turn. They get
 * the appended buffer itself if the turn had a single append, and otherwise share one read.
 *
 * Caches at most one run per partition, and only for the current turn.
 */
export class BatchReader {
  readonly #framing: BatchFraming;
  readonly #runs = new PartitionMap<BatchRun>();
  readonly #buffers: Buffers | undefined;
  /** Holds the payloads of this turn. */
  readonly #owner: BufferOwner | undefined;

  constructor(framing: BatchFraming, buffers?: Buffers) {
    this.#buffers = buffers;
    this.#owner = buffers?.owner();
    this.#framing = framing;
  }

  /** Caches a run that was just appended. Only the last of a turn is kept. Followers that need more trigger a read. */
  offer(key: PartitionKey, run: BatchRun): void {
    this.#owner?.borrow(run.payload);
    this.#runs.set(key, run);
  }

  /** Keeps a payload beyond the turn. Returns the function that ends that, or undefined if it stays valid anyway. */
  lend(payload: Uint8Array): (() => void) | undefined {
    if (this.#buffers?.isReused(payload) !== true) return undefined;
    const borrower = this.#buffers.owner();
    borrower.borrow(payload);
    return () => borrower.release();
  }

  /** Clears the cache at the end of the turn. */
  forget(): void {
    if (this.#runs.size > 0) this.#runs.clear();
    this.#owner?.release();
  }

  /**
   * Returns the base offset of the first batch, from which an empty follower starts. It is below the log start offset
   * if that falls inside a batch. Returns null and throws like {@link read}.
   */
  firstOffset(log: ReplicaLog): number | null {
    const { logStartOffset } = log;
    if (logStartOffset >= log.logEndOffset) return logStartOffset;
    const payload = log.read({ offset: logStartOffset, bytesMax: 1 });
    if (payload.byteLength === 0) return null;
    const frame = this.#framing.frame(payload, 0);
    if (frame === null) throw unreadable(`no batch at its start, offset ${logStartOffset}`);
    return Math.min(logStartOffset, frame.baseOffset);
  }

  /**
   * Reads at least one batch and up to `bytesMax`, from an `offset` that must not be below {@link firstOffset}. Returns
   * null if that offset is not readable yet. Propagates the log's errors, and throws a {@link WalError} `badBatch`
   * unless the log returns whole batches that continue from `offset`.
   */
  read(key: PartitionKey, log: ReplicaLog, range: Omit<ReadRange, "endOffset">): BatchRun | null {
    const shared = this.#runs.get(key);
    if (shared?.baseOffset === range.offset && shared.endOffset <= log.logEndOffset) {
      const { payload } = shared;
      // A read would also return a single batch regardless of its size.
      if (payload.byteLength <= range.bytesMax || this.#framing.frame(payload, 0)?.sizeBytes === payload.byteLength)
        return shared;
    }
    const offset = Math.max(range.offset, log.logStartOffset);
    const read = log.read({ endOffset: log.logEndOffset, ...range, offset, isShared: true, owner: this.#owner });
    if (read.byteLength === 0) return null;
    const payload = this.#from(range.offset, read);
    const run = { baseOffset: range.offset, endOffset: this.#endOf(payload, range.offset), payload };
    if (run.endOffset > log.logEndOffset) throw unreadable(`batches up to ${run.endOffset}, beyond the end of the log`);
    this.#runs.set(key, run);
    return run;
  }

  /**
   * Trims the first batch if the follower's log ends inside it, which happens when the logs were compacted differently.
   */
  #from(offset: number, payload: Uint8Array): Uint8Array {
    const first = this.#framing.frame(payload, 0);
    if (first === null || first.baseOffset >= offset || first.sizeBytes > payload.byteLength) return payload;
    const remainder = this.#framing.remainder(payload.subarray(0, first.sizeBytes), offset);
    if (remainder === null) return payload;
    SIMULATION: globalThis.chronikSometimes?.("a follower resumes inside a compacted range");
    return concatenate([remainder, payload.subarray(first.sizeBytes)]);
  }

  /**
   * Validates the headers and returns the end offset. Offsets are contiguous, since compaction leaves empty batches
   * (ADR 17).
   */
  #endOf(payload: Uint8Array, offset: number): number {
    let position = 0;
    let next = offset;
    while (position < payload.byteLength) {
      const frame = this.#framing.frame(payload, position);
      if (frame === null || frame.sizeBytes <= 0) throw unreadable(`no batch at offset ${next}`);
      if (frame.baseOffset !== next) throw unreadable(`a batch at offset ${frame.baseOffset} instead of ${next}`);
      position += frame.sizeBytes;
      next = frame.lastOffset + 1;
    }
    if (position !== payload.byteLength) throw unreadable(`an incomplete batch before offset ${next}`);
    if (next <= offset) throw unreadable(`no data past offset ${offset}`);
    return next;
  }
}

function unreadable(what: string): WalError {
  return new WalError("badBatch", `the log returned ${what}`);
}
