/**
 * The last resort for a WAL that does not open because its journal, or both files of its checkpoint, are lost or corrupt
 * (ADR 56). It writes a new checkpoint for the intact batches of the segments and of the journal.
 */
import { CHECKPOINT_FILE, type Checkpoint, type CheckpointEntry, EMPTY_CHECKPOINT } from "../checkpoint/checkpoint.ts";
import { readCheckpoint, replaceCheckpoint } from "../checkpoint/checkpoint-files.ts";
import { CorruptionError, startFailure } from "../errors.ts";
import { writeFile } from "../file-io.ts";
import type { LogIdentity } from "../frames.ts";
import { DURABLE_END_FILE } from "../journal/end-file.ts";
import { firstStream, recordFirstStream, STREAM_GAP } from "../journal/first-stream.ts";
import { JOURNAL_END_FILE } from "../journal/journal-end.ts";
import { JOURNAL_DIRECTORY } from "../journal/layout.ts";
import { salvageJournal } from "../journal/salvage.ts";
import { listLogDirectories, topicIdIn } from "../log/find-logs.ts";
import { logDirectoryName, PARTITION_METADATA, partitionDirectoryName, partitionMetadata } from "../log/kafka-files.ts";
import { unusedStrayDirectory } from "../log/log-directories.ts";
import { moveDirectory, setAside } from "../move.ts";
import { KEPT_DIRECTORY } from "../recovery/kept-batches.ts";
import { type LogPlan, ReplayPlan } from "../recovery/replay-plan.ts";
import { withLock } from "../with-lock.ts";
import { type JournaledBatch, JournaledTail } from "./journaled-tail.ts";
import { type RebuildPorts, rebuildLog } from "./rebuild-log.ts";

export interface RebuildWalInit extends RebuildPorts {
  /** The WAL directory, which must not be open. */
  readonly directory: string;
  /** The logs that it should have. They identify the directories that neither the checkpoint nor the journal knows. */
  readonly expected: readonly LogIdentity[];
  /** Appended to the names of the files that are set aside. */
  readonly suffix: string;
}

export interface RebuiltWal {
  readonly logs: readonly CheckpointEntry[];
  /** The new paths of the journal and of a corrupt checkpoint. */
  readonly aside: readonly string[];
}

/** A log that the checkpoint or the journal knows, or one for which there is only a directory. */
type FoundLog = Pick<LogPlan, "identity" | "stream"> & { readonly plan?: LogPlan };

/**
 * Rebuilds all logs and sets the journal aside. The logs may lack acknowledged records afterward, which the caller must
 * record first. Can be repeated after an interruption.
 *
 * @throws The disk's error, or WalError `diskFull` or `folderInUse`.
 */
export function rebuildWal(init: RebuildWalInit): RebuiltWal {
  try {
    return withLock(init.disk, init.directory, () => rebuild(init));
  } catch (error) {
    throw startFailure(init.directory, error);
  }
}

function rebuild(init: RebuildWalInit): RebuiltWal {
  const { disk, directory, suffix } = init;
  const checkpoint = intactCheckpoint(init);
  const plan = new ReplayPlan(checkpoint ?? EMPTY_CHECKPOINT);
  const tails = new Map<number, JournaledTail>();
  const oldFirst = firstStream(disk, directory, checkpoint);
  salvageJournal(disk, `${directory}/${JOURNAL_DIRECTORY}`, (frame) => {
    if (frame.sequence < plan.from || frame.stream < oldFirst) return;
    const log = plan.logs.get(frame.stream);
    const isNew = log !== undefined && frame.sequence >= log.applyFrom;
    plan.see(frame);
    if (!isNew) return;
    tails.getOrInsertComputed(log.stream, () => new JournaledTail(init, log)).see(frame);
  });
  const deleted = new Set(plan.deleted.map(logDirectoryName));
  const found = findLogs(init, plan);
  const first = Math.max(plan.nextStream, oldFirst) + STREAM_GAP;
  const logs = found.map((log, index) => {
    claimDirectory(init, log, deleted);
    return { ...entryOf(init, log, tails.get(log.stream)?.batches ?? []), stream: first + index };
  });
  // Recovery names its copies by sequence numbers, which start again.
  const names = [JOURNAL_DIRECTORY, KEPT_DIRECTORY, ...(checkpoint === null ? [CHECKPOINT_FILE] : [])];
  const aside = setAside(disk, { directory, names, suffix });
  for (const name of [JOURNAL_END_FILE, DURABLE_END_FILE]) disk.remove(`${directory}/${name}`);
  replaceCheckpoint(disk, directory, { replayFrom: 1, nextStream: first + logs.length, entries: logs });
  recordFirstStream(disk, directory, first);
  return { logs, aside };
}

function intactCheckpoint({ disk, directory }: RebuildWalInit): Checkpoint | null {
  try {
    return readCheckpoint(disk, directory).checkpoint;
  } catch (error) {
    if (error instanceof CorruptionError) return null;
    throw error;
  }
}

/** Returns at most one log for each directory. Lost frames may have deleted a topic and created it again. */
function findLogs({ disk, directory, expected }: RebuildWalInit, plan: ReplayPlan): FoundLog[] {
  const nameOf = ({ topic, partition }: LogIdentity): string => partitionDirectoryName(topic, partition);
  const logs = new Map<string, FoundLog>();
  for (const log of [...plan.logs.values()].sort((left, right) => left.stream - right.stream)) {
    logs.set(logDirectoryName(log.identity), { identity: log.identity, stream: log.stream, plan: log });
  }
  const directories = Map.groupBy(listLogDirectories(disk, directory), nameOf);
  const idOf = ({ topicId, partition }: LogIdentity): string => `${topicId} ${partition}`;
  const known = new Set(Array.from(logs.values(), ({ identity }) => idOf(identity)));
  const missing = expected.filter((log) => !known.has(idOf(log)));
  const directoryOf = (log: LogIdentity) =>
    directories.get(nameOf(log))?.find(({ topicId }) => topicId === log.topicId);
  const unidentified = missing.filter((log) => directoryOf(log) === undefined).map(nameOf);
  for (const log of missing) {
    const name = nameOf(log);
    // A deleted topic may share the name, and a directory without a topic id could belong to either.
    const mayClaim = (each: LogIdentity) =>
      each.topicId === "" &&
      !logs.has(logDirectoryName(each)) &&
      unidentified.indexOf(name) === unidentified.lastIndexOf(name);
    const found = directoryOf(log) ?? directories.get(name)?.find(mayClaim);
    if (found === undefined) continue;
    logs.set(logDirectoryName(found), { identity: { ...found, topicId: log.topicId }, stream: plan.nextStream++ });
  }
  return [...logs.values()];
}

/**
 * Makes sure that a log has a directory, and that it is its own. The creation of a log may not have reached the files,
 * which are then those of a deleted topic.
 *
 * @param deleted The directory names of the logs that the journal deletes.
 */
function claimDirectory(
  init: RebuildWalInit,
  { identity, stream, plan }: FoundLog,
  deleted: ReadonlySet<string>,
): void {
  const { disk } = init;
  const name = logDirectoryName(identity);
  const directory = `${init.directory}/${name}`;
  const owner = topicIdIn(disk, directory);
  if (owner === identity.topicId) return;
  // An in-place append syncs the directory before its frame is written, but not `partition.metadata`.
  const mayBeOlder = plan?.entry === null && plan.stored.size === 0;
  if (mayBeOlder && (owner !== "" || deleted.has(name)) && disk.exists(directory)) {
    moveDirectory(disk, directory, unusedStrayDirectory(disk, directory, stream));
  }
  disk.makeFolder(directory);
  writeFile(disk, `${directory}/${PARTITION_METADATA}`, partitionMetadata(identity.topicId));
}

function entryOf(
  init: RebuildWalInit,
  { identity, stream, plan }: FoundLog,
  batches: JournaledBatch[],
): Omit<CheckpointEntry, "stream"> {
  const directory = `${init.directory}/${logDirectoryName(identity)}`;
  const checkpointed =
    plan?.entry && !plan.wipe
      ? { segments: plan.segments, epochs: plan.entry.epochs, endOffset: plan.stableOffset }
      : null;
  const replacements = checkpointed === null ? [] : plan!.replacements;
  const known = { logStartOffset: plan?.logStartOffset ?? 0, fault: plan?.fault ?? null, checkpointed };
  return {
    ...identity,
    ...rebuildLog(init, { directory, stream, batches, replacements, ...known }),
    sequence: 1,
  };
}
