/*
 * Recovery without free space. It normally copies the batches that exist only in their segments, truncates the log to
 * the last checkpoint, and replays the journal. If the copy does not fit, the segments are instead verified against the
 * journal where they are, up to the last such batch, and the replay starts there.
 */
import { crc32c } from "@chronik/crc32c";
import { withFile } from "../file-io.ts";
import { FRAME_APPEND, FRAME_STORED, FRAME_TRUNCATE, readOffsetPayload, type StoredBatch } from "../frames.ts";
import { rewrite } from "../journal/resume.ts";
import type { JournalFrame } from "../journal/scan.ts";
import { splitBatches } from "../log/batches.ts";
import { isLogFileName } from "../log/kafka-files.ts";
import { type SegmentHome, type SegmentState, segmentPath, stateOfEmpty, withBatch } from "../log/segment-state.ts";
import type { EpochStart } from "../log/types.ts";
import type { BatchFrame, DiskFile } from "../ports.ts";
import type { KeptBatches } from "./kept-batches.ts";
import { type LogPlan, neededStored } from "./replay-plan.ts";

/** The state of a log after a prefix of the journal, like a checkpoint entry. */
export interface AdoptedSegments {
  readonly segments: readonly SegmentState[];
  readonly endOffset: number;
  /** Leader epochs of the batches after the last checkpoint. */
  readonly epochs: readonly EpochStart[];
  /** Sequence number of the first frame that is not included. */
  readonly applyFrom: number;
}

interface ExpectedBatch extends StoredBatch {
  readonly baseOffset: number;
  /** Location of the only copy of the batch, or null if the journal or an earlier recovery has another. */
  readonly location: { readonly segment: number; readonly position: number } | null;
}

/** Verifies the segments of one log against the journal. Never changes their contents. */
export class SegmentAdoption {
  readonly #home: SegmentHome;
  readonly #plan: LogPlan;
  readonly #kept: KeptBatches;
  readonly #lastSequence: number;
  /** The batches from `plan.stableOffset` on, without truncated ones. */
  readonly #batches: ExpectedBatch[] = [];

  /** @param kept The copies that earlier recoveries made. */
  constructor(home: SegmentHome, plan: LogPlan, kept: KeptBatches) {
    this.#home = home;
    this.#plan = plan;
    this.#kept = kept;
    this.#lastSequence = neededStored(plan).at(-1)!.sequence;
  }

  /** Receives the log's frames in journal order. */
  see({ sequence, kind, payload }: JournalFrame): void {
    if (sequence < this.#plan.applyFrom) return;
    if (kind === FRAME_TRUNCATE) {
      const offset = readOffsetPayload(payload);
      while ((this.#batches.at(-1)?.baseOffset ?? -1) >= offset) this.#batches.pop();
    } else if (sequence <= this.#lastSequence) {
      if (kind === FRAME_APPEND) this.#expectJournaled(payload);
      if (kind === FRAME_STORED) this.#expectStored(sequence);
    }
  }

  /**
   * Compares the segments with the frames that were seen, and syncs them.
   *
   * @param checkpointed The segments that are intact up to `plan.stableOffset`; empty if none of these is needed.
   * @returns Null if they differ, for example because a power failure left a gap.
   */
  adopt(checkpointed: readonly SegmentState[]): AdoptedSegments | null {
    const { disk } = this.#home.context;
    const endOffset = this.#batches.at(-1)!.lastOffset + 1;
    const names = disk.list(this.#home.directory).filter(isLogFileName);
    const bases = names.map((name) => Number.parseInt(name, 10)).sort((left, right) => left - right);
    const first = this.#firstSegment(checkpointed, bases);
    if (first === null) return null;
    const segments = checkpointed.filter(({ baseOffset }) => baseOffset < first.baseOffset);
    const later = bases.filter((base) => base > first.baseOffset && base < endOffset);
    const expected = new Map(this.#batches.map((batch) => [batch.baseOffset, batch]));
    for (const [index, start] of [first, ...later.map(stateOfEmpty)].entries()) {
      const segment = withFile(disk, segmentPath(this.#home, start.baseOffset, "log"), "open", (file) =>
        this.#verify(file, start, { endOffset: later[index] ?? endOffset, expected }),
      );
      if (segment === null) return null;
      segments.push(segment);
    }
    disk.syncFolderNow(this.#home.directory);
    const epochs = this.#batches
      .filter(({ leaderEpoch }, index) => leaderEpoch !== this.#batches[index - 1]?.leaderEpoch)
      .map(({ leaderEpoch, baseOffset }) => ({ epoch: leaderEpoch, startOffset: baseOffset }));
    return { segments, endOffset, epochs, applyFrom: this.#lastSequence + 1 };
  }

  #expectJournaled(payload: Uint8Array): void {
    let position = 0;
    for (const frame of splitBatches(this.#home.context.framing, payload) ?? []) {
      const { baseOffset, lastOffset, leaderEpoch, sizeBytes } = frame;
      const checksum = crc32c(payload.subarray(position, position + sizeBytes));
      this.#batches.push({ baseOffset, lastOffset, leaderEpoch, sizeBytes, checksum, location: null });
      position += sizeBytes;
    }
  }

  #expectStored(sequence: number): void {
    const stored = this.#plan.stored.get(sequence)!;
    const isCopied = this.#kept.hasIntact(stored);
    let { baseOffset, position } = stored;
    for (const batch of stored.batches) {
      this.#batches.push({ ...batch, baseOffset, location: isCopied ? null : { segment: stored.segment, position } });
      baseOffset = batch.lastOffset + 1;
      position += batch.sizeBytes;
    }
  }

  /** Returns the known prefix of the segment in which the comparison starts; null if its file is missing. */
  #firstSegment(checkpointed: readonly SegmentState[], bases: readonly number[]): SegmentState | null {
    const { stableOffset, logStartOffset } = this.#plan;
    const last = checkpointed.findLast(({ baseOffset }, index) => baseOffset < stableOffset || index === 0);
    const base = last?.baseOffset ?? bases.findLast((offset) => offset <= Math.max(stableOffset, logStartOffset));
    if (base === undefined || !bases.includes(base)) return null;
    return last?.endOffset === stableOffset ? last : stateOfEmpty(base);
  }

  /** Extends `start` batch by batch up to `endOffset`. Returns null at the first batch that is not the expected one. */
  #verify(
    file: DiskFile,
    start: SegmentState,
    { endOffset, expected }: { readonly endOffset: number; readonly expected: ReadonlyMap<number, ExpectedBatch> },
  ): SegmentState | null {
    let segment = start;
    let syncedBytes = start.sizeBytes;
    while (segment.endOffset < endOffset) {
      const batch = expected.get(segment.endOffset);
      const frame = this.#matchingBatch(file, segment, batch);
      if (frame === null) return null;
      segment = withBatch(segment, frame);
      if (batch?.location !== null) syncedBytes = segment.sizeBytes;
    }
    if (segment.endOffset !== endOffset) return null;
    // After a failed sync the page cache shows bytes that are not on disk, and only writing them again gets them there.
    if (syncedBytes < segment.sizeBytes) rewrite(file, { from: syncedBytes, to: segment.sizeBytes });
    file.datasyncNow();
    return segment;
  }

  /** Reads the batch after `segment`. One that precedes the journal's is checked against its own checksum. */
  #matchingBatch(file: DiskFile, segment: SegmentState, expected: ExpectedBatch | undefined): BatchFrame | null {
    const { framing } = this.#home.context;
    const { sizeBytes: position } = segment;
    const header = new Uint8Array(framing.headerBytes);
    const frame = file.read(header, position) === header.length ? framing.frame(header, 0) : null;
    if (frame?.baseOffset !== segment.endOffset || position + frame.sizeBytes > file.size()) return null;
    const bytes = new Uint8Array(frame.sizeBytes);
    file.read(bytes, position);
    if (expected === undefined)
      return frame.baseOffset < this.#plan.stableOffset && framing.verify(bytes) ? frame : null;
    const { location, checksum } = expected;
    const isInPlace = location === null || (location.segment === segment.baseOffset && location.position === position);
    return isInPlace && crc32c(bytes) === checksum ? frame : null;
  }
}
