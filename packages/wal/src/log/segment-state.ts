import type { ByteReader, ByteWriter } from "../bytes.ts";
import { type SegmentFileKind, segmentFileName } from "./kafka-files.ts";
import type { SegmentContext } from "./segment-context.ts";
import type { LogSettings, SegmentInfo } from "./types.ts";

/** What a checkpoint remembers of a segment. */
export interface SegmentState extends SegmentInfo {
  /** The last offset of the first batch that has `maxTimestamp`; −1 where none has a timestamp, and that is when the last was written. */
  readonly maxTimestampOffset: number;
}

/** What the segments of one log share. */
export interface SegmentHome extends IndexHome {
  readonly context: SegmentContext;
}

/** What their indexes need of it. */
export interface IndexHome {
  readonly context: Pick<SegmentContext, "disk" | "pool">;
  readonly folder: string;
  /** The log's own, which may change. */
  readonly settings: LogSettings;
  /** What the names of its files end with, beyond Kafka's; only while they are to replace others. */
  readonly suffix?: string;
}

export function stateOfEmpty(baseOffset: number): SegmentState {
  return { baseOffset, endOffset: baseOffset, sizeBytes: 0, maxTimestamp: -1, maxTimestampOffset: -1 };
}

export function segmentPath({ folder, suffix = "" }: IndexHome, baseOffset: number, kind: SegmentFileKind): string {
  return `${folder}/${segmentFileName(baseOffset, kind)}${suffix}`;
}

export function writeSegmentStates(to: ByteWriter, segments: readonly SegmentState[]): void {
  to.uint32(segments.length);
  for (const segment of segments) {
    to.uint53(segment.baseOffset);
    to.uint53(segment.endOffset);
    to.uint53(segment.sizeBytes);
    to.uint53OrNone(segment.maxTimestamp);
    to.uint53OrNone(segment.maxTimestampOffset);
  }
}

export function readSegmentStates(from: ByteReader): SegmentState[] {
  const segments: SegmentState[] = [];
  for (let left = from.uint32(); left > 0; left--) {
    segments.push({
      baseOffset: from.uint53(),
      endOffset: from.uint53(),
      sizeBytes: from.uint53(),
      maxTimestamp: from.uint53OrNone(),
      maxTimestampOffset: from.uint53OrNone(),
    });
  }
  return segments;
}
