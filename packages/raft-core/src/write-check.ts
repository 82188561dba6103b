import { isBytes, isCount } from "./arguments.ts";
import type { Snapshot } from "./entry.ts";
import { invariant } from "./error.ts";
import type { Compaction, LogReader, LogWrite } from "./ports.ts";

const ENTRY_KINDS: readonly unknown[] = ["command", "noop", "configuration", "omitted"];

/**
 * Checks that the whole write can be applied to the log and stored, before any of it is.
 *
 * @throws {RaftError} `RAFT_INVARIANT_BROKEN`
 */
export function checkWrite(log: LogReader, write: LogWrite): void {
  invariant(Array.isArray(write?.entries), "a write has an array of entries");
  const { hardState, entries, compaction } = write;
  if (hardState !== undefined) {
    const isValid = isCount(hardState?.term) && isCount(hardState.vote) && isCount(hardState.commit);
    invariant(isValid, "a hard state has a term, a vote and a commit index, which are integers");
  }
  if (compaction !== undefined) checkCompaction(log, compaction);
  if (entries.length === 0) return;
  const covered = (compaction?.snapshot ?? log.snapshot())?.index ?? 0;
  const last = compaction !== undefined && compaction.keepFrom === undefined ? covered : log.lastIndex();
  let index = entries[0]?.index;
  invariant(isCount(index) && index > covered && index <= last + 1, "entries follow the snapshot and leave no gap");
  for (const entry of entries) {
    invariant(entry?.index === index++, "entries are contiguous");
    const isValid = isCount(entry.term) && ENTRY_KINDS.includes(entry.kind) && isBytes(entry.data);
    invariant(isValid, "an entry has an integer term, a known kind and a Uint8Array as its data");
  }
}

function checkCompaction(log: LogReader, compaction: Compaction): void {
  invariant(isSnapshot(compaction?.snapshot), "a snapshot has an index, a term, and configuration and data as bytes");
  const { snapshot, keepFrom } = compaction;
  if (keepFrom === undefined) return;
  invariant(log.term(snapshot.index) === snapshot.term, "a local snapshot matches the log");
  invariant(
    isCount(keepFrom) && keepFrom >= log.firstIndex() && keepFrom <= snapshot.index + 1,
    "compaction keeps all entries after the snapshot",
  );
}

function isSnapshot(snapshot: Snapshot): boolean {
  return (
    isCount(snapshot?.index) && isCount(snapshot.term) && isBytes(snapshot.configuration) && isBytes(snapshot.data)
  );
}
