import type { BatchFrame, BufferOwner, DiskFile, VerifiedRead } from "../ports.ts";
import type { Segment } from "./segment.ts";
import type { SegmentContext } from "./segment-context.ts";
import type { BatchAnchor, LoadedPart } from "./types.ts";

/** Minimum read size, because the index gives neither the exact position nor the size of a batch. */
const LOAD_BYTES_MIN = 64 * 1024;

/** Segment bytes prefetched on another thread, starting with the whole requested batch. */
export class SegmentPart implements LoadedPart {
  readonly segment: Segment;
  readonly position: number;
  readonly first: BatchFrame;
  readonly bytes: Uint8Array;
  /** See `VerifiedRead`. */
  readonly verifiedBytes: number;
  readonly #truncations: number;

  constructor(
    segment: Segment,
    part: {
      readonly truncations: number;
      readonly position: number;
      readonly first: BatchFrame;
      readonly bytes: Uint8Array;
      readonly verifiedBytes?: number;
    },
  ) {
    this.segment = segment;
    this.position = part.position;
    this.first = part.first;
    this.bytes = part.bytes;
    this.verifiedBytes = part.verifiedBytes ?? 0;
    this.#truncations = part.truncations;
  }

  /** Whether these bytes are still what a read of `offset`, now in `segment`, would return. */
  isValidFor(offset: number, segment: Segment): boolean {
    if (segment !== this.segment || segment.truncations !== this.#truncations) return false;
    // The caller has transferred the buffer to another thread.
    if (this.bytes.length === 0) return false;
    return this.first.baseOffset <= offset && offset <= this.first.lastOffset;
  }
}

/** The part of a segment to prefetch. */
export interface WantedPart {
  readonly segment: Segment;
  readonly offset: number;
  /** The batch that contains the offset, or an earlier one. */
  readonly from: BatchAnchor;
  readonly sizeBytes: number;
  /** See `ReadRange.owner`. */
  readonly owner: BufferOwner | undefined;
}

/**
 * Reads part of a segment on another thread. `done` gets null if the disk does not support that or the data is invalid.
 * The subsequent read reports any error.
 */
export function loadPart(
  context: Pick<SegmentContext, "allocate" | "framing" | "defer" | "pageCache">,
  { segment, offset, from, sizeBytes, owner }: WantedPart,
  done: (part: SegmentPart | null) => void,
): void {
  const { truncations } = segment;
  const { position } = from;
  const bytesMax = Math.min(Math.max(sizeBytes, LOAD_BYTES_MIN), segment.sizeBytes - position);
  const handle = openedFile(segment);
  if (handle?.readLater === undefined || bytesMax <= 0) return context.defer(() => done(null));
  const target = (owner ?? context).allocate(bytesMax).subarray(0, bytesMax);
  handle.readLater(target, position, (error, readBytes) => {
    context.pageCache.passedBytes += readBytes;
    if (error !== null || readBytes < bytesMax || segment.truncations !== truncations) return done(null);
    const bytes = target.subarray(0, readBytes);
    const found = find(context, bytes, from, offset);
    if (found === null) return done(null);
    const { anchor, first } = found;
    const at = anchor.position - position;
    if (first !== null && at + first.sizeBytes <= readBytes) {
      return done(new SegmentPart(segment, { truncations, position: position + at, first, bytes: bytes.subarray(at) }));
    }
    // The batch starts here or later and was not read completely. If there is no more to read, the segment is corrupt.
    const neededBytes = Math.max(sizeBytes, first?.sizeBytes ?? 0);
    if (at === 0 && Math.min(neededBytes, segment.sizeBytes - position) <= readBytes) return done(null);
    loadPart(context, { segment, offset, from: anchor, sizeBytes: neededBytes, owner }, done);
  });
}

/** Like {@link loadPart}, with the verifying reader. Returns false if the part is too small or the reader declines. */
export function loadVerifiedPart(
  context: Pick<SegmentContext, "framing" | "verifyingReader">,
  { segment, offset, from, sizeBytes, owner }: WantedPart,
  done: (part: SegmentPart | null) => void,
): boolean {
  const reader = context.verifyingReader!;
  const { truncations } = segment;
  const bytesMax = Math.min(sizeBytes, segment.sizeBytes - from.position);
  const handle = bytesMax < reader.bytesMin ? null : openedFile(segment);
  if (handle === null) return false;
  const onRead = (read: VerifiedRead | null): void => {
    const found = read && find(context, read.bytes, from, offset);
    if (!found?.first) return done(null);
    const { position } = found.anchor;
    const at = position - from.position;
    const verifiedBytes = read!.verifiedBytes - at;
    if (verifiedBytes < found.first.sizeBytes) return done(null);
    SIMULATION: globalThis.chronikSometimes?.("a read is verified on another thread");
    const bytes = read!.bytes.subarray(at);
    done(new SegmentPart(segment, { truncations, position, first: found.first, bytes, verifiedBytes }));
  };
  return reader.read(handle, from.position, bytesMax, onRead, owner);
}

/** Returns null if the file cannot be opened. */
function openedFile({ file }: Segment): DiskFile | null {
  try {
    return file.handle;
  } catch {
    return null;
  }
}

/**
 * Finds the batch that contains `offset`, with its header if available. Null unless the bytes are consecutive batches
 * that start at `from`.
 */
function find(
  { framing }: Pick<SegmentContext, "framing">,
  bytes: Uint8Array,
  from: BatchAnchor,
  offset: number,
): { readonly anchor: BatchAnchor; readonly first: BatchFrame | null } | null {
  let anchor = from;
  while (anchor.position - from.position + framing.headerBytes <= bytes.length) {
    const frame = framing.frame(bytes, anchor.position - from.position);
    if (frame === null || frame.baseOffset > offset) return null;
    if ("baseOffset" in anchor ? frame.baseOffset !== anchor.baseOffset : frame.lastOffset !== anchor.lastOffset)
      return null;
    if (frame.lastOffset >= offset) return { anchor, first: frame };
    anchor = { position: anchor.position + frame.sizeBytes, baseOffset: frame.lastOffset + 1 };
  }
  return { anchor, first: null };
}
