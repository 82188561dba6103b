import type { CheckpointEntry } from "../checkpoint/checkpoint.ts";
import { readCheckpoint, replaceCheckpoint } from "../checkpoint/checkpoint-files.ts";
import { type DirectoryOption, directoryOf } from "../directory-option.ts";
import { WalError } from "../errors.ts";
import { withFile, writeFile } from "../file-io.ts";
import { requireDisk } from "../input/ports.ts";
import { wrongType } from "../input/values.ts";
import { inspectWal, type StoredLog } from "../inspect/wal-directory.ts";
import { LEADER_EPOCH_CHECKPOINT, leaderEpochCheckpoint, segmentFileName } from "../log/kafka-files.ts";
import { LeaderEpochs } from "../log/leader-epochs.ts";
import { StateSnapshots } from "../log/state-snapshots.ts";
import { copyFile } from "../move.ts";
import type { BatchFraming, Disk } from "../ports.ts";
import { makeDurableDirectory } from "../sync-directory.ts";
import { withLock } from "../with-lock.ts";
import type { TruncationPlan } from "./plan-truncation.ts";
import { markTruncated } from "./truncation-marks.ts";

/** Subdirectory of the WAL for backups of truncated data. A log's own directory may be removed at any startup. */
export const BACKUP_DIRECTORY = "damaged";

/** The WAL directory to repair, and the ports that access it. */
export interface TruncationInit extends DirectoryOption {
  readonly disk: Disk;
  /** The WAL directory, which must not be open. */
  readonly directory: string;
  readonly framing: BatchFraming;
}

/**
 * Durably copies the data that a truncation will remove to `damaged/<topic>-<partition>/<segment>.log.<position>` in
 * the WAL directory. Each file holds that segment's bytes from that position on.
 *
 * @returns The files that were written.
 * @throws WalError `folderInUse` if the WAL is open.
 * @throws The disk's error. No partial copy is left behind.
 */
export function backUpTruncatedData(init: Omit<TruncationInit, "framing">, plan: TruncationPlan): string[] {
  checkArguments(init, plan);
  return withLock(init.disk, init.directory, () => backUp(init, plan));
}

function backUp(init: Omit<TruncationInit, "framing">, { log, lost }: TruncationPlan): string[] {
  const { disk } = init;
  if (lost.length === 0) return [];
  const written: string[] = [];
  try {
    for (const { file, position } of lost) {
      const path = backupPath(init, log, { file, position });
      written.push(path);
      copyFile(disk, { from: file, position }, path);
    }
    syncBackups(init, log);
  } catch (error) {
    for (const path of written) disk.remove(path);
    throw error;
  }
  return written;
}

// The commit point is the rename of the checkpoint, which defines the log end. The files are truncated afterwards. If
// offsets are lost, the log is first marked as truncated (`truncation-marks.ts`).

/**
 * Truncates a log as planned by {@link planTruncation} and lifts its quarantine. A crash leaves the log either
 * unchanged or truncated, and the next `Wal.open` sets aside any surplus data.
 *
 * @throws WalError `folderInUse` if the WAL is open.
 * @throws WalError `notAtRest` if the journal has frames for the log after the checkpoint. Open and close the WAL
 * first.
 * @throws CorruptionError if the checkpoint or the journal is corrupt. Nothing is changed.
 */
export function truncateLog(init: TruncationInit, plan: TruncationPlan): void {
  checkArguments(init, plan);
  withLock(init.disk, init.directory, () => applyTruncation(init, plan));
}

function applyTruncation(init: TruncationInit, plan: TruncationPlan): void {
  const { disk } = init;
  const { log, place, segments } = plan;
  const { entry, replace } = checkpointAtRest(init, log);
  const epochs = new LeaderEpochs(entry.epochs);
  epochs.truncateEnd(place.offset);
  const truncated: CheckpointEntry = {
    ...entry,
    logStartOffset: Math.min(entry.logStartOffset, place.offset),
    logEndOffset: place.offset,
    epochs: epochs.entries,
    segments,
    fault: null,
  };
  if (plan.lostOffsets > 0 || plan.isEndLost) markTruncated(disk, directoryOf(init), [log]);
  restoreDirectory(init, log);
  // Snapshots past the new end would look valid once the log grows back.
  new StateSnapshots(disk, log.folder).removeAbove(place.offset);
  // If the first segment is missing, create an empty one.
  const first = `${log.folder}/${segmentFileName(segments[0]!.baseOffset, "log")}`;
  if (!disk.exists(first)) writeFile(disk, first, new Uint8Array(0));
  const epochsFile = `${log.folder}/${LEADER_EPOCH_CHECKPOINT}`;
  writeFile(disk, `${epochsFile}.tmp`, leaderEpochCheckpoint(truncated.epochs));
  disk.rename(`${epochsFile}.tmp`, epochsFile);
  disk.syncFolderNow(log.folder);
  replace(truncated);
  removeTruncatedData(disk, plan);
}

function checkArguments(init: Omit<TruncationInit, "framing">, plan: TruncationPlan): void {
  directoryOf(init);
  requireDisk(init.disk);
  const isPlan = plan?.log?.vouched !== undefined && Array.isArray(plan.lost) && plan.segments?.length > 0;
  if (!isPlan) throw wrongType("plan", "a result of planTruncation", plan);
}

/** Returns the log's checkpoint entry, and a function that durably replaces it. Throws as {@link truncateLog}. */
export function checkpointAtRest(
  init: TruncationInit,
  log: StoredLog,
): { readonly entry: CheckpointEntry; readonly replace: (entry: CheckpointEntry) => void } {
  const { disk, framing } = init;
  const directory = directoryOf(init);
  const stored = inspectWal(disk, directory, framing);
  if (stored.damage) throw stored.damage;
  const { checkpoint } = readCheckpoint(disk, directory);
  const entry = checkpoint.entries.find(({ topicId, partition }) => {
    return topicId === log.topicId && partition === log.partition;
  });
  const current = stored.logs.find(({ topicId, partition }) => topicId === log.topicId && partition === log.partition);
  if (!entry || !current || current.journaled || entry.logEndOffset !== log.logEndOffset) {
    throw new WalError("notAtRest", `the journal has changes to ${log.folder} that are not checkpointed`);
  }
  const replace = (changed: CheckpointEntry): void => {
    const entries = checkpoint.entries.map((other) => (other === entry ? changed : other));
    replaceCheckpoint(disk, directory, { ...checkpoint, entries });
  };
  return { entry, replace };
}

/** Creates the log's directory again if it was deleted. */
export function restoreDirectory(init: TruncationInit, log: StoredLog): void {
  if (!init.disk.exists(log.folder)) makeDurableDirectory(init.disk, log.folder);
}

/** Returns an unused path for a backup of a file from a position on, and creates its directory. */
export function backupPath(
  init: Omit<TruncationInit, "framing">,
  log: StoredLog,
  { file, position }: { readonly file: string; readonly position: number },
): string {
  const target = backupDirectory(init, log);
  init.disk.makeFolder(target);
  return unusedPath(init.disk, `${target}${file.slice(file.lastIndexOf("/"))}.${position}`);
}

export function syncBackups(init: Omit<TruncationInit, "framing">, log: StoredLog): void {
  const directory = directoryOf(init);
  for (const each of [backupDirectory(init, log), `${directory}/${BACKUP_DIRECTORY}`, directory]) {
    init.disk.syncFolderNow(each);
  }
}

function backupDirectory(init: DirectoryOption, { folder }: StoredLog): string {
  return `${directoryOf(init)}/${BACKUP_DIRECTORY}${folder.slice(folder.lastIndexOf("/"))}`;
}

function removeTruncatedData(disk: Disk, { log, lost, segments }: TruncationPlan): void {
  const kept = new Set(segments.map(({ baseOffset }) => `${log.folder}/${segmentFileName(baseOffset, "log")}`));
  for (const { file, position } of lost) {
    // The indexes are rebuilt from the remaining data.
    for (const kind of ["index", "timeindex"]) disk.remove(file.replace(/log$/, kind));
    if (kept.has(file)) truncate(disk, file, position);
    else disk.remove(file);
  }
  disk.syncFolderNow(log.folder);
}

function truncate(disk: Disk, path: string, sizeBytes: number): void {
  withFile(disk, path, "open", (file) => {
    file.truncate(sizeBytes);
    file.datasyncNow();
  });
}

function unusedPath(disk: Disk, wanted: string): string {
  let path = wanted;
  for (let count = 2; disk.exists(path); count++) path = `${wanted}-${count}`;
  return path;
}
