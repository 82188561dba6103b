import { readCheckpoint } from "../checkpoint/checkpoint.ts";
import type { LogRecord } from "../checkpoint/checkpointer.ts";
import { lacksRoom, WalError } from "../errors.ts";
import { Journal } from "../journal/journal.ts";
import type { JournalInit } from "../journal/journal-init.ts";
import { JOURNAL_FOLDER } from "../journal/layout.ts";
import { scanJournal } from "../journal/scan.ts";
import type { FilePool } from "../log/file-pool.ts";
import { ignoresCase } from "../log/folder-names.ts";
import { asideFolderName, isDeletedFolderName, logFolderName } from "../log/kafka-files.ts";
import { freeAsideFolder } from "../log/log-folders.ts";
import type { LogHome, LogOwner } from "../log/log-owner.ts";
import { moveFolder } from "../move.ts";
import type { BatchFraming, Disk, EventLog } from "../ports.ts";
import { removeKept } from "./kept-batches.ts";
import { RecoveringLog } from "./recovering-log.ts";
import { neededStored, ReplayPlan } from "./replay-plan.ts";
import { separateTwins } from "./separate-twins.ts";
import { UnknownBytes } from "./unknown-bytes.ts";

export interface Recovered {
  readonly journal: Journal;
  readonly owner: LogOwner;
  readonly nextStream: number;
  readonly records: readonly LogRecord[];
  /** Whether the journal held anything for any log. */
  readonly replayed: boolean;
  /** The last frame that only says where batches lie; 0 where there is none. */
  readonly lastStored: number;
  /** Whether the disk takes names that differ only in case for the same. */
  readonly ignoresCase: boolean;
}

export interface RecoveryInit {
  readonly disk: Disk;
  readonly folder: string;
  readonly framing: BatchFraming;
  /** That {@link home} opens files with. */
  readonly pool: FilePool;
  readonly journal: Omit<JournalInit, "disk" | "folder" | "from">;
  readonly home: (folder: string) => LogHome;
  /** Called once the journal is open. */
  readonly owner: (journal: Journal) => LogOwner;
  readonly log: EventLog;
}

/** What the first pass has found out. */
interface FirstPass {
  readonly plan: ReplayPlan;
  readonly unknown: UnknownBytes;
  readonly journal: Journal;
  readonly ignoresCase: boolean;
}

/**
 * Reads the checkpoint, and the journal twice: once to plan (see {@link ReplayPlan}), and once to apply. In between the
 * journal is opened, which makes durable what a killed process left in the page cache: a truncation must not be
 * applied to the segments as long as the journal could still lose it.
 *
 * @throws Where there is no room, or the journal or the checkpoint cannot be used. All files are closed then.
 */
export function recover(init: RecoveryInit): Recovered {
  const { disk, folder, framing } = init;
  const checkpoint = readCheckpoint(disk, folder);
  const plan = new ReplayPlan(checkpoint);
  const unknown = new UnknownBytes({ disk, folder, framing }, checkpoint);
  const journalInit = { ...init.journal, disk, folder: `${folder}/${JOURNAL_FOLDER}`, from: plan.from };
  const journal = Journal.open(journalInit, (frame) => {
    plan.see(frame);
    unknown.see(frame, plan);
  });
  const first = { plan, unknown, journal, ignoresCase: ignoresCase(disk, folder, JOURNAL_FOLDER) };
  for (;;) {
    try {
      return recoverLogs(init, first);
    } catch (error) {
      init.pool.closeAll();
      const isFull = lacksRoom(error) || (error instanceof WalError && error.code === "diskFull");
      if (isFull && (emptyTrash(init) || makesRoom(journal))) continue;
      journal.abandon();
      throw error;
    }
  }
}

/** Removes the directories of deleted logs now, not in the background. Returns false if there are none. */
function emptyTrash({ disk, folder }: RecoveryInit): boolean {
  const names = disk.list(folder).filter(isDeletedFolderName);
  for (const name of names) disk.remove(`${folder}/${name}`);
  return names.length > 0;
}

/** Files of the journal that are ready for later take room that the logs need now. */
function makesRoom(journal: Journal): boolean {
  let isMade = false;
  while (journal.giveUpFile()) isMade = true;
  return isMade;
}

/** The second pass. The journal is open. */
function recoverLogs(init: RecoveryInit, first: FirstPass): Recovered {
  const { disk, folder, log: say } = init;
  const { plan, unknown, journal } = first;
  if (first.ignoresCase) separateTwins(disk, folder, [...plan.logs.values()]);
  forgetMoved(disk, folder, plan);
  const closed = journal.farewell !== null;
  const logs = new Map<number, RecoveringLog>();
  for (const logPlan of [...plan.logs.values(), ...plan.aside.keys()]) {
    const home = init.home(`${folder}/${logFolderName(logPlan.identity)}`);
    const of = { folder, unknown: () => unknown.of(logPlan, closed), log: say };
    logs.set(logPlan.stream, new RecoveringLog(home, logPlan, of));
  }
  removeDeleted(disk, folder, first);
  const frames = { disk, folder: `${folder}/${JOURNAL_FOLDER}`, from: plan.from, upTo: journal.lastSequence };
  const adoptions = new Map([...logs].map(([stream, log]) => [stream, log.keepStored()]));
  if ([...adoptions.values()].some((adoption) => adoption !== null)) {
    scanJournal(frames, (frame) => adoptions.get(frame.stream)?.see(frame));
  }
  for (const log of logs.values()) log.prepare();
  scanJournal(frames, (frame) => logs.get(frame.stream)?.apply(frame));
  for (const [{ stream, identity }, reason] of plan.aside) {
    logs.get(stream)!.settle();
    logs.delete(stream);
    const from = `${folder}/${logFolderName(identity)}`;
    const aside = freeAsideFolder(disk, from, stream);
    moveFolder(disk, from, aside);
    disk.syncFolderNow(folder);
    const partition = `${identity.topic}-${identity.partition}`;
    say("warn", `renamed the log of ${partition}, which is not used any more: ${reason}`, { partition, aside });
  }
  removeKept({ disk, folder }, (stream) => {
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
    replayed: [...plan.logs.values()].some((log) => log.touched),
    ignoresCase: first.ignoresCase,
  };
}

/** Leaves logs alone that were set aside and whose folder has moved already: one that is there now is another log's, or nobody's. */
function forgetMoved(disk: Disk, folder: string, plan: ReplayPlan): void {
  const used = new Set([...plan.logs.values()].map(({ identity }) => logFolderName(identity)));
  for (const log of plan.aside.keys()) {
    const name = logFolderName(log.identity);
    const aside = `${folder}/${asideFolderName(name, `${log.stream}`)}`;
    // Where a power cut took the name of a young folder, all that was in it is in the journal still.
    const comesBack = log.wipe && !disk.exists(aside);
    if (used.has(name) || !(disk.exists(`${folder}/${name}`) || comesBack)) plan.aside.delete(log);
  }
}

/** Removes what a deletion left behind, unless a log of the same name was made after it. */
function removeDeleted(disk: Disk, folder: string, { plan, ignoresCase: folds }: FirstPass): void {
  const key = (name: string) => (folds ? name.toLowerCase() : name);
  const used = new Set(
    [...plan.logs.values(), ...plan.aside.keys()].map(({ identity }) => key(logFolderName(identity))),
  );
  for (const identity of plan.deleted) {
    const name = logFolderName(identity);
    if (!used.has(key(name))) disk.remove(`${folder}/${name}`);
  }
}
