import { emptyBatch, hasRemovedTombstones } from "@chronik/broker/internal";
import { type BatchHeader, NO_PRODUCER_ID, readBatches, readBatchHeader } from "@chronik/kafka-protocol";
import { fork, type Task } from "@chronik/wal/internal";
import { BackupError, hasCode, isDamage } from "../error.ts";
import { attempt } from "../task-errors.ts";
import { type Bucket, dataKey } from "./bucket.ts";
import { type Chain, clip, decodePage, type Span, spansThrough } from "./chain.ts";

/** Limits of the reads that are in flight ahead of the caller. */
const AHEAD_BYTES = 16 * 1024 * 1024;
const AHEAD_SPANS = 8;
/** The largest range that one batch can cover. */
export const OFFSETS_PER_BATCH_MAX = 2 ** 31 - 1;

export interface Batch {
  readonly header: BatchHeader;
  readonly bytes: Uint8Array;
}

export function endOffsetOf({ baseOffset, lastOffsetDelta }: BatchHeader): number {
  return baseOffset + lastOffsetDelta + 1;
}

/** Reads a span, and adds its offsets to the error if it is damaged. */
export function* readSpan(bucket: Bucket, span: Span): Task<Uint8Array> {
  try {
    return yield* bucket.read(span);
  } catch (error) {
    throw isDamage(error) ? new BackupError(error.code, error.message, span) : error;
  }
}

export function corruptSpan(bucket: Bucket, span: Span, problem: string): BackupError {
  return new BackupError("OBJECT_CORRUPT", bucket.corrupt(dataKey(span.object), problem).message, span);
}

export function* readPage(bucket: Bucket, page: Span): Task<Span[]> {
  return spansThrough(page, decodePage(yield* readSpan(bucket, page)));
}

/** Returns the end of the last whole batch of a span, which may have been clipped within a batch. */
export function* lastBatchEnd(bucket: Bucket, span: Span): Task<number> {
  if (span.isPage) return yield* lastBatchEnd(bucket, (yield* readPage(bucket, span)).at(-1)!);
  const ends = batchesOf(span, yield* readSpan(bucket, span)).map(({ header }) => endOffsetOf(header));
  return ends.findLast((endOffset) => endOffset <= span.endOffset) ?? span.baseOffset;
}

/** Returns the end offset of the consecutive unreadable spans that begin with `damaged` and are in its object. */
export function* damageEnd(bucket: Bucket, chain: Chain, damaged: NonNullable<BackupError["offsets"]>): Task<number> {
  const next = yield* attempt(new ChainReader(bucket, chain, damaged.endOffset).next());
  if (hasCode(next, "STORE_FAILED")) throw next;
  const offsets = isDamage(next) ? next.offsets : undefined;
  return offsets && offsets.object === damaged.object ? yield* damageEnd(bucket, chain, offsets) : damaged.endOffset;
}

/** Reads a chain from an offset to its end, a span at a time. */
export class ChainReader {
  readonly #bucket: Bucket;
  readonly #startOffset: number;
  /** The spans that have not been requested, last first. */
  readonly #stack: Span[];
  readonly #ahead: { readonly span: Span; readonly bytes: Task<Uint8Array> }[] = [];
  #offset: number;

  /** @param fromOffset The chain's start offset, or the end of a batch. */
  constructor(bucket: Bucket, chain: Chain, fromOffset: number = chain.startOffset) {
    this.#bucket = bucket;
    this.#startOffset = chain.startOffset;
    this.#offset = fromOffset;
    this.#stack = clip(chain.spans, fromOffset, chain.endOffset).reverse();
  }

  /**
   * Returns the next span, its batches and its stored bytes, which may have further batches; null at the end. Only the
   * very first batch may begin before the start.
   */
  *next(): Task<{ readonly span: Span; readonly batches: readonly Batch[]; readonly stored: Uint8Array } | null> {
    yield* this.#readAhead();
    const next = this.#ahead.shift();
    if (next === undefined) return null;
    const { span } = next;
    const stored = yield* next.bytes;
    const batches = batchesOf(span, stored);
    for (const { header } of batches) {
      const isFirst = this.#offset === this.#startOffset && header.baseOffset < this.#offset;
      if (header.baseOffset !== this.#offset && !isFirst) break;
      this.#offset = endOffsetOf(header);
    }
    if (this.#offset === span.endOffset) return { span, batches, stored };
    throw corruptSpan(this.#bucket, span, `it has no batch that begins at offset ${this.#offset}`);
  }

  *#readAhead(): Task {
    const aheadBytes = () => this.#ahead.reduce((sum, { span }) => sum + span.size, 0);
    while (this.#stack.length > 0 && this.#ahead.length < AHEAD_SPANS && aheadBytes() < AHEAD_BYTES) {
      const span = this.#stack.at(-1)!;
      if (!span.isPage) {
        this.#stack.pop();
        this.#ahead.push({ span, bytes: yield* fork(readSpan(this.#bucket, span)) });
        continue;
      }
      const spans = yield* attempt(readPage(this.#bucket, span));
      // The spans before a damaged page are returned first, so that the reported damage is the first in the chain.
      if (isDamage(spans) && this.#ahead.length > 0) return;
      if (spans instanceof BackupError) throw spans;
      this.#stack.splice(-1, 1, ...spans.reverse());
    }
  }
}

/**
 * Returns the batches within a span's offsets. The empty batches that compaction leaves are cut to fit. One may also
 * overlap the batches before it, if the log was compacted while the span was read from it.
 */
function batchesOf(span: Span, bytes: Uint8Array): Batch[] {
  const batches: Batch[] = [];
  let nextOffset = span.baseOffset;
  for (const { header, position } of readBatches(bytes)) {
    const baseOffset = Math.max(header.baseOffset, nextOffset);
    const endOffset = Math.min(endOffsetOf(header), span.endOffset);
    if (baseOffset >= endOffset) continue;
    nextOffset = endOffset;
    const isCut = endOffset - baseOffset <= header.lastOffsetDelta;
    if (isCut && header.recordsCount === 0 && header.producerId === NO_PRODUCER_ID) {
      batches.push(filler(baseOffset, endOffset, header.partitionLeaderEpoch, hasRemovedTombstones(header)));
    } else batches.push({ header, bytes: bytes.subarray(position, position + header.sizeBytes) });
  }
  return batches;
}

/** Returns a batch without records that covers the offsets. */
export function filler(baseOffset: number, endOffset: number, leaderEpoch: number, hadTombstones = false): Batch {
  return batchOf(emptyBatch({ baseOffset, lastOffset: endOffset - 1, leaderEpoch, hadTombstones }));
}

/** @param bytes One valid batch. */
export function batchOf(bytes: Uint8Array): Batch {
  return { header: (readBatchHeader(bytes) as { header: BatchHeader }).header, bytes };
}
