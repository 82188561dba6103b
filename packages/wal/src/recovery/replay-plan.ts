import type { Checkpoint, CheckpointEntry } from "../checkpoint/checkpoint.ts";
import {
  FRAME_CREATE,
  FRAME_DELETE,
  FRAME_QUARANTINE,
  FRAME_REPLACE,
  FRAME_RESET,
  FRAME_SET_ASIDE,
  FRAME_START,
  FRAME_STORED,
  FRAME_TRUNCATE,
  type LogIdentity,
  type Replacement,
  readCreatePayload,
  readOffsetPayload,
  readQuarantinePayload,
  readReasonPayload,
  readReplacePayload,
  readStoredPayload,
} from "../frames.ts";
import type { JournalFrame } from "../journal/scan.ts";
import type { SegmentState } from "../log/segment-state.ts";
import type { LogFault } from "../log/types.ts";
import type { StoredFrame } from "./stored-batches.ts";

/** The recovery plan for one log. */
export interface LogPlan {
  identity: LogIdentity;
  readonly stream: number;
  /** The log's checkpoint entry, or null if the log was created after the checkpoint. */
  readonly entry: CheckpointEntry | null;
  /** The checkpointed segments, with later replacements applied. */
  segments: readonly SegmentState[];
  /** Those replacements, oldest first. Their renames may have to be repeated. */
  readonly replacements: Replacement[];
  /** The sequence number of the first frame that may change it. */
  neededFrom: number;
  /** Earlier frames are skipped, because they are checkpointed or a later reset discarded their effects. */
  applyFrom: number;
  /** Whether the directory is emptied first and the log restarts at `stableOffset`. */
  wipe: boolean;
  /** Below this offset the segments are unchanged since the checkpoint. Everything after it comes from the journal. */
  stableOffset: number;
  logStartOffset: number;
  fault: LogFault | null;
  /** Whether the journal has anything to apply. */
  touched: boolean;
  /** Frames of batches that exist only in their segments, by sequence number, in journal order. */
  readonly stored: Map<number, StoredFrame>;
}

/** Returns the in-place frames whose batches were not deleted or truncated later. */
export function neededStored({ stored, logStartOffset }: LogPlan): readonly StoredFrame[] {
  return [...stored.values()].filter(
    ({ baseOffset, batches, endOffset }) => baseOffset < endOffset && batches.at(-1)!.lastOffset >= logStartOffset,
  );
}

/**
 * The first of two passes over the journal.
 *
 * A log's files hold the checkpointed state plus any subset of the later writes. After a truncation, even checkpointed
 * data may have been overwritten. So before anything is applied, this pass finds the lowest offset to which each log
 * was truncated. Data below it is unchanged since the checkpoint, and the second pass rewrites everything from there
 * on.
 */
export class ReplayPlan {
  readonly logs = new Map<number, LogPlan>();
  /** Logs that were set aside, with the reason. Their directories may not be renamed yet. */
  readonly aside = new Map<LogPlan, string>();
  /** Logs whose deletion is in the journal. Their directories may still exist. */
  readonly deleted: LogIdentity[] = [];
  /** The first sequence number that any log needs. */
  readonly from: number;
  nextStream: number;
  /** Sequence number of the last in-place frame, or 0 if there is none. */
  lastStored = 0;

  constructor(checkpoint: Checkpoint) {
    this.from = checkpoint.replayFrom;
    this.nextStream = checkpoint.nextStream;
    for (const entry of checkpoint.entries) {
      const { topicId, topic, partition, folderName, stream } = entry;
      this.logs.set(stream, {
        identity: { topicId, topic, partition, folderName },
        stream,
        entry,
        segments: entry.segments,
        replacements: [],
        neededFrom: entry.sequence,
        applyFrom: entry.sequence,
        wipe: false,
        stableOffset: entry.logEndOffset,
        logStartOffset: entry.logStartOffset,
        fault: entry.fault,
        touched: false,
        stored: new Map(),
      });
    }
  }

  see(frame: JournalFrame): void {
    if (frame.kind === FRAME_CREATE) {
      this.#create(frame);
      return;
    }
    const plan = this.logs.get(frame.stream);
    // Frames of a log that was deleted before the checkpoint, kept because another log still needs their file.
    if (plan === undefined || frame.sequence < plan.applyFrom) return;
    plan.touched = true;
    if (frame.kind === FRAME_DELETE) {
      this.logs.delete(frame.stream);
      this.deleted.push(plan.identity);
    } else if (frame.kind === FRAME_SET_ASIDE) {
      this.logs.delete(frame.stream);
      this.aside.set(plan, readReasonPayload(frame.payload));
    } else if (frame.kind === FRAME_TRUNCATE) {
      const offset = readOffsetPayload(frame.payload);
      plan.stableOffset = Math.min(plan.stableOffset, offset);
      plan.logStartOffset = Math.min(plan.logStartOffset, offset);
      for (const stored of plan.stored.values()) stored.endOffset = Math.min(stored.endOffset, offset);
    } else if (frame.kind === FRAME_RESET) {
      startOver(plan, readOffsetPayload(frame.payload), frame.sequence + 1);
    } else if (frame.kind === FRAME_START) {
      plan.logStartOffset = Math.max(plan.logStartOffset, readOffsetPayload(frame.payload));
    } else if (frame.kind === FRAME_QUARANTINE) {
      plan.fault = readQuarantinePayload(frame.payload);
    } else if (frame.kind === FRAME_STORED) {
      const { sequence, payload } = frame;
      const endOffset = Number.POSITIVE_INFINITY;
      this.lastStored = sequence;
      plan.stored.set(sequence, { ...readStoredPayload(payload), sequence, endOffset });
    } else if (frame.kind === FRAME_REPLACE) {
      replace(plan, readReplacePayload(frame.payload));
    }
  }

  #create(frame: JournalFrame): void {
    const { startOffset, ...identity } = readCreatePayload(frame.payload);
    const { stream, sequence } = frame;
    this.nextStream = Math.max(this.nextStream, stream + 1);
    if (this.logs.has(stream)) return; // In the checkpoint already.
    const plan: LogPlan = {
      identity,
      stream,
      entry: null,
      segments: [],
      replacements: [],
      neededFrom: sequence,
      applyFrom: sequence + 1,
      wipe: true,
      stableOffset: startOffset,
      logStartOffset: startOffset,
      fault: null,
      touched: true,
      stored: new Map(),
    };
    this.logs.set(stream, plan);
  }
}

/** Applies a replacement. Only checkpointed segments that were not truncated since are ever replaced. */
function replace(plan: LogPlan, replacement: Replacement): void {
  const { baseOffset } = replacement.segments[0]!;
  const { endOffset } = replacement.segments.at(-1)!;
  const before = plan.segments.filter((segment) => segment.baseOffset < baseOffset);
  const after = plan.segments.filter((segment) => segment.baseOffset >= endOffset);
  plan.segments = [...before, ...replacement.segments, ...after];
  plan.replacements.push(replacement);
}

function startOver(plan: LogPlan, offset: number, sequence: number): void {
  plan.wipe = true;
  plan.applyFrom = sequence;
  plan.stableOffset = offset;
  plan.logStartOffset = offset;
  plan.fault = null;
  plan.stored.clear();
}
