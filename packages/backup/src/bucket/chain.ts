/**
 * The backup of one partition. A chain is a short list of spans, each of which is either a run of batches or a page
 * that lists further spans. Older spans are folded into pages, so the list grows with the logarithm of the data.
 *
 * The sealed records come first, in segments (`segment.ts`). The later ones are in packs that partitions share.
 */
import { type Extent, objectAt, sourceOfObject } from "./bucket.ts";

/** A producer id, the first offset of its transaction, and the offset of the abort marker. */
export type Abort = readonly [producerId: number, firstOffset: number, lastOffset: number];

export interface Span extends Extent {
  /** The offsets that the span contributes. Its batches or its page may cover more, which readers ignore. */
  readonly baseOffset: number;
  readonly endOffset: number;
  /** At least the time of the upload if a batch has records without a timestamp. */
  readonly maxTimestamp: number;
  /** How often its contents have been merged or folded. The page of a segment has level 0, like its blocks. */
  readonly level: number;
  readonly isPage: boolean;
  /** Total size of the batches. An estimate if the start is clipped, and a lower bound if the end is. */
  readonly dataBytes: number;
  /** The aborted transactions that have batches in the span, and their markers after it. */
  readonly aborts: readonly Abort[];
}

export interface Chain {
  readonly startOffset: number;
  readonly endOffset: number;
  /** The epoch of the leader that last confirmed that the chain agrees with its log. */
  readonly leaderEpoch: number;
  /** The leader epoch of the last batch; −1 if it is not known. */
  readonly lastEpoch: number;
  /** Set if it may have records that compaction has removed from the log. */
  readonly isCompacted?: true;
  /**
   * Where the tiered records of an earlier chain end. All transactions with batches before it had ended, and the spans
   * record how, but the log may have lost their markers since.
   */
  readonly seamOffset?: number;
  /** The state of the partition's sealed records that the chain reflects. */
  readonly sealed?: {
    readonly version: number;
    readonly endOffset: number;
    /** See `SealedIndex.pin`. */
    readonly pin?: string | undefined;
  };
  /** When the chain was begun. */
  readonly sinceMs: number;
  /** The producer id and first offset of each transaction that has no marker yet. */
  readonly open: readonly (readonly [producerId: number, firstOffset: number])[];
  /** They cover `[startOffset, endOffset)` without gaps. */
  readonly spans: readonly Span[];
}

export function emptyChain(offset: number, sinceMs = 0): Chain {
  return { startOffset: offset, endOffset: offset, leaderEpoch: -1, lastEpoch: -1, sinceMs, open: [], spans: [] };
}

/** Returns the parts of the spans that are within the offsets. */
export function clip(spans: readonly Span[], baseOffset: number, endOffset: number): Span[] {
  return spans
    .filter((span) => Math.max(span.baseOffset, baseOffset) < Math.min(span.endOffset, endOffset))
    .map((span) => {
      const part = {
        baseOffset: Math.max(span.baseOffset, baseOffset),
        endOffset: Math.min(span.endOffset, endOffset),
      };
      // Retention deletes what is followed by enough bytes, so the bytes before a cut must not be overestimated.
      if (part.endOffset < span.endOffset) return { ...span, ...part, dataBytes: 0 };
      const share = (part.endOffset - part.baseOffset) / (span.endOffset - span.baseOffset);
      return { ...span, ...part, dataBytes: Math.ceil(span.dataBytes * share) };
    });
}

export function dataBytesOf(spans: readonly Span[]): number {
  return spans.reduce((sum, { dataBytes }) => sum + dataBytes, 0);
}

/** The offset below which the outcome of every transaction is in the chain. */
export function stableOffsetOf({ endOffset, open }: Chain): number {
  return open.reduce((least, [, firstOffset]) => Math.min(least, firstOffset), endOffset);
}

type Numbers = [number, number, number, number, number, number, number, number, number];
export type StoredSpan = [object: string, ...Numbers, ...Abort[]];

/** Spans are stored as arrays, because a restore point repeats thousands of them. */
export function storeSpan(span: Span): StoredSpan {
  const { object, position, size, crc, baseOffset, endOffset, maxTimestamp, level, isPage, dataBytes, aborts } = span;
  return [object, position, size, crc, baseOffset, endOffset, maxTimestamp, level, +isPage, dataBytes, ...aborts];
}

export function loadSpan(stored: StoredSpan): Span {
  const [object, position, size, crc, baseOffset, endOffset, maxTimestamp, level, page, dataBytes, ...aborts] = stored;
  const isPage = page === 1;
  return { object, position, size, crc, baseOffset, endOffset, maxTimestamp, level, isPage, dataBytes, aborts };
}

export function encodeChain(chain: Chain): string {
  return JSON.stringify({ ...chain, spans: chain.spans.map(storeSpan) });
}

export function decodeChain(text: string): Chain {
  const stored = JSON.parse(text) as Omit<Chain, "spans"> & { spans: StoredSpan[] };
  return { ...stored, spans: stored.spans.map(loadSpan) };
}

export function encodePage(spans: readonly Span[]): Uint8Array {
  return new TextEncoder().encode(JSON.stringify(spans.map(storeSpan)));
}

export function decodePage(bytes: Uint8Array): Span[] {
  return (JSON.parse(new TextDecoder().decode(bytes)) as StoredSpan[]).map(loadSpan);
}

/** Returns the spans of a page as they apply through the span that refers to it. */
export function spansThrough(page: Span, spans: readonly Span[]): Span[] {
  const source = sourceOfObject(page.object);
  return clip(spans, page.baseOffset, page.endOffset).map((span) => withAborts(spanAt(source, span), page.aborts));
}

/** Returns a span as other backups refer to it. */
export function spanAt(source: string | null, span: Span): Span {
  return source === null ? span : { ...span, object: objectAt(source, span.object) };
}

/** Returns the span of a page that lists consecutive spans. */
export function pageOf(spans: readonly Span[], extent: Extent, level: number): Span {
  return {
    ...extent,
    baseOffset: spans[0]!.baseOffset,
    endOffset: spans.at(-1)!.endOffset,
    level,
    isPage: true,
    aborts: [],
    maxTimestamp: spans.reduce((most, { maxTimestamp }) => Math.max(most, maxTimestamp), -1),
    dataBytes: dataBytesOf(spans),
  };
}

/** Adds those of the transactions, all of which end after the span, that began before its end. */
export function withAborts(span: Span, aborts: readonly Abort[]): Span {
  const own = aborts.filter(([, firstOffset]) => firstOffset < span.endOffset);
  return own.length === 0 ? span : { ...span, aborts: [...span.aborts, ...own] };
}
