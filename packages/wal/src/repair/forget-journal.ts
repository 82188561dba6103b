import { type CheckpointEntry, readCheckpoint } from "../checkpoint/checkpoint.ts";
import { assert, isDataLoss } from "../errors.ts";
import { readFile, sizeOf } from "../file-io.ts";
import { inspectLog, type LogFinding } from "../inspect/log.ts";
import { inspectWal, type StoredLog } from "../inspect/wal-directory.ts";
import { JOURNAL_END_FILE } from "../journal/journal-end.ts";
import { JOURNAL_DIRECTORY } from "../journal/layout.ts";
import { logDirectoryName, PARTITION_METADATA, partitionMetadata, segmentFileName } from "../log/kafka-files.ts";
import { LeaderEpochs } from "../log/leader-epochs.ts";
import type { SegmentState } from "../log/segment-state.ts";
import type { LogFault } from "../log/types.ts";
import type { BatchFraming, Disk } from "../ports.ts";
import { keepUnknown } from "../recovery/keep-unknown.ts";
import { keyOf, type PartitionKey } from "../replication/message.ts";
import { asciiText } from "../text.ts";
import { replacementFiles, rescanSegments } from "./rescan-segments.ts";
import { replaceCheckpoint } from "./truncate-log.ts";
import { ALL_LOGS, markTruncated } from "./truncation-marks.ts";

interface ForgetJournalInit {
  readonly disk: Disk;
  readonly directory: string;
  readonly framing: BatchFraming;
}

/**
 * Lets a WAL without a journal open at its last checkpoint, with every log marked as truncated. Only the journal knew
 * which segments have changed since, so all are read. A log that differs from the checkpoint is quarantined, unless
 * retention or compaction explains the difference. Can be repeated after an interruption.
 *
 * @param expected The logs that it should have, since the checkpoint lacks the newest ones.
 * @throws CorruptionError `checkpointDamaged`.
 */
export function forgetJournal(init: ForgetJournalInit, expected: readonly PartitionKey[]): void {
  const { disk, directory, framing } = init;
  assert(!disk.exists(`${directory}/${JOURNAL_DIRECTORY}`), "sequence numbers restart only without a journal");
  const { nextStream } = readCheckpoint(disk, directory);
  const entries = survivingEntries(disk, directory, expected);
  for (const log of new Map([ALL_LOGS, ...entries, ...expected].map((key) => [keyOf(key), key])).values()) {
    markTruncated(disk, directory, log);
  }
  // Without a journal, these are the logs of the checkpoint.
  const logs = new Map(inspectWal(disk, directory, framing).logs.map((log) => [keyOf(log), log]));
  const verified = entries.map((entry) => {
    const log = logs.get(keyOf(entry))!;
    const fault = entry.fault ?? firstMismatch(init, log);
    const rescanned = fault !== null && entry.fault === null ? rescannedEntry(init, log, entry) : null;
    if (rescanned !== null) return { ...rescanned, sequence: 1 };
    if (fault !== null) keepUnlisted(disk, log, entry.stream);
    return { ...entry, sequence: 1, fault };
  });
  disk.remove(`${directory}/${JOURNAL_END_FILE}`);
  replaceCheckpoint(disk, directory, { replayFrom: 1, nextStream, entries: verified });
}

/**
 * Returns the checkpoint's entries, except those whose directory now belongs to an expected log of another topic id,
 * because the topic was created again. That directory is then set aside, instead of being deleted with the old topic.
 */
export function survivingEntries(disk: Disk, directory: string, expected: readonly PartitionKey[]): CheckpointEntry[] {
  const topicIds = new Map(expected.map(({ topicId }) => [asciiText(partitionMetadata(topicId)), topicId]));
  return readCheckpoint(disk, directory).entries.filter((entry) => {
    const path = `${directory}/${logDirectoryName(entry)}/${PARTITION_METADATA}`;
    const owner = disk.exists(path) ? topicIds.get(asciiText(readFile(disk, path))) : undefined;
    return owner === undefined || owner === entry.topicId;
  });
}

/** Compares the offsets, sizes, leader epochs and checksums of a log's batches with its checkpoint entry. */
function firstMismatch({ disk, framing }: ForgetJournalInit, stored: StoredLog): LogFault | null {
  let fault: LogFault | null = null;
  let current = stored.folder;
  const finding = ({ severity, file, position, reason }: LogFinding): void => {
    if (severity === "damage") fault ??= { place: { file, position }, reason };
  };
  const segment = ({ file }: { readonly file: string }): void => {
    current = file;
  };
  try {
    inspectLog({ disk, framing, directory: stored.folder, stored }, { finding, segment });
  } catch (error) {
    if (!isDataLoss(error)) throw error;
    fault ??= { place: { file: current, position: 0 }, reason: (error as Error).message };
  }
  return fault;
}

/** Returns an entry for the segments on disk, or null unless they are intact and have the checkpointed epochs. */
function rescannedEntry(init: ForgetJournalInit, log: StoredLog, entry: CheckpointEntry): CheckpointEntry | null {
  let found: SegmentState[] | null = null;
  try {
    found = rescanSegments(init, log);
  } catch (error) {
    // The caller has found this fault too.
    if (!isDataLoss(error)) throw error;
  }
  if (found === null) return null;
  const known = new Map(entry.segments.map((state) => [state.baseOffset, state]));
  const changed = found.filter(({ baseOffset, endOffset, sizeBytes }) => {
    const state = known.get(baseOffset);
    return state?.endOffset !== endOffset || state.sizeBytes !== sizeBytes;
  });
  for (const state of changed) known.set(state.baseOffset, state);
  const segments = found.map(({ baseOffset }) => known.get(baseOffset)!);
  const logStartOffset = Math.max(entry.logStartOffset, segments[0]!.baseOffset);
  if (firstMismatch(init, { ...log, logStartOffset, vouched: { ...log.vouched, segments } }) !== null) return null;
  // The indexes are rebuilt, because a replacement may have been interrupted.
  for (const { baseOffset } of changed) {
    for (const kind of ["index", "timeindex"] as const)
      init.disk.remove(`${log.folder}/${segmentFileName(baseOffset, kind)}`);
  }
  init.disk.syncFolderNow(log.folder);
  const epochs = new LeaderEpochs(entry.epochs);
  epochs.truncateStart(logStartOffset);
  return { ...entry, segments, logStartOffset, epochs: epochs.entries };
}

/** Copies what recovery or a repair would discard: segments that have grown, and pending replacements. */
function keepUnlisted(disk: Disk, { folder, vouched }: StoredLog, stream: number): void {
  const parts = vouched.segments.flatMap(({ baseOffset, sizeBytes }) => {
    const name = segmentFileName(baseOffset, "log");
    const isLonger = disk.exists(`${folder}/${name}`) && sizeOf(disk, `${folder}/${name}`) > sizeBytes;
    return isLonger ? [{ name, position: 1 }] : [];
  });
  const pending = replacementFiles(disk, folder).map((name) => ({ name, position: 1 }));
  keepUnknown({ disk, directory: folder, stream }, [...parts, ...pending]);
}
