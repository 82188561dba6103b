import { lacksCopy, readCheckpoint } from "../checkpoint/checkpoint-files.ts";
import type { LogRecord } from "../checkpoint/checkpointer.ts";
import { isOutOfSpace, WalError } from "../errors.ts";
import { Journal } from "../journal/journal.ts";
import { journalAgeCheck } from "../journal/journal-end.ts";
import type { OpenJournalOptions } from "../journal/journal-init.ts";
import { JOURNAL_DIRECTORY } from "../journal/layout.ts";
import { scanJournal } from "../journal/scan.ts";
import { ignoresCase } from "../log/directory-names.ts";
import type { FilePool } from "../log/file-pool.ts";
import { isDeletedDirectoryName, logDirectoryName, strayDirectoryName } from "../log/kafka-files.ts";
import { unusedStrayDirectory } from "../log/log-directories.ts";
import type { LogHome, LogOwner } from "../log/log-owner.ts";
import { moveDirectory } from "../move.ts";
import type { BatchFraming, Disk, EventLog } from "../ports.ts";
import { separateCaseCollisions } from "./case-collisions.ts";
import { removeKept } from "./kept-batches.ts";
import { RecoveringLog } from "./recovering-log.ts";
import { neededStored, ReplayPlan } from "./replay-plan.ts";
import { UnknownBytes } from "./unknown-bytes.ts";

export interface Recovered {
  readonly journal: Journal;
  readonly owner: LogOwner;
  readonly nextStream: number;
  readonly records: readonly LogRecord[];
  /** Whether the journal had frames for any log, or one of the checkpoint's files must be written again. */
  readonly needsCheckpoint: boolean;
  /** Sequence number of the last in-place frame, or 0 if there is none. */
  readonly lastStored: number;
  /** Whether the disk is case-insensitive. */
  readonly ignoresCase: boolean;
}

export interface RecoveryInit {
  readonly disk: Disk;
  readonly directory: string;
  readonly framing: BatchFraming;
  /** The pool that {@link home} opens files with. */
  readonly pool: FilePool;
  readonly journal: Omit<OpenJournalOptions, "disk" | "directory" | "from">;
  readonly home: (directory: string) => LogHome;
  /** Called once the journal is open. */
  readonly owner: (journal: Journal) => LogOwner;
  readonly log: EventLog;
}

/** Results of the first pass. */
interface FirstPass {
  readonly plan: ReplayPlan;
  readonly unknown: UnknownBytes;
  readonly journal: Journal;
  readonly ignoresCase: boolean;
  /** Whether the checkpoint and its copy are not both intact and equal. */
  readonly hasOneCheckpoint: boolean;
}

/**
 * Recovers a WAL: reads the checkpoint, then scans the journal twice, first to plan (see {@link ReplayPlan}) and then
 * to apply. Opening the journal in between syncs whatever a killed process left in the page cache. That matters because
 * a truncation must not reach the segments while the journal could still lose it.
 *
 * @throws If the disk is full, or the journal or checkpoint is unusable. All files are closed in that case.
 */
export function recover(init: RecoveryInit): Recovered {
  const { disk, directory, framing } = init;
  const stored = readCheckpoint(disk, directory);
  const { checkpoint, mainProblem } = stored;
  const hasOneCheckpoint = mainProblem !== null || lacksCopy(disk, directory, checkpoint);
  const plan = new ReplayPlan(checkpoint);
  const unknown = new UnknownBytes({ disk, directory, framing }, checkpoint);
  const journalInit = { ...init.journal, disk, directory: `${directory}/${JOURNAL_DIRECTORY}`, from: plan.from };
  const onScanned = journalAgeCheck(disk, directory, stored);
  // The WAL has locked the directory, and records the end of the journal itself.
  const journal = Journal.open({ ...journalInit, onScanned, isLocked: true, endFile: null }, (frame) => {
    plan.see(frame);
    unknown.see(frame, plan);
  });
  if (mainProblem !== null) {
    SIMULATION: globalThis.chronikSometimes?.("recovery uses the copy of the checkpoint");
    init.log("warn", "the checkpoint is corrupt or missing, so its copy is used; nothing is lost", {
      error: mainProblem.message,
    });
  }
  const isCaseInsensitive = ignoresCase(disk, directory, JOURNAL_DIRECTORY);
  const first = { plan, unknown, journal, hasOneCheckpoint, ignoresCase: isCaseInsensitive };
  for (;;) {
    try {
      return recoverLogs(init, first);
    } catch (error) {
      init.pool.closeAll();
      const isFull = isOutOfSpace(error) || (error instanceof WalError && error.code === "diskFull");
      if (isFull && (emptyTrash(init) || removeSpareFiles(journal))) continue;
      journal.abandon();
      throw error;
    }
  }
}

/** Removes the directories of deleted logs now, not in the background. Returns false if there are none. */
function emptyTrash({ disk, directory }: RecoveryInit): boolean {
  const names = disk.list(directory).filter(isDeletedDirectoryName);
  for (const name of names) disk.remove(`${directory}/${name}`);
  return names.length > 0;
}

/** Removes spare journal files to free space for the logs. Returns false if there are none. */
function removeSpareFiles(journal: Journal): boolean {
  let isRemoved = false;
  while (journal.giveUpFile()) isRemoved = true;
  return isRemoved;
}

/** Runs the second pass, which applies the frames of the open journal to the logs. */
function recoverLogs(init: RecoveryInit, first: FirstPass): Recovered {
  const { disk, directory, log: logEvent } = init;
  const { plan, unknown, journal } = first;
  if (first.ignoresCase) separateCaseCollisions(disk, directory, [...plan.logs.values()]);
  skipRenamedLogs(disk, directory, plan);
  const closed = journal.shutdownMarker !== null;
  const logs = new Map<number, RecoveringLog>();
  for (const logPlan of [...plan.logs.values(), ...plan.aside.keys()]) {
    const home = init.home(`${directory}/${logDirectoryName(logPlan.identity)}`);
    const of = { directory, unknown: () => unknown.of(logPlan, closed), log: logEvent };
    logs.set(logPlan.stream, new RecoveringLog(home, logPlan, of));
  }
  removeDeleted(disk, directory, first);
  const frames = { disk, directory: `${directory}/${JOURNAL_DIRECTORY}`, from: plan.from, upTo: journal.lastSequence };
  const adoptions = new Map([...logs].map(([stream, log]) => [stream, log.keepStored()]));
  if ([...adoptions.values()].some((adoption) => adoption !== null)) {
    scanJournal(frames, (frame) => adoptions.get(frame.stream)?.see(frame));
  }
  for (const log of logs.values()) log.prepare();
  scanJournal(frames, (frame) => logs.get(frame.stream)?.apply(frame));
  for (const [{ stream, identity }, reason] of plan.aside) {
    logs.get(stream)!.settle();
    logs.delete(stream);
    const from = `${directory}/${logDirectoryName(identity)}`;
    const aside = unusedStrayDirectory(disk, from, stream);
    moveDirectory(disk, from, aside);
    disk.syncFolderNow(directory);
    const partition = `${identity.topic}-${identity.partition}`;
    logEvent("warn", `renamed the log of ${partition}, which is no longer used: ${reason}`, { partition, aside });
  }
  removeKept({ disk, directory }, (stream) => {
    const logPlan = plan.logs.get(stream);
    return logPlan !== undefined && neededStored(logPlan).length > 0;
  });
  const owner = init.owner(journal);
  const records = [...logs.values()].map((log): LogRecord => {
    const { entry, neededFrom, touched } = log.plan;
    const finished = log.finish(owner);
    const changesCovered = touched || finished.fault ? -1 : finished.changes;
    return { log: finished, entry, neededFrom, changesCovered, epochsWritten: "" };
  });
  return {
    journal,
    owner,
    nextStream: plan.nextStream,
    records,
    lastStored: plan.lastStored,
    needsCheckpoint: first.hasOneCheckpoint || [...plan.logs.values()].some((log) => log.touched),
    ignoresCase: first.ignoresCase,
  };
}

/**
 * Skips set-aside logs that were already renamed. A directory with the old name belongs to another log or is unknown.
 */
function skipRenamedLogs(disk: Disk, directory: string, plan: ReplayPlan): void {
  const used = new Set([...plan.logs.values()].map(({ identity }) => logDirectoryName(identity)));
  for (const log of plan.aside.keys()) {
    const name = logDirectoryName(log.identity);
    const aside = `${directory}/${strayDirectoryName(name, `${log.stream}`)}`;
    // If a power failure lost a new directory, all of its contents are still in the journal.
    const isRecreated = log.wipe && !disk.exists(aside);
    if (used.has(name) || !(disk.exists(`${directory}/${name}`) || isRecreated)) plan.aside.delete(log);
  }
}

/** Removes the directories of deleted logs, unless a later log has the same name. */
function removeDeleted(disk: Disk, directory: string, { plan, ignoresCase: isCaseInsensitive }: FirstPass): void {
  const key = (name: string) => (isCaseInsensitive ? name.toLowerCase() : name);
  const used = new Set(
    [...plan.logs.values(), ...plan.aside.keys()].map(({ identity }) => key(logDirectoryName(identity))),
  );
  for (const identity of plan.deleted) {
    const name = logDirectoryName(identity);
    if (!used.has(key(name))) disk.remove(`${directory}/${name}`);
  }
}
