import { withFile } from "../file-io.ts";
import { requireSuccession, splitBatches } from "../log/batches.ts";
import type { CorruptRange } from "../log/corrupt-ranges.ts";
import type { SegmentState } from "../log/segment-state.ts";
import type { BatchFraming, Disk, DiskFile } from "../ports.ts";
import { withLock } from "../with-lock.ts";
import { openSalvaging } from "./open-salvaging.ts";
import type { CorruptSegment, DropPlan } from "./plan-drop.ts";
import { backupPath, checkpointAtRest, restoreDirectory, syncBackups, type TruncationInit } from "./truncate-log.ts";

const COPY_BYTES = 1024 * 1024;

/**
 * Replaces the corrupt ranges of a log with other batches for the same offsets, and lifts its quarantine. The corrupt
 * bytes are kept in the `damaged` directory.
 *
 * Each segment is rewritten beside the old one and renamed over it, and the checkpoint is replaced last. If a crash
 * separates the two, the file is shorter than the checkpoint expects. The log is then quarantined until this is
 * repeated.
 *
 * @param fill Returns whole batches that cover exactly the offsets of the range.
 * @returns The backups that were written.
 * @throws WalError `folderInUse` or `notAtRest`, CorruptionError: see `truncateLog`. Or the disk's error.
 */
export function dropBatches(init: TruncationInit, plan: DropPlan, fill: (range: CorruptRange) => Uint8Array): string[] {
  return withLock(init.disk, init.directory, () => drop(init, plan, fill));
}

function drop(init: TruncationInit, plan: DropPlan, fill: (range: CorruptRange) => Uint8Array): string[] {
  const { disk } = init;
  const { entry, replace } = checkpointAtRest(init, plan.log);
  // Only for the corrupt bytes. A read error in the intact ones must fail the repair before it replaces the file.
  const salvaging = { open: (path: string) => openSalvaging(disk, path) };
  const backups = plan.segments.flatMap(({ file, ranges }) =>
    ranges
      .filter(({ position, endPosition }) => position < endPosition)
      .map(({ position, endPosition }) => {
        const path = backupPath(init, plan.log, { file, position });
        writeSynced(disk, path, (target) => copy(salvaging, { file, position, endPosition }, target, 0));
        return path;
      }),
  );
  if (backups.length > 0) syncBackups(init, plan.log);
  restoreDirectory(init, plan.log);
  const states = new Map(plan.segments.map((segment) => [segment.state.baseOffset, rewrite(init, segment, fill)]));
  disk.syncFolderNow(plan.log.folder);
  replace({ ...entry, segments: entry.segments.map((state) => states.get(state.baseOffset) ?? state), fault: null });
  return backups;
}

function rewrite(
  { disk, framing }: { readonly disk: Disk; readonly framing: BatchFraming },
  segment: CorruptSegment,
  fill: (range: CorruptRange) => Uint8Array,
): SegmentState {
  const { file, state, ranges } = segment;
  let { latest } = segment;
  let sizeBytes = 0;
  writeSynced(disk, `${file}.tmp`, (target) => {
    let position = 0;
    for (const range of ranges) {
      sizeBytes = copy(disk, { file, position, endPosition: range.position }, target, sizeBytes);
      const batches = fill(range);
      const frames = splitBatches(framing, batches) ?? [];
      requireSuccession(frames, { logEndOffset: range.offset, lastEpoch: -1 });
      if (frames.at(-1)?.lastOffset !== range.endOffset - 1) throw new RangeError("the batches do not cover the range");
      for (const { maxTimestamp, lastOffset: maxTimestampOffset } of frames) {
        if (maxTimestamp > latest.maxTimestamp) latest = { maxTimestamp, maxTimestampOffset };
      }
      target.write([batches], sizeBytes);
      sizeBytes += batches.length;
      position = range.endPosition;
    }
    sizeBytes = copy(disk, { file, position, endPosition: segment.sizeBytes }, target, sizeBytes);
  });
  // The indexes are rebuilt from the new file.
  for (const kind of ["index", "timeindex"]) disk.remove(file.replace(/log$/, kind));
  disk.rename(`${file}.tmp`, file);
  // Without any timestamp, the old one still gives the segment its age.
  return { ...state, sizeBytes, ...(latest.maxTimestamp >= 0 ? latest : { maxTimestampOffset: -1 }) };
}

/** Returns the position in the target after the copy. */
function copy(
  disk: Pick<Disk, "open">,
  { file, position, endPosition }: { readonly file: string; readonly position: number; readonly endPosition: number },
  target: DiskFile,
  targetPosition: number,
): number {
  if (position === endPosition) return targetPosition;
  withFile(disk, file, "read", (source) => {
    const chunk = new Uint8Array(Math.min(COPY_BYTES, endPosition - position));
    for (let at = position; at < endPosition; at += chunk.length) {
      const part = chunk.subarray(0, endPosition - at);
      if (source.read(part, at) < part.length) throw new Error(`${file} has changed during the repair`);
      target.write([part], targetPosition + at - position);
    }
  });
  return targetPosition + endPosition - position;
}

/** Leaves no partial file behind. */
function writeSynced(disk: Disk, path: string, write: (file: DiskFile) => void): void {
  disk.remove(path);
  const file = disk.open(path, "create");
  try {
    write(file);
    file.datasyncNow();
  } catch (error) {
    file.close();
    disk.remove(path);
    throw error;
  }
  file.close();
}
