import { inspectLog } from "../inspect/log.ts";
import type { StoredLog } from "../inspect/wal-directory.ts";
import { isSegmentFileName } from "../log/kafka-files.ts";
import { type SegmentState, stateOfEmpty, withBatch } from "../log/segment-state.ts";
import type { BatchFraming, Disk } from "../ports.ts";

/**
 * Returns the segments that a log has on disk up to its checkpointed end, which retention and compaction may have
 * changed since the checkpoint. Returns null unless their intact batches reach that end without a gap.
 *
 * @throws The disk's error if a file cannot be read.
 */
export function rescanSegments(
  { disk, framing }: { readonly disk: Disk; readonly framing: BatchFraming },
  { folder, logStartOffset, vouched: { endOffset } }: StoredLog,
): SegmentState[] | null {
  let segments: SegmentState[] = [];
  /** False for a file that compaction has merged into an earlier one, or that is newer than the checkpoint. */
  let isPartOfLog = false;
  inspectLog(
    { disk, framing, directory: folder },
    {
      segment({ baseOffset }) {
        const last = segments.at(-1);
        if (last === undefined || baseOffset <= logStartOffset)
          segments = [stateOfEmpty(Math.min(baseOffset, endOffset))];
        else if (baseOffset === last.endOffset && baseOffset < endOffset) segments.push(stateOfEmpty(baseOffset));
        isPartOfLog = segments.at(-1)!.baseOffset === baseOffset;
      },
      batch({ frame, intact, position }) {
        const last = segments.at(-1)!;
        const follows = position === last.sizeBytes && frame.baseOffset === last.endOffset;
        if (isPartOfLog && intact && follows && frame.lastOffset < endOffset) {
          segments[segments.length - 1] = withBatch(last, frame);
        }
      },
    },
  );
  if (segments.at(-1)?.endOffset !== endOffset) return null;
  // A replacement deletes the old segments first, which must not be mistaken for retention.
  const isEarlier = (name: string): boolean => Number.parseInt(name, 10) < segments[0]!.baseOffset;
  return replacementFiles(disk, folder).some(isEarlier) ? null : segments;
}

/** Lists the log files of replacements that have not been renamed into place. */
export function replacementFiles(disk: Disk, directory: string): string[] {
  return disk.list(directory).filter((name) => isSegmentFileName(name) && name.includes(".log."));
}
