/*
 * A log written by another broker, to be adopted by a WAL. Its segments already use Kafka's format. Adoption adds the
 * auxiliary files and a checkpoint that covers the segments.
 */

import { CHECKPOINT_FILE, encodeCheckpoint } from "../checkpoint/checkpoint.ts";
import { type DirectoryOption, directoryOf } from "../directory-option.ts";
import { writeFile } from "../file-io.ts";
import type { LogIdentity } from "../frames.ts";
import {
  LEADER_EPOCH_CHECKPOINT,
  leaderEpochCheckpoint,
  logDirectoryName,
  PARTITION_METADATA,
  partitionMetadata,
  snapshotFileName,
} from "../log/kafka-files.ts";
import type { SegmentState } from "../log/segment-state.ts";
import type { EpochStart, StateSnapshot } from "../log/types.ts";
import type { Disk } from "../ports.ts";

export interface AdoptedLog extends LogIdentity {
  readonly logStartOffset: number;
  /** Leader epochs of the log's batches. Each epoch starts at its first batch. */
  readonly epochs: readonly EpochStart[];
  /** At least one segment, oldest first, without gaps. The last is appended to, so its file must not be shared. */
  readonly segments: readonly SegmentState[];
}

/**
 * Returns the directory of a log to be adopted.
 * @throws RangeError if the topic name is not valid in Kafka.
 */
export function adoptedLogDirectory(directory: string, identity: LogIdentity): string {
  return `${directory}/${logDirectoryName(identity)}`;
}

/**
 * Writes the auxiliary files of a log without syncing them. The caller must sync before calling {@link adoptLogs},
 * preferably once for all logs, since there may be thousands.
 *
 * @param state State derived from the whole log, so that the first startup need not read it.
 */
export function completeAdoptedLog(
  location: DirectoryOption & { readonly disk: Disk },
  log: AdoptedLog,
  state: StateSnapshot,
): void {
  const { disk } = location;
  const directory = directoryOf(location);
  const home = adoptedLogDirectory(directory, log);
  const files: readonly [name: string, bytes: Uint8Array][] = [
    [PARTITION_METADATA, partitionMetadata(log.topicId)],
    [LEADER_EPOCH_CHECKPOINT, leaderEpochCheckpoint(log.epochs)],
    [snapshotFileName(state.endOffset), state.bytes],
  ];
  for (const [name, bytes] of files) writeFile(disk, `${home}/${name}`, bytes, { syncs: false });
}

/**
 * Turns a directory that contains these logs, and no journal, into a WAL directory. `Wal.open` then finds the logs as
 * if after a clean shutdown.
 */
export function adoptLogs(location: DirectoryOption & { readonly disk: Disk }, logs: readonly AdoptedLog[]): void {
  const { disk } = location;
  const directory = directoryOf(location);
  const entries = logs.map((log, at) => ({
    ...log,
    stream: at + 1,
    sequence: 1,
    logEndOffset: log.segments.at(-1)!.endOffset,
    fault: null,
  }));
  writeFile(
    disk,
    `${directory}/${CHECKPOINT_FILE}`,
    encodeCheckpoint({ replayFrom: 1, nextStream: logs.length + 1, entries }),
  );
  disk.syncFolderNow(directory);
}
