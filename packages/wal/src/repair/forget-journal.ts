import { readCheckpoint } from "../checkpoint/checkpoint.ts";
import { assert, isDataLoss } from "../errors.ts";
import { sizeOf } from "../file-io.ts";
import { inspectLog, type LogFinding } from "../inspect/log.ts";
import { inspectWal, type StoredLog } from "../inspect/wal-directory.ts";
import { JOURNAL_END_FILE } from "../journal/journal-end.ts";
import { JOURNAL_DIRECTORY } from "../journal/layout.ts";
import { segmentFileName } from "../log/kafka-files.ts";
import type { LogFault } from "../log/types.ts";
import type { BatchFraming, Disk } from "../ports.ts";
import { keepUnknown } from "../recovery/keep-unknown.ts";
import { keyOf, type PartitionKey } from "../replication/message.ts";
import { replaceCheckpoint } from "./truncate-log.ts";
import { ALL_LOGS, markTruncated } from "./truncation-marks.ts";

interface ForgetJournalInit {
  readonly disk: Disk;
  readonly directory: string;
  readonly framing: BatchFraming;
}

/**
 * Lets a WAL without a journal open at its last checkpoint, with every log marked as truncated. Only the journal knew
 * which segments have changed since, so all are read, and a log that differs from the checkpoint is quarantined. Can be
 * repeated after an interruption.
 *
 * @param expected The logs that it should have, since the checkpoint lacks the newest ones.
 * @throws CorruptionError `checkpointDamaged`.
 */
export function forgetJournal(init: ForgetJournalInit, expected: readonly PartitionKey[]): void {
  const { disk, directory, framing } = init;
  assert(!disk.exists(`${directory}/${JOURNAL_DIRECTORY}`), "sequence numbers restart only without a journal");
  const { entries, nextStream } = readCheckpoint(disk, directory);
  for (const log of new Map([ALL_LOGS, ...entries, ...expected].map((key) => [keyOf(key), key])).values()) {
    markTruncated(disk, directory, log);
  }
  // Without a journal, these are the logs of the checkpoint.
  const logs = new Map(inspectWal(disk, directory, framing).logs.map((log) => [keyOf(log), log]));
  const verified = entries.map((entry) => {
    const log = logs.get(keyOf(entry))!;
    const fault = entry.fault ?? firstMismatch(init, log);
    if (fault !== null) keepLastSegment(disk, log, entry.stream);
    return { ...entry, sequence: 1, fault };
  });
  disk.remove(`${directory}/${JOURNAL_END_FILE}`);
  replaceCheckpoint(disk, directory, { replayFrom: 1, nextStream, entries: verified });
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

/** Recovery truncates the segment to its checkpointed size, and keeps the rest only if a batch starts there. */
function keepLastSegment(disk: Disk, { folder, vouched }: StoredLog, stream: number): void {
  const last = vouched.segments.at(-1);
  if (last === undefined) return;
  const name = segmentFileName(last.baseOffset, "log");
  if (!disk.exists(`${folder}/${name}`) || sizeOf(disk, `${folder}/${name}`) <= last.sizeBytes) return;
  keepUnknown({ disk, directory: folder, stream }, [{ name, position: 1 }]);
}
