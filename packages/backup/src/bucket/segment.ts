/**
 * A segment is an object with consecutive batches of one partition, all of whose transactions have ended:
 *
 *     header | blocks | page of the blocks | index pages
 *
 * The header locates the page of the blocks, so a listing and the headers suffice to rebuild an index. The index pages
 * list this segment and the earlier ones; the last is the root, which the metadata names. Every page is stored twice in
 * a row, so that a flipped bit costs at most one block.
 */
import { crc32c } from "@chronik/crc32c";
import { assert, mapTasks, type Task } from "@chronik/wal/internal";
import { unlessDamaged } from "../task-errors.ts";
import { type Bucket, dataKey, isSegment, SEGMENTS, sourceOfObject } from "./bucket.ts";
import { clip, loadSpan, type Span, spanAt, storeSpan } from "./chain.ts";

export const HEADER_BYTES = 512;
const MAGIC = "chronik-segment-1";
const OFFSET_DIGITS = 16;
const SEGMENT_KEY = /^segments\/[0-9a-f]{32}\/\d+\/(\d{16})-(\d+)-(\d+)-(\d+)-(\d+)-[0-9a-f]{12}$/;
const HEADERS_AT_ONCE = 16;

/** What the key of a segment says about it. An object with only index pages has no offsets. */
export interface SegmentName {
  readonly key: string;
  readonly baseOffset: number;
  /** No page in the object lists later offsets, so the object is not needed once the partition starts here. */
  readonly endOffset: number;
  /** The version of the sealed records for which it was written. No later version begins to refer to it. */
  readonly version: number;
  readonly leaderEpoch: number;
  /** The round of the latest point when it was written. */
  readonly round: number;
}

/** @param key A chain key. */
export function segmentDirectory(key: string): string {
  return `${SEGMENTS}${key}/`;
}

/** Keys sort by their end offset. */
export function segmentKey(directory: string, name: Omit<SegmentName, "key">, uuid: string): string {
  const { baseOffset, endOffset, version, leaderEpoch, round } = name;
  return [directory + padded(endOffset), baseOffset, version, leaderEpoch, round, uuid.slice(0, 12)].join("-");
}

/** Returns null for a key that the backup has not written. */
export function parseSegmentKey(key: string): SegmentName | null {
  const [endOffset, baseOffset = 0, version = 0, leaderEpoch = 0, round = 0] =
    SEGMENT_KEY.exec(key)?.slice(1).map(Number) ?? [];
  return endOffset === undefined ? null : { key, baseOffset, endOffset, version, leaderEpoch, round };
}

function padded(offset: number): string {
  return String(offset).padStart(OFFSET_DIGITS, "0");
}

/** Whether a span lists segments, rather than blocks or the spans of packs. */
export function isIndexPage({ isPage, level, object }: Span): boolean {
  return isPage && level > 0 && isSegment(object);
}

/** @param page The span of the page of the segment's blocks; null if it has none. */
export function encodeHeader(page: Span | null): Uint8Array {
  const text = JSON.stringify(page && storeSpan(page));
  const line = `${MAGIC} ${crc32c(new TextEncoder().encode(text))} ${text}`;
  assert(line.length < HEADER_BYTES, "the header of a segment has a fixed size");
  return new TextEncoder().encode(`${line.padEnd(HEADER_BYTES - 1)}\n`);
}

function decodeHeader(bytes: Uint8Array): Span | null {
  const [magic, crc, text = ""] = new TextDecoder().decode(bytes).trimEnd().split(" ");
  const isIntact = magic === MAGIC && crc === String(crc32c(new TextEncoder().encode(text))) && text !== "null";
  return isIntact ? loadSpan(JSON.parse(text)) : null;
}

/** Lists the segments of a partition that have offsets in a range. */
export function* listSegments(bucket: Bucket, directory: string, range: OffsetSpan): Task<SegmentName[]> {
  const keys = yield* bucket.list(directory, { after: directory + padded(range.baseOffset + 1) });
  const names = keys.flatMap((key) => parseSegmentKey(key) ?? []);
  return names.filter(({ baseOffset, endOffset }) => baseOffset < Math.min(endOffset, range.endOffset));
}

export type OffsetSpan = Pick<Span, "baseOffset" | "endOffset">;

/**
 * Finds the segments that a damaged index page lists. Offsets without a readable segment get a span that cannot be
 * read either.
 */
export function* rebuildIndexPage(bucket: Bucket, page: Span): Task<Span[]> {
  const key = dataKey(page.object);
  const { version } = parseSegmentKey(key)!;
  const home = bucket.homeOf(page.object);
  const listed = yield* listSegments(home, key.slice(0, key.lastIndexOf("/") + 1), page);
  const source = sourceOfObject(page.object);
  const names = listed.filter((name) => name.version <= version);
  const spans = yield* segmentsOf(home, names, page, { object: key, maxTimestamp: page.maxTimestamp });
  return spans.map((span) => spanAt(source, span));
}

/**
 * Covers a range with the given segments. If several have an offset, the latest counts: the others were replaced by a
 * repair or an unclean election, or were never committed. They may hold records that the partition has lost since.
 * Until a sweep deletes them, those would be returned if the segment that has both their offsets and the index is lost
 * too.
 *
 * @param lost Describes the offsets that no segment has.
 */
export function* segmentsOf(
  bucket: Bucket,
  names: readonly SegmentName[],
  range: OffsetSpan,
  lost: Pick<Span, "object" | "maxTimestamp">,
): Task<Span[]> {
  const byBase = names.toSorted((one, other) => other.baseOffset - one.baseOffset);
  const parts: (OffsetSpan & { readonly key: string | undefined })[] = [];
  let around: SegmentName[] = [];
  for (let offset = range.baseOffset; offset < range.endOffset;) {
    while (byBase.length > 0 && byBase.at(-1)!.baseOffset <= offset) around.push(byBase.pop()!);
    around = around.filter(({ endOffset }) => endOffset > offset);
    const [latest] = around.sort((one, other) => other.version - one.version || other.leaderEpoch - one.leaderEpoch);
    const limits = [range.endOffset, latest?.endOffset, byBase.at(-1)?.baseOffset];
    const endOffset = Math.min(...limits.filter((limit) => limit !== undefined));
    const isContinued = parts.length > 0 && parts.at(-1)!.key === latest?.key;
    parts.push({ key: latest?.key, baseOffset: isContinued ? parts.pop()!.baseOffset : offset, endOffset });
    offset = endOffset;
  }
  return yield* mapTasks(parts, HEADERS_AT_ONCE, function* ({ key, baseOffset, endOffset }) {
    const page = key === undefined ? null : yield* readHeader(bucket, key);
    if (page !== null) return clip([page], baseOffset, endOffset)[0]!;
    return unreadableSpan({ baseOffset, endOffset }, key ?? lost.object, lost.maxTimestamp);
  });
}

/** Returns null if the header is damaged. */
function* readHeader(bucket: Bucket, key: string): Task<Span | null> {
  const range = { position: 0, size: HEADER_BYTES };
  const bytes = yield* unlessDamaged(bucket.get(key, range, (each) => decodeHeader(each)?.object === key));
  return bytes && decodeHeader(bytes);
}

/** Stands for offsets whose location is not known. It has no size, and reading it fails. */
export function unreadableSpan(range: OffsetSpan, object: string, maxTimestamp: number): Span {
  const { baseOffset, endOffset } = range;
  const extent = { object, position: 0, size: 0, crc: 0 };
  return { ...extent, baseOffset, endOffset, maxTimestamp, level: 0, isPage: false, dataBytes: 0, aborts: [] };
}

export function isUnreadable({ size }: Span): boolean {
  return size === 0;
}
