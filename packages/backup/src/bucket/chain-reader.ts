import {
  type Batch,
  batchOf,
  emptyBatch,
  endOffsetOf,
  hasRemovedTombstones,
  neutralMarker,
  OFFSETS_PER_BATCH_MAX,
} from "@chronik/broker/internal";
import { NO_PRODUCER_ID, readBatches } from "@chronik/kafka-protocol";
import { fork, mapTasks, type Task } from "@chronik/wal/internal";
import { BackupError, isDamage } from "../error.ts";
import { attempt } from "../task-errors.ts";
import { type Bucket, dataKey, isSegment } from "./bucket.ts";
import { type Chain, clip, decodePage, emptyChain, type Span, spansThrough } from "./chain.ts";
import { isIndexPage, isUnreadable, rebuildIndexPage } from "./segment.ts";

/** Limits of the reads that are in flight ahead of the caller. */
const AHEAD_BYTES = 16 * 1024 * 1024;
const AHEAD_SPANS = 16;
const CHAINS_AT_ONCE = 8;

/** Reads a span, and adds its offsets to the error if it is damaged. */
export function* readSpan(bucket: Bucket, span: Span): Task<Uint8Array> {
  if (isUnreadable(span)) {
    const url = bucket.homeOf(span.object).urlOf(dataKey(span.object));
    throw new BackupError("OBJECT_MISSING", `${url} is missing or corrupt, or a segment before it is missing`, span);
  }
  try {
    const bytes = yield* attempt(bucket.read(span));
    if (!(bytes instanceof BackupError)) return bytes;
    if (bytes.code !== "OBJECT_CORRUPT" || !span.isPage || !isSegment(span.object)) throw bytes;
    return yield* bucket.read({ ...span, position: span.position + span.size });
  } catch (error) {
    throw isDamage(error) ? new BackupError(error.code, error.message, span) : error;
  }
}

/** Throws unless all records of a chain can be read. */
export function* readBack(bucket: Bucket, chain: Chain): Task {
  const reader = new ChainReader(bucket, chain);
  for (let next = yield* reader.next(); next !== null; next = yield* reader.next()) bucket.free(next.stored);
}

export function corruptSpan(bucket: Bucket, span: Span, problem: string): BackupError {
  const { message } = bucket.homeOf(span.object).corrupt(dataKey(span.object), problem);
  return new BackupError("OBJECT_CORRUPT", message, span);
}

export function* readStoredPage(bucket: Bucket, page: Span): Task<Span[]> {
  return spansThrough(page, decodePage(yield* readSpan(bucket, page)));
}

/** Like {@link readStoredPage}, but rebuilds an index page that is damaged. */
export function* readPage(bucket: Bucket, page: Span): Task<Span[]> {
  try {
    return yield* readStoredPage(bucket, page);
  } catch (error) {
    if (!isDamage(error) || !isIndexPage(page)) throw error;
    return yield* rebuildIndexPage(bucket, page);
  }
}

/** Returns how many times the usual read-ahead a reader may use. */
export type AheadFactor = () => number;

/**
 * Runs a task that reads a chain for each item, several at a time. The last ones take over the read-ahead of those that
 * have ended, so that one large partition fills a distant link as well as many do. The store adapts to a slow one.
 */
export function mapChains<Item, Value>(
  items: readonly Item[],
  taskOf: (item: Item, aheadFactor: AheadFactor) => Task<Value>,
): Task<Value[]> {
  let unfinished = items.length;
  return mapTasks(items, CHAINS_AT_ONCE, function* (item) {
    const value = yield* taskOf(item, () => Math.max(1, CHAINS_AT_ONCE / unfinished));
    unfinished--;
    return value;
  });
}

/** Reads a chain from an offset to its end, a span at a time. */
export class ChainReader {
  readonly #bucket: Bucket;
  readonly #startOffset: number;
  /** The spans that have not been requested, last first. */
  readonly #stack: Span[];
  readonly #ahead: { readonly span: Span; readonly bytes: Task<Uint8Array> }[] = [];
  readonly #aheadFactor: AheadFactor;
  #offset: number;
  #readBytes = 0;

  /** @param fromOffset The chain's start offset, or the end of a batch. */
  constructor(
    bucket: Bucket,
    chain: Chain,
    fromOffset: number = chain.startOffset,
    aheadFactor: AheadFactor = () => 1,
  ) {
    this.#aheadFactor = aheadFactor;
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
    this.#readBytes += span.size;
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
    // It grows with what was read, because a reader is abandoned at the first damage, together with its read-ahead.
    const factor = Math.min(this.#aheadFactor(), 1 + this.#readBytes / AHEAD_BYTES);
    while (this.#stack.length > 0 && this.#ahead.length < factor * AHEAD_SPANS && aheadBytes() < factor * AHEAD_BYTES) {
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
export function batchesOf(span: Span, bytes: Uint8Array): Batch[] {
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

/** Returns batches without records that cover any number of offsets. */
export function fillers(baseOffset: number, endOffset: number, leaderEpoch: number): Batch[] {
  const batches: Batch[] = [];
  for (let offset = baseOffset; offset < endOffset; offset += OFFSETS_PER_BATCH_MAX) {
    batches.push(filler(offset, Math.min(endOffset, offset + OFFSETS_PER_BATCH_MAX), leaderEpoch));
  }
  return batches;
}

/** Returns the batches that take a log to the end of the gap of a restore. The last one lets consumers advance. */
export function gapBatches(logEndOffset: number, endOffset: number, timestamp: number): Batch[] {
  if (logEndOffset >= endOffset) return [];
  const last = { baseOffset: endOffset - 1, lastOffset: endOffset - 1, leaderEpoch: 0 };
  return [...fillers(logEndOffset, last.baseOffset, 0), batchOf(neutralMarker(last, timestamp))];
}

/** Returns a chain of the spans, for a {@link ChainReader}. */
export function chainOfSpans(spans: readonly Span[]): Chain {
  return { ...emptyChain(spans[0]?.baseOffset ?? 0), endOffset: spans.at(-1)?.endOffset ?? 0, spans };
}
