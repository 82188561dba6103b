/**
 * A slow partition with a short local retention has many segments with a single block. The index names only a segment's
 * page, so it would take one request to locate the block and another to read it. But the block lies between the header
 * and the page, so one request returns both. The span of the page then stands for the block.
 */
import { crc32c } from "@chronik/crc32c";
import type { Task } from "@chronik/wal/internal";
import { type Bucket, dataKey, type Extent, isSegment } from "../bucket/bucket.ts";
import { decodePage, type Span, spansThrough } from "../bucket/chain.ts";
import { HEADER_BYTES } from "../bucket/segment.ts";
import { rejected } from "../error.ts";

/** Whether a span is the page of a segment whose records would fit in one block. */
export function isSmallSegment({ isPage, level, object, position }: Span, blockBytes: number): boolean {
  return isPage && level === 0 && isSegment(object) && position - HEADER_BYTES <= blockBytes;
}

/** Returns the size of the request that reads a block or a small segment. */
export function downloadSizeOf({ isPage, position, size }: Span): number {
  return isPage ? position - HEADER_BYTES + size : size;
}

/**
 * Returns the only block of a small segment. Throws if the segment is damaged or has several blocks. The caller must
 * then read the page and the blocks separately, which confines damage to one block.
 *
 * @returns The block's span within the offsets of `page`, and all of its recorded aborts.
 */
export function* readSmallSegment(
  bucket: Bucket,
  page: Span,
): Task<{ readonly span: Span; readonly bytes: Uint8Array; readonly aborts: Span["aborts"] }> {
  const range = { position: HEADER_BYTES, size: downloadSizeOf(page) };
  const partOf = (bytes: Uint8Array, { position, size }: Extent) =>
    bytes.subarray(position - HEADER_BYTES, position - HEADER_BYTES + size);
  const has = (bytes: Uint8Array, extent: Extent) => crc32c(partOf(bytes, extent)) === extent.crc;
  const isIntact = (bytes: Uint8Array) =>
    bytes.length === range.size &&
    has(bytes, page) &&
    decodePage(partOf(bytes, page)).every((block) => has(bytes, block));
  const bytes = yield* bucket.homeOf(page.object).get(dataKey(page.object), range, isIntact);
  const blocks = decodePage(partOf(bytes, page));
  if (blocks.length !== 1) throw rejected(`${page.object} has ${blocks.length} blocks`);
  return { span: spansThrough(page, blocks)[0]!, bytes: partOf(bytes, blocks[0]!), aborts: blocks[0]!.aborts };
}
