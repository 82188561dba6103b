import { EMPTY_CHECKPOINT } from "../checkpoint/checkpoint.ts";
import { readCheckpoint, type StoredCheckpoint } from "../checkpoint/checkpoint-files.ts";
import { CorruptionError } from "../errors.ts";
import type { LogIdentity, Replacement } from "../frames.ts";
import { requireDisk, requireFraming } from "../input/ports.ts";
import { requirePath } from "../input/values.ts";
import { journalAgeCheck } from "../journal/journal-end.ts";
import { JOURNAL_DIRECTORY } from "../journal/layout.ts";
import { type JournalFrame, scanJournal } from "../journal/scan.ts";
import { logDirectoryName } from "../log/kafka-files.ts";
import { LeaderEpochs } from "../log/leader-epochs.ts";
import type { SegmentState } from "../log/segment-state.ts";
import type { EpochStart, LogFault } from "../log/types.ts";
import type { BatchFraming, Disk } from "../ports.ts";
import { type CorruptStoredBatch, KeptBatches } from "../recovery/kept-batches.ts";
import { type LogPlan, neededStored, ReplayPlan } from "../recovery/replay-plan.ts";
import type { StoredFrame } from "../recovery/stored-batches.ts";
import { WalFrameReader } from "./wal-frames.ts";

/**
 * The part of a log, below `endOffset`, that a checkpoint made durable and that has not changed since. Anything after
 * it may be garbage, because recovery rewrites it from the journal.
 */
export interface CheckpointedLog {
  readonly endOffset: number;
  /** Oldest first. The last may extend past `endOffset`. */
  readonly segments: readonly SegmentState[];
  readonly epochs: readonly EpochStart[];
  /** Replacements, oldest first, whose files may not have been renamed into place yet. */
  readonly replacements: readonly Replacement[];
}

/** A log as the checkpoint and the journal describe it. */
export interface StoredLog extends LogIdentity {
  /** Absolute path of the log directory. */
  readonly folder: string;
  readonly logStartOffset: number;
  /** Includes everything in the journal. */
  readonly logEndOffset: number;
  /** The part of the log that a checkpoint made durable. */
  readonly vouched: CheckpointedLog;
  /** Whether the journal has frames for this log after the checkpoint. */
  readonly journaled: boolean;
  /** Batches appended after the checkpoint that are stored only in segments. The journal holds their locations. */
  readonly inPlace?: {
    readonly at: { readonly folder: string; readonly logFolder: string; readonly stream: number };
    readonly frames: readonly StoredFrame[];
  };
  /** Corruption that a node detected. If set, the log is quarantined. */
  readonly fault: LogFault | null;
}

/** The result of {@link inspectWal}: the logs in a WAL directory, and where recovery would start. */
export interface StoredWal {
  /** Sorted by directory name. Unreliable if `damage` is set. */
  readonly logs: readonly StoredLog[];
  /** Sequence number at which recovery starts to replay the journal. */
  readonly replayFrom: number;
  /** The logs in the checkpoint, by stream number. */
  readonly names: ReadonlyMap<number, LogIdentity>;
  /** Corruption in the checkpoint or the journal that prevents opening this WAL. */
  readonly damage: CorruptionError | null;
  /** Set if the checkpoint is corrupt or missing, and its copy was read instead. The WAL still opens. */
  readonly checkpointDamage?: CorruptionError;
}

/**
 * Reads the checkpoint and the journal of a WAL without changing anything. Corruption is reported, not thrown.
 *
 * @throws The disk's error if a file cannot be read, including `ENOENT` after a concurrent rename.
 */
export function inspectWal(disk: Disk, directory: string, framing: BatchFraming): StoredWal {
  requireDisk(disk);
  requirePath("directory", directory);
  requireFraming(framing);
  let stored: StoredCheckpoint = { checkpoint: EMPTY_CHECKPOINT, mainProblem: null };
  let corruption: CorruptionError | null = null;
  try {
    stored = readCheckpoint(disk, directory);
  } catch (error) {
    corruption = asCorruption(error);
  }
  const { checkpoint, mainProblem } = stored;
  const { replayFrom } = checkpoint;
  const names = new Map<number, LogIdentity>(
    checkpoint.entries.map(({ stream, topicId, topic, partition, folderName }) => {
      return [stream, { topicId, topic, partition, folderName }];
    }),
  );
  const plan = new ReplayPlan(checkpoint);
  const ends = new Map(checkpoint.entries.map(({ stream, logEndOffset }) => [stream, logEndOffset]));
  const reader = new WalFrameReader(framing, names);
  const onFrame = (frame: JournalFrame): void => {
    plan.see(frame);
    updateEndOffset(ends, frame, { plan, reader });
  };
  try {
    const checkAge = journalAgeCheck(disk, directory, stored);
    const source = { disk, directory: `${directory}/${JOURNAL_DIRECTORY}`, from: replayFrom };
    if (corruption === null) checkAge(scanJournal(source, onFrame));
  } catch (error) {
    corruption = asCorruption(error);
  }
  const logs = [...plan.logs.values()].map((log) => storedLog(log, { directory, endOffset: ends.get(log.stream)! }));
  logs.sort((a, b) => (a.folder < b.folder ? -1 : 1));
  return { logs, replayFrom, names, damage: corruption, ...(mainProblem && { checkpointDamage: mainProblem }) };
}

/** Returns the corrupt batches among {@link StoredLog.inPlace}, in log order. */
export function corruptInPlace(disk: Disk, { inPlace }: StoredLog): CorruptStoredBatch[] {
  if (inPlace === undefined) return [];
  const { folder: directory, logFolder: logDirectory, stream } = inPlace.at;
  return KeptBatches.check({ disk, directory, logDirectory, stream }, inPlace.frames);
}

function asCorruption(error: unknown): CorruptionError {
  if (error instanceof CorruptionError) return error;
  throw error;
}

/** Updates a log's end offset as replaying this frame would. */
function updateEndOffset(
  ends: Map<number, number>,
  frame: JournalFrame,
  { plan, reader }: { plan: ReplayPlan; reader: WalFrameReader },
): void {
  const { stream, sequence } = frame;
  const { frame: decoded } = reader.read(frame);
  const log = plan.logs.get(stream);
  if (log === undefined) return;
  if (decoded.kind === "create" && !ends.has(stream)) ends.set(stream, decoded.startOffset);
  if (decoded.kind === "reset" && sequence + 1 === log.applyFrom) ends.set(stream, decoded.offset);
  if (sequence < log.applyFrom) return;
  if (decoded.kind === "append") ends.set(stream, decoded.lastOffset + 1);
  else if (decoded.kind === "truncate") ends.set(stream, Math.min(ends.get(stream)!, decoded.offset));
}

function storedLog(plan: LogPlan, { directory, endOffset }: { directory: string; endOffset: number }): StoredLog {
  const { identity, logStartOffset, touched, fault } = plan;
  const logDirectory = `${directory}/${logDirectoryName(identity)}`;
  const frames = neededStored(plan);
  return {
    ...identity,
    folder: logDirectory,
    logStartOffset,
    logEndOffset: endOffset,
    vouched: checkpointedPartOf(plan),
    journaled: touched,
    fault,
    ...(frames.length > 0 && {
      inPlace: { at: { folder: directory, logFolder: logDirectory, stream: plan.stream }, frames },
    }),
  };
}

/** Returns the part of the checkpointed segments that recovery keeps. */
function checkpointedPartOf(plan: LogPlan): CheckpointedLog {
  const { entry, wipe, touched, stableOffset, logStartOffset, replacements } = plan;
  if (entry === null || wipe || (touched && stableOffset <= logStartOffset)) {
    return { endOffset: stableOffset, segments: [], epochs: [], replacements: [] };
  }
  const last = plan.segments.length - 1;
  const segments = plan.segments
    .filter((segment, at) => segment.endOffset > logStartOffset || at === last)
    .filter(({ baseOffset }, at) => baseOffset < stableOffset || at === 0);
  const epochs = new LeaderEpochs(entry.epochs);
  if (stableOffset < entry.logEndOffset) epochs.truncateEnd(stableOffset);
  return { endOffset: stableOffset, segments, epochs: epochs.entries, replacements };
}
