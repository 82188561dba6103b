import { type Batch, endOffsetOf } from "@chronik/broker/internal";
import { crc32c, crc32cConcat } from "@chronik/crc32c";
import { assert, fork, type Task } from "@chronik/wal/internal";
import type { Bucket } from "../bucket/bucket.ts";
import { type Abort, encodePage, pageOf, type Span } from "../bucket/chain.ts";
import { readStoredPage } from "../bucket/chain-reader.ts";
import { encodeHeader, HEADER_BYTES, isIndexPage, isUnreadable, type OffsetSpan } from "../bucket/segment.ts";
import type { Tuning } from "../settings.ts";
import { unlessDamaged } from "../task-errors.ts";

const UPLOADS_MAX = 2;

/** Consecutive batches that become one span of a segment. */
export interface NewBlock extends Pick<Span, "baseOffset" | "endOffset" | "maxTimestamp" | "aborts" | "crc"> {
  /** The writer takes ownership of them. */
  readonly chunks: readonly Uint8Array[];
  readonly sizeBytes: number;
}

export interface SegmentWriterInit {
  readonly bucket: Bucket;
  readonly tuning: Tuning;
  readonly newKey: (offsets: OffsetSpan) => string;
}

/** Writes consecutive records of one partition as segments, and the index of these and of segments that are kept. */
export class SegmentWriter {
  /** Number of segments that were begun. */
  segmentCount = 0;
  readonly #init: SegmentWriterInit;
  /** What the next root lists. */
  #entries: Span[] = [];
  /** The last root, unless entries were added since. */
  #root: Span | null = null;
  #blocks: NewBlock[] = [];
  #blockBytes = 0;
  #endOffset: number | null = null;
  readonly #uploads: Task[] = [];

  constructor(init: SegmentWriterInit) {
    this.#init = init;
  }

  /** Whether the last segment is complete, so that finishing now would leave no small one. */
  get isAtBoundary(): boolean {
    return this.#blocks.length === 0;
  }

  /** Continues an index. The last root is replaced by its contents, so that the tree does not grow deeper each time. */
  *continueAfter(spans: readonly Span[]): Task {
    const last = spans.at(-1);
    const listed = last && isIndexPage(last) ? yield* unlessDamaged(readStoredPage(this.#init.bucket, last)) : null;
    // A damaged root stays. Readers rebuild it, and find its objects again if they are put back.
    for (const span of listed !== null ? [...spans.slice(0, -1), ...listed] : spans) yield* this.keep(span);
  }

  /** Adds a span of a stored segment of this partition. */
  *keep(span: Span): Task {
    assert(!isUnreadable(span), "an index lists only stored segments");
    if (this.#blocks.length > 0) yield* this.#write();
    this.#advance(span);
    this.#entries.push(span);
    this.#root = null;
  }

  *add(block: NewBlock): Task {
    this.#advance(block);
    if (this.#blocks.push(block) === 1) this.segmentCount++;
    this.#blockBytes += block.sizeBytes;
    if (this.#blockBytes >= this.#init.tuning.segmentBytes) yield* this.#write();
  }

  /** Returns the root once everything is stored, or nothing if nothing was added. */
  *finish(): Task<Span[]> {
    if (this.#blocks.length > 0 || (this.#root === null && this.#entries.length > 0)) yield* this.#write();
    while (this.#uploads.length > 0) yield* this.#uploads.shift()!;
    return this.#root === null ? [] : [this.#root];
  }

  #advance({ baseOffset, endOffset }: OffsetSpan): void {
    assert((this.#endOffset ?? baseOffset) === baseOffset && baseOffset < endOffset, "sealed records have no gaps");
    this.#endOffset = endOffset;
  }

  *#write(): Task {
    const { bucket, tuning, newKey } = this.#init;
    const blocks = this.#blocks;
    this.#blocks = [];
    this.#blockBytes = 0;
    const endOffset = this.#endOffset!;
    const object = newKey({ baseOffset: blocks[0]?.baseOffset ?? endOffset, endOffset });
    const body: Uint8Array[] = [];
    let [position, bodyCrc] = [HEADER_BYTES, 0];
    const append = (chunks: readonly Uint8Array[], size: number, crc: number) => {
      for (const chunk of chunks) body.push(chunk);
      bodyCrc = crc32cConcat(bodyCrc, crc, size);
      position += size;
      return { object, position: position - size, size, crc };
    };
    const appendPage = (spans: readonly Span[], level: number): Span => {
      const page = encodePage(spans);
      const crc = crc32c(page);
      const extent = append([page], page.length, crc);
      append([page.slice()], page.length, crc);
      return pageOf(spans, extent, level);
    };
    const spans = blocks.map(({ chunks, sizeBytes, crc, baseOffset, endOffset, maxTimestamp, aborts }): Span => {
      const contents = { baseOffset, endOffset, maxTimestamp, aborts, dataBytes: sizeBytes };
      return { ...append(chunks, sizeBytes, crc), ...contents, level: 0, isPage: false };
    });
    const segment = spans.length === 0 ? null : appendPage(spans, 0);
    const entries: Span[] = [];
    for (const entry of segment === null ? this.#entries : [...this.#entries, segment]) {
      entries.push(entry);
      // Like the carry of a counter.
      const { indexFanOut } = tuning;
      while (entries.length >= indexFanOut && entries.at(-indexFanOut)!.level <= entries.at(-1)!.level) {
        const last = entries.splice(-indexFanOut);
        entries.push(appendPage(last, levelAbove(last)));
      }
    }
    this.#entries = entries;
    this.#root = appendPage(entries, levelAbove(entries));
    const header = encodeHeader(segment);
    const crc = crc32cConcat(crc32c(header), bodyCrc, position - HEADER_BYTES);
    if (this.#uploads.length === UPLOADS_MAX) yield* this.#uploads.shift()!;
    this.#uploads.push(yield* fork(bucket.put(object, [header, ...body], crc)));
  }
}

function levelAbove(spans: readonly Span[]): number {
  return Math.max(...spans.map(({ level }) => level)) + 1;
}

/**
 * Copies consecutive batches into blocks.
 *
 * @param source The span that had them, with all its aborted transactions. Its offsets limit those of the blocks.
 */
export function blocksOf(
  batches: readonly Batch[],
  source: Pick<Span, "baseOffset" | "maxTimestamp" | "aborts">,
  blockBytes: number,
): NewBlock[] {
  const groups: { readonly batches: Batch[]; sizeBytes: number }[] = [];
  for (const batch of batches) {
    const isFull = (groups.at(-1)?.sizeBytes ?? blockBytes) + batch.bytes.length > blockBytes;
    if (isFull) groups.push({ batches: [], sizeBytes: 0 });
    groups.at(-1)!.batches.push(batch);
    groups.at(-1)!.sizeBytes += batch.bytes.length;
  }
  return groups.map(({ batches, sizeBytes }) => {
    const bytes = new Uint8Array(sizeBytes);
    let [position, maxTimestamp] = [0, -1];
    for (const { header, bytes: batch } of batches) {
      bytes.set(batch, position);
      position += batch.length;
      maxTimestamp = Math.max(maxTimestamp, header.maxTimestamp < 0 ? source.maxTimestamp : header.maxTimestamp);
    }
    const baseOffset = Math.max(source.baseOffset, batches[0]!.header.baseOffset);
    const endOffset = endOffsetOf(batches.at(-1)!.header);
    const aborts = abortsAcross(source.aborts, endOffset);
    return { chunks: [bytes], sizeBytes, crc: crc32c(bytes), baseOffset, endOffset, maxTimestamp, aborts };
  });
}

/** Returns the aborted transactions that a reader of a block cannot find in it, because their marker comes later. */
export function abortsAcross(aborts: readonly Abort[], endOffset: number): Abort[] {
  return aborts.filter(([, firstOffset, lastOffset]) => firstOffset < endOffset && lastOffset >= endOffset);
}
