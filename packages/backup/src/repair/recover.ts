/** Finds other copies of the records of a damaged span. */
import { endOffsetOf, firstLostOffset, type PartitionImage } from "@chronik/broker/internal";
import type { Task } from "@chronik/wal/internal";
import { type Bucket, dataKey, isSegment, sourceOfObject } from "../bucket/bucket.ts";
import { listPoints } from "../bucket/catalog.ts";
import { type Chain, clip, type Span, stableOffsetOf } from "../bucket/chain.ts";
import { batchesOf, ChainReader, chainOfSpans } from "../bucket/chain-reader.ts";
import { chainKey, Point } from "../bucket/point.ts";
import { isUnreadable, type OffsetSpan, parseSegmentKey, segmentDirectory } from "../bucket/segment.ts";
import { abortsIn } from "../bucket/transactions.ts";
import { unavailable } from "../error.ts";
import { requireOwnStore } from "../sealed/own-store.ts";
import { SEGMENTS_PER_CHANGE, type SealedChange } from "../sealed/sealed-change.ts";
import { isBorrowed } from "../sealed/sealed-index.ts";
import { blocksOf, type NewBlock } from "../sealed/segment-writer.ts";
import { unlessDamaged } from "../task-errors.ts";
import type { BlockCache } from "../tiering/block-cache.ts";
import { overlaps } from "./find-damage.ts";
import { type Piece, salvage } from "./salvage.ts";
import type { SourceCheck } from "./source-check.ts";

/** A block that replaces some of the damaged offsets. */
export interface Recovered {
  readonly block: NewBlock;
  /** For the operator. */
  readonly source: string;
}

export interface RecoverySources {
  readonly change: SealedChange;
  readonly bucket: Bucket;
  readonly cache: BlockCache | null;
  readonly sources: SourceCheck;
}

/** The outcome for the first part of a damaged span. The parts are small enough to be held in memory. */
export interface Recovery extends OffsetSpan {
  /** In order. */
  readonly found: readonly Recovered[];
}

export const FROM_LOG = "the leader's log";

/** Finds blocks for as many of the first offsets of a span as possible. Throws if a store fails or is absent. */
export function* recover(from: RecoverySources, whole: Span): Task<Recovery> {
  const { change, bucket, cache, sources } = from;
  const { partition, node } = change;
  const found: Recovered[] = [];
  const bytesMax = SEGMENTS_PER_CHANGE * node.settings.segmentBytes;
  const { baseOffset } = whole;
  const { logStartOffset } = partition.replica;
  if (baseOffset >= logStartOffset) {
    const limitOffset = Math.min(whole.endOffset, change.stableOffset);
    if (baseOffset >= limitOffset) throw unavailable("its leader does not know yet that these records are committed");
    let endOffset = baseOffset;
    for (let bytes = 0; endOffset < limitOffset && bytes < bytesMax;) {
      const block = yield* change.readBlock(endOffset, limitOffset);
      found.push({ block, source: FROM_LOG });
      [endOffset, bytes] = [block.endOffset, bytes + block.sizeBytes];
    }
    return { baseOffset, endOffset, found };
  }
  let span = { ...whole, endOffset: Math.min(whole.endOffset, logStartOffset) };
  const canRead = yield* sources.canRead(span);
  const unread: Span[] = [];
  const earlier = canRead ? yield* fromEarlierPoints(from, span, bytesMax, unread) : [];
  // A later point may have the records that follow.
  span = { ...span, endOffset: endOffsetOfPieces(earlier) ?? span.endOffset };
  const lacking = () => uncovered(span, found);
  const take = (source: string, pieces: readonly Piece[]) => {
    for (const { batches, aborts } of pieces) {
      for (const { baseOffset, endOffset } of lacking()) {
        // Only the partition's first batch may begin before its offsets.
        const begins = (offset: number) => offset >= baseOffset || baseOffset === partition.startOffset;
        const within = batches.filter(({ header }) => {
          return begins(header.baseOffset) && endOffsetOf(header) > baseOffset && endOffsetOf(header) <= endOffset;
        });
        const blocks = blocksOf(
          within,
          { baseOffset, maxTimestamp: span.maxTimestamp, aborts },
          node.settings.blockBytes,
        );
        for (const block of blocks) found.push({ block, source });
      }
    }
  };
  take("an earlier restore point", earlier);
  const cached = cache?.copies((other) => overlaps(other, span) && mayHaveSameRecords(span, other)) ?? [];
  take(
    "the leader's cache",
    cached.map((each) => pieceOf(each.span, each.stored)),
  );
  if (lacking().length > 0 && canRead) {
    take("the intact batches of the damaged object", yield* fromObject(bucket, span));
  }
  // What is still lacking may be given up, so each store that failed to deliver it must really be there.
  if (lacking().length > 0) {
    yield* requireOwnStore(node);
    for (const each of [span, ...unread]) yield* sources.requirePresent(each);
  }
  found.sort((one, other) => one.block.baseOffset - other.block.baseOffset);
  return { baseOffset, endOffset: span.endOffset, found };
}

/** The cache has the blocks of all partitions, and a pack has those of several. */
function mayHaveSameRecords(damaged: Span, block: Span): boolean {
  if (!isSegment(damaged.object)) return damaged.object === block.object && damaged.position === block.position;
  return block.object.startsWith(damaged.object.slice(0, damaged.object.lastIndexOf("/") + 1));
}

/** Returns the parts of a range that no block covers. */
export function uncovered(range: OffsetSpan, found: readonly Recovered[]): OffsetSpan[] {
  const blocks = found.map(({ block }) => block).sort((one, other) => one.baseOffset - other.baseOffset);
  return [range.baseOffset, ...blocks.map(({ endOffset }) => endOffset)]
    .map((baseOffset, at) => ({ baseOffset, endOffset: blocks[at]?.baseOffset ?? range.endOffset }))
    .filter(({ baseOffset, endOffset }) => baseOffset < endOffset);
}

function pieceOf(span: Span, stored: Uint8Array): Piece {
  return { batches: batchesOf(span, stored), aborts: [...abortsIn(stored), ...span.aborts] };
}

/** A partition in a backup whose earlier points may have the records of a damaged span. */
interface Origin {
  readonly bucket: Bucket;
  readonly key: string;
  /** The last round to search. A later point may lack the partition, because its topic has been deleted. */
  readonly lastRound: number;
  /** Whether the leader of that epoch had the same records at their offsets. */
  readonly isSameHistory: (leaderEpoch: number) => boolean;
}

/**
 * Searches the points of the partition itself, and then those of the partition from which it borrows the span.
 *
 * @param unread Receives the spans of earlier points that should have had the records.
 */
function* fromEarlierPoints(from: RecoverySources, span: Span, bytesMax: number, unread: Span[]): Task<Piece[]> {
  const { change, bucket, sources } = from;
  const { partition, node } = change;
  // After a loss, a log may differ from the earlier one even before the offset of the loss.
  const hasNoLoss = (image: PartitionImage | undefined, leaderEpoch: number) =>
    image !== undefined && firstLostOffset(image, leaderEpoch) === Number.POSITIVE_INFINITY;
  const own = {
    bucket,
    key: chainKey(partition.key),
    lastRound: Infinity,
    isSameHistory: (at: number) => hasNoLoss(partition.image, at),
  };
  const pieces = yield* fromEarlierPoint(own, span, bytesMax, { sources, unread });
  const segment = parseSegmentKey(dataKey(span.object));
  if (pieces.length > 0 || segment === null || !isBorrowed(span, partition)) return pieces;
  const [, topicId, index] = segment.key.split("/");
  const isLocal = sourceOfObject(span.object) === null;
  const image = isLocal ? node.host.image().topics.get(topicId!)?.partitions[Number(index)] : undefined;
  const isSameHistory = (at: number) => at === segment.leaderEpoch || hasNoLoss(image, at);
  const source = {
    bucket: bucket.homeOf(span.object),
    key: `${topicId}/${index}`,
    lastRound: segment.round + 1,
    isSameHistory,
  };
  return yield* fromEarlierPoint(source, span, bytesMax, { sources, unread });
}

/** The last point before the records were sealed or copied has them in other objects. */
function* fromEarlierPoint(
  origin: Origin,
  span: Span,
  bytesMax: number,
  { sources, unread }: { readonly sources: SourceCheck; readonly unread: Span[] },
): Task<Piece[]> {
  const { bucket, key, lastRound, isSameHistory } = origin;
  const points = (yield* listPoints(bucket)).filter(({ round }) => round <= lastRound);
  let earlier: Chain | null = null;
  for (let [low, high] = [0, points.length]; low < high;) {
    const middle = (low + high) >>> 1;
    const point = yield* unlessDamaged(Point.read(bucket, points[middle]!.object));
    const chain = point?.chain(key);
    const holder = chain?.spans.find(({ endOffset }) => endOffset > span.baseOffset);
    if (chain === undefined || holder?.object.startsWith(segmentDirectory(key))) high = middle;
    else [earlier, low] = [chain, middle + 1];
  }
  if (earlier === null || earlier.isCompacted || !isSameHistory(earlier.leaderEpoch)) return [];
  const spans = clip(earlier.spans, span.baseOffset, Math.min(span.endOffset, stableOffsetOf(earlier)));
  for (const each of spans) if (!(yield* sources.canRead(each))) return [];
  const reader = new ChainReader(bucket, chainOfSpans(spans));
  const pieces: Piece[] = [];
  for (let bytes = 0; bytes < bytesMax;) {
    const next = yield* unlessDamaged(reader.next());
    if (next === null) {
      unread.push(...clip(spans, endOffsetOfPieces(pieces) ?? span.baseOffset, span.endOffset));
      break;
    }
    pieces.push(pieceOf(next.span, next.stored));
    bytes += next.stored.length;
  }
  return pieces;
}

function endOffsetOfPieces(pieces: readonly Piece[]): number | undefined {
  const last = pieces.at(-1)?.batches.at(-1);
  return last === undefined ? undefined : endOffsetOf(last.header);
}

function* fromObject(bucket: Bucket, span: Span): Task<Piece[]> {
  const isBlock = !span.isPage && !isUnreadable(span);
  // A pack has the batches of other partitions too, so only a known part of it can be searched.
  if (!isBlock && (!isSegment(span.object) || span.object.endsWith("/"))) return [];
  const range = isBlock ? { position: span.position, size: span.size } : null;
  const bytes = yield* unlessDamaged(bucket.homeOf(span.object).get(dataKey(span.object), range, () => true));
  return bytes === null ? [] : yield* salvage(bytes, span, isBlock ? span.aborts : null);
}
