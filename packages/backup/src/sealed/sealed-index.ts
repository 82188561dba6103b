/** The contents of `PartitionImage.sealed`. */
import type { Partition, SealedRecords } from "@chronik/broker/internal";
import { clip, loadSpan, type Span, type StoredSpan, spanAt, storeSpan } from "../bucket/chain.ts";
import { chainKey } from "../bucket/point.ts";
import { segmentDirectory } from "../bucket/segment.ts";
import type { BackupNode } from "../node.ts";

export interface SealedIndex extends Omit<SealedRecords, "index"> {
  /**
   * They cover the sealed records without gaps. Usually this is one root page. The others are **borrowed**: they are in
   * another backup, in another topic or in packs, until the leader has copied them.
   */
  readonly spans: readonly Span[];
  /** When records were last added. */
  readonly atMs: number;
  /** See `Chain.seamOffset`. */
  readonly seamOffset?: number | undefined;
  /** The restore point of this backup that keeps the borrowed spans from being deleted. */
  readonly pin?: string | undefined;
}

/** Where the spans are that do not name another backup. */
export interface Home {
  /** The cluster's directory. A fork or a restored cluster has another one, and therefore borrows everything. */
  readonly directory: string;
  readonly location: string;
}

type StoredIndex = Home & Pick<SealedIndex, "atMs" | "seamOffset" | "pin"> & { readonly spans: StoredSpan[] };

export const NOTHING_SEALED: SealedIndex = { version: 0, endOffset: 0, lastEpoch: -1, spans: [], atMs: 0 };

const decoded = new WeakMap<SealedRecords, StoredIndex>();

export function encodeSealed(sealed: SealedIndex, home: Home): SealedRecords {
  const { version, endOffset, lastEpoch, spans, atMs, seamOffset, pin } = sealed;
  const stored: StoredIndex = { ...home, atMs, seamOffset, pin, spans: spans.map(storeSpan) };
  return { version, endOffset, lastEpoch, index: JSON.stringify(stored) };
}

function storedIndexOf(sealed: SealedRecords): StoredIndex {
  return decoded.getOrInsertComputed(sealed, () => JSON.parse(sealed.index) as StoredIndex);
}

/** @param directory The directory of the cluster that reads the index. */
export function decodeSealed(sealed: SealedRecords | undefined, directory: string): SealedIndex {
  if (!sealed?.index) return { ...NOTHING_SEALED, version: sealed?.version ?? 0 };
  const { version, endOffset, lastEpoch } = sealed;
  const stored = storedIndexOf(sealed);
  const source = stored.directory === directory ? null : stored.location;
  const spans = stored.spans.map((span) => spanAt(source, loadSpan(span)));
  const { atMs, seamOffset } = stored;
  return { version, endOffset, lastEpoch, spans, atMs, seamOffset, pin: source === null ? stored.pin : undefined };
}

/** Returns the sealed records that the partition still has, and that a restore point may use. */
export function sealedIndexOf({ directory }: Pick<BackupNode, "directory">, partition: Partition): SealedIndex {
  const { image, config, startOffset } = partition;
  const sealed = decodeSealed(image.sealed, directory);
  const spans = clip(sealed.spans, startOffset, sealed.endOffset);
  // Compaction removes records that the segments have. And a log that is whole on disk need not borrow anything.
  const isUnwanted = () => spans.some((span) => isBorrowed(span, partition)) || !matchesLog(sealed, partition);
  const isObsolete = config.compaction !== null || (image.tieredStartOffset === undefined && isUnwanted());
  const { version, atMs } = sealed;
  return isObsolete || spans.length === 0 ? { ...NOTHING_SEALED, version, atMs } : { ...sealed, spans };
}

/** A single replica can lose records without a recorded loss, if its directory is restored from a snapshot. */
function matchesLog({ endOffset, lastEpoch }: SealedIndex, { replica }: Partition): boolean {
  if (endOffset > replica.logEndOffset) return false;
  if (endOffset <= replica.logStartOffset || lastEpoch < 0) return true;
  const end = replica.endOffsetForEpoch(lastEpoch);
  return end?.epoch === lastEpoch && end.endOffset >= endOffset;
}

export function isBorrowed({ object }: Span, { key }: Pick<Partition, "key">): boolean {
  return !object.startsWith(segmentDirectory(chainKey(key)));
}
