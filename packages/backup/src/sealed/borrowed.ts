/** Turns the records that a partition borrows, or that its index lacks, into segments of its own. */

import { createFinding, type Finding, type MetadataImage, type Partition } from "@chronik/broker/internal";
import { formatBytes } from "@chronik/diagnostics";
import type { Task } from "@chronik/wal/internal";
import { type Bucket, sourceOfObject } from "../bucket/bucket.ts";
import { type Chain, clip, dataBytesOf, type Span } from "../bucket/chain.ts";
import { ChainReader, chainOfSpans, readBack, readPage } from "../bucket/chain-reader.ts";
import { chainKey } from "../bucket/point.ts";
import { isUnreadable, listSegments, type OffsetSpan, segmentsOf } from "../bucket/segment.ts";
import { abortsIn } from "../bucket/transactions.ts";
import { BackupError, hasCode, isDamage, rejected } from "../error.ts";
import type { BackupNode } from "../node.ts";
import { attempt } from "../task-errors.ts";
import { readableEnd } from "../upload/cut-log.ts";
import { gapText } from "../upload/log-reader.ts";
import { SEGMENTS_PER_CHANGE, type SealedChange } from "./sealed-change.ts";
import { decodeSealed, isBorrowed, sealedIndexOf } from "./sealed-index.ts";
import { blocksOf } from "./segment-writer.ts";

/** Copies some of the oldest borrowed records. Throws at the first that cannot be read, after keeping those before. */
export function* copyBorrowed(change: SealedChange): Task {
  const { node, partition } = change;
  const { spans } = change.before;
  const first = spans.findIndex((span) => isBorrowed(span, partition));
  if (first < 0) return;
  const ownAt = spans.findIndex((span, at) => at > first && !isBorrowed(span, partition));
  const borrowed = chainOfSpans(spans.slice(first, ownAt < 0 ? undefined : ownAt));
  const writer = change.createWriter();
  yield* writer.continueAfter(spans.slice(0, first));
  const reader = new ChainReader(node.bucket, borrowed);
  let offset = borrowed.startOffset;
  let failure: BackupError | undefined;
  for (let count = 0; offset < borrowed.endOffset && writer.segmentCount <= SEGMENTS_PER_CHANGE; count++) {
    if (writer.segmentCount === SEGMENTS_PER_CHANGE && writer.isAtBoundary) break;
    const next = (yield* attempt(reader.next()))!;
    if (next instanceof BackupError) {
      if (count === 0) throw next;
      failure = next;
      break;
    }
    const source = { ...next.span, aborts: [...abortsIn(next.stored), ...next.span.aborts] };
    for (const block of blocksOf(next.batches, source, node.settings.blockBytes)) yield* writer.add(block);
    offset = next.span.endOffset;
  }
  const own = yield* writer.finish();
  // The source may be deleted once the copy is committed.
  const unreadable = yield* attempt(
    readBack(node.retryingBucket, chainOfSpans(clip(own, borrowed.startOffset, offset))),
  );
  if (unreadable instanceof BackupError) throw rejected(`the copy cannot be read back: ${unreadable.message}`);
  yield* change.commit([...own, ...clip(spans, offset, Number.POSITIVE_INFINITY)]);
  if (failure !== undefined) throw failure;
}

/**
 * Returns the tiered offsets that are not sealed, or null. An earlier version has tiered them, or the metadata has been
 * rolled back since they were sealed.
 */
export function unsealedTier(node: BackupNode, partition: Partition): OffsetSpan | null {
  const baseOffset = Math.max(partition.startOffset, sealedIndexOf(node, partition).endOffset);
  const endOffset = partition.replica.logStartOffset;
  return baseOffset < endOffset ? { baseOffset, endOffset } : null;
}

/** Adds those offsets to the index, as far as the latest point or the segments in the store have them. */
export function* indexUnsealedTier(change: SealedChange): Task {
  const { node, partition, before } = change;
  const range = unsealedTier(node, partition);
  if (range === null) return;
  const { bucket, head } = node;
  const point = head === null ? null : yield* attempt(node.point(head.object));
  if (point instanceof BackupError && !isDamage(point)) throw point;
  const chain = point instanceof BackupError ? undefined : point?.chain(chainKey(partition.key));
  const found = chain === undefined ? [] : yield* spansIn(bucket, partition, chain, range);
  const rest = { ...range, baseOffset: found.at(-1)?.endOffset ?? range.baseOffset };
  const names = rest.baseOffset < rest.endOffset ? yield* listSegments(bucket, change.directory, rest) : [];
  const listed = yield* segmentsOf(bucket, names, rest, { object: change.directory, maxTimestamp: -1 });
  const lost = listed.find(isUnreadable);
  const segments = lost === undefined ? listed : listed.slice(0, listed.indexOf(lost));
  if (found.length + segments.length > 0) {
    // A sweep would take segments of a later version for uploads that can still be committed.
    const version = names.reduce((most, name) => Math.max(most, name.version), before.version) + 1;
    const writer = change.createWriter(version);
    for (const segment of segments) yield* writer.keep(segment);
    const seamOffset = partition.image.unclean?.last ? range.endOffset : (chain?.seamOffset ?? before.seamOffset);
    const spans = [...before.spans, ...found, ...(yield* writer.finish())];
    yield* change.commit(spans, { version, seamOffset, lastEpoch: -1, pin: before.pin ?? chain?.sealed?.pin });
  }
  if (lost !== undefined) throw new BackupError("OBJECT_MISSING", gapText(lost.baseOffset, lost.endOffset), lost);
}

/** Returns the spans of a chain from the start of a range on. A page at its end is opened, to keep the sizes exact. */
function* spansIn(bucket: Bucket, partition: Partition, chain: Chain, range: OffsetSpan): Task<Span[]> {
  if (chain.isCompacted || chain.startOffset > range.baseOffset) return [];
  const endOffset = Math.min(range.endOffset, readableEnd(partition, chain));
  let spans = clip(chain.spans, range.baseOffset, chain.endOffset);
  for (;;) {
    spans = spans.filter(({ baseOffset }) => baseOffset < endOffset);
    const last = spans.at(-1);
    const inner = last?.isPage && last.endOffset > endOffset ? yield* attempt(readPage(bucket, last)) : null;
    if (hasCode(inner, "STORE_FAILED")) throw inner;
    if (!Array.isArray(inner) || inner.some(isUnreadable)) return clip(spans, range.baseOffset, endOffset);
    spans = [...spans.slice(0, -1), ...inner];
  }
}

/** Reports the restored topics that still depend on the backup or the point from which they were restored. */
export function* borrowedFindings({ topics }: MetadataImage, directory: string, canCopy: boolean): Iterable<Finding> {
  for (const { name: topic, topicId, partitions } of topics.values()) {
    const bytes = { all: 0, borrowed: 0 };
    const sources = new Set<string>();
    for (const { partition, sealed, tieredStartOffset } of partitions) {
      if (sealed === undefined || tieredStartOffset === undefined) continue;
      const index = decodeSealed(sealed, directory);
      const spans = clip(index.spans, tieredStartOffset, index.endOffset);
      bytes.all += dataBytesOf(spans);
      for (const span of spans.filter((each) => isBorrowed(each, { key: { topicId, partition } }))) {
        const source = sourceOfObject(span.object) ?? (index.pin && "the restore point that it was restored from");
        if (!source) continue;
        sources.add(source);
        bytes.borrowed += span.dataBytes;
      }
    }
    if (sources.size === 0) continue;
    const percent = Math.floor((100 * (bytes.all - bytes.borrowed)) / Math.max(1, bytes.all));
    const amount = `${formatBytes(bytes.borrowed)} of tiered records`;
    yield createFinding("borrowedRecords", {
      topic,
      message: `topic ${topic} reads ${amount} from ${[...sources].join(" and ")}; the copy is ${Math.min(99, percent)}% complete`,
      advice: canCopy
        ? "keep that backup until the leaders have copied the records, and chronik status no longer names it"
        : "keep that backup, or set remote.storage.url so that the leaders copy the records to a backup of their own",
    });
  }
}
