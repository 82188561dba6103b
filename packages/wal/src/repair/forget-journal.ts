import { readCheckpoint } from "../checkpoint/checkpoint.ts";
import { assert } from "../errors.ts";
import { JOURNAL_END_FILE } from "../journal/journal-end.ts";
import { JOURNAL_DIRECTORY } from "../journal/layout.ts";
import type { Disk } from "../ports.ts";
import { keyOf, type PartitionKey } from "../replication/message.ts";
import { replaceCheckpoint } from "./truncate-log.ts";
import { ALL_LOGS, markTruncated } from "./truncation-marks.ts";

/**
 * Lets a WAL without a journal open at its last checkpoint, with every log marked as truncated. Can be repeated after
 * an interruption.
 *
 * @param expected The logs that it should have, since the checkpoint lacks the newest ones.
 * @throws CorruptionError `checkpointDamaged`.
 */
export function forgetJournal(disk: Disk, directory: string, expected: readonly PartitionKey[]): void {
  assert(!disk.exists(`${directory}/${JOURNAL_DIRECTORY}`), "sequence numbers restart only without a journal");
  const { entries, nextStream } = readCheckpoint(disk, directory);
  for (const log of new Map([ALL_LOGS, ...entries, ...expected].map((key) => [keyOf(key), key])).values()) {
    markTruncated(disk, directory, log);
  }
  disk.remove(`${directory}/${JOURNAL_END_FILE}`);
  const renumbered = entries.map((entry) => ({ ...entry, sequence: 1 }));
  replaceCheckpoint(disk, directory, { replayFrom: 1, nextStream, entries: renumbered });
}
