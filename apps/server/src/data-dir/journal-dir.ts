/**
 * Puts the partition journal where `journal.dir` says. `journal` in the data directory is then a symbolic link, so the
 * WAL, the offline commands and earlier releases find the journal without the setting.
 *
 * Invariant: a journal is deleted only after its copy is durable and has replaced it.
 */
import { randomUUID } from "node:crypto";
import {
  chmodSync,
  existsSync,
  lstatSync,
  readFileSync,
  readlinkSync,
  renameSync,
  rmdirSync,
  rmSync,
  statSync,
  symlinkSync,
} from "node:fs";
import { dirname, join, resolve } from "node:path";
import { kafkaBatchFraming } from "@chronik/broker";
import { whyLinkIsEmpty } from "@chronik/broker/internal";
import { ServerError } from "@chronik/common";
import { inspectWal, type StoredWal } from "@chronik/wal/inspect";
import {
  CONFIRMED_END_FILE,
  copyFile,
  hasJournalFile,
  JOURNAL_END_FILE,
  recordedJournalEnd,
  withFile,
} from "@chronik/wal/internal";
import { restrictDirectory } from "@chronik/wal/internal/node";
import { createDurableDirectory, nodeDisk } from "@chronik/wal/node";
import { DirectoryLock, type DirectoryLockOptions } from "./directory-lock.ts";
import {
  belongsToOther,
  confirmJournalEnd,
  interruptedResetError,
  isPaired,
  isSameFile,
  journalPathOf,
  OWNER_FILE,
  pair,
  pairingError,
  recordJournalEnd,
  unpair,
} from "./journal-pairing.ts";
import { isMissing } from "./mark-files.ts";
import { areOnDifferentDevices, requireMounted } from "./mounts.ts";
import { realPathOf, realPrefixOf } from "./real-path.ts";

/** A journal that matches its data directory. */
export interface JournalDir {
  /** Call once recovery has accepted the journal, and before any write is acknowledged. Makes all copies stale. */
  recovered(): void;
  /** See {@link DirectoryLock.requireHeld}. */
  requireHeld(): void;
  /** Checks now whether the directory is lost, which would explain another error. Returns null if it is not. */
  lostError(cause?: Error): ServerError | null;
  /** @throws ServerError if the directory is lost, after releasing it. */
  release(): Promise<void>;
}

/**
 * Verifies and locks the journal of a locked data directory, and moves it if necessary.
 *
 * @param wanted The journal's own directory, or null to keep it in the data directory.
 * @returns Null if the journal is in the data directory.
 * @throws ServerError if the journal cannot be used.
 */
export async function openJournalDir(
  dataDir: string,
  wanted: string | null,
  { onLost = () => {}, onWait = () => {} }: DirectoryLockOptions = {},
): Promise<JournalDir | null> {
  const interrupted = interruptedResetError(dataDir);
  if (interrupted !== null) throw interrupted;
  const isManaged = wanted !== null || hasUsedJournalDir(dataDir);
  const emptyLink = whyLinkIsEmpty(dataDir, "raft") ?? (isManaged ? null : whyLinkIsEmpty(dataDir, "journal"));
  if (emptyLink !== null) throw new ServerError("FOLDER_NOT_USABLE", emptyLink);
  if (!isManaged) return null;
  try {
    restoreReplaced(dataDir);
    if (wanted !== null) relink(dataDir, wanted);
    const isInPlace = wanted === null ? linkTarget(dataDir) === null : isSameFile(journalPathOf(dataDir), wanted);
    if (!isInPlace) await move(dataDir, wanted, onWait);
    // The WAL looks for `journal.end` only when it is opened.
    if (wanted !== null) {
      const wasDeleted = isInPlace && !existsSync(join(dataDir, JOURNAL_END_FILE));
      recordJournalEnd(dataDir);
      // A link that `relink` has just made leads to a directory that was not reachable before.
      restrictDirectory(wanted);
      const { end, confirmed } = recordedJournalEnd(nodeDisk, dataDir)!;
      if (wasDeleted || (end === 0 && confirmed > 0)) {
        onWait(`${join(dataDir, JOURNAL_END_FILE)} was missing or empty, so this start cannot detect a stale journal`);
      }
      if (!areOnDifferentDevices(dataDir, wanted)) {
        onWait(
          `the journal directory ${wanted} is on the file system of the data directory. If its device is not mounted, ` +
            "restart once without journal.dir before you mount it, because the mount would hide the journal",
        );
      }
      return await hold(dataDir, wanted, { onLost, onWait });
    }
    const error = journalError(dataDir);
    if (error !== null) throw error;
    remove(temporaryOf(journalPathOf(dataDir)));
    // Otherwise recovery reports the damage, and the pairing still protects the next start.
    if (damageOf(dataDir) === null) unpair(dataDir);
    return null;
  } catch (cause) {
    if (!(cause instanceof Error && "syscall" in cause)) throw cause;
    const message = `the journal cannot be kept in ${wanted ?? dataDir}: ${cause.message}; fix this or change journal.dir`;
    throw new ServerError("FOLDER_NOT_USABLE", message, { cause });
  }
}

/** A link without any file of `journal.dir` is the operator's own, and is left alone. */
function hasUsedJournalDir(dataDir: string): boolean {
  const inJournal = [OWNER_FILE, CONFIRMED_END_FILE].map((name) => join(journalPathOf(dataDir), name));
  return isPaired(dataDir) || [...inJournal, join(dataDir, JOURNAL_END_FILE)].some(existsSync);
}

/** Locks a journal that is in place, and treats the lock as lost once the link no longer leads to that journal. */
async function hold(
  dataDir: string,
  wanted: string,
  { onLost, onWait }: Required<DirectoryLockOptions>,
): Promise<JournalDir> {
  const ownerFile = join(journalPathOf(dataDir), OWNER_FILE);
  /** Set once the owner file is certain to exist. */
  let owner: string | null = null;
  const isIntact = (): boolean => owner === null || (identityOf(ownerFile) ?? owner) === owner;
  const lost = (cause?: Error): ServerError => {
    const message =
      `the journal directory ${wanted} was deleted, renamed, unmounted or taken over by another process, so the node ` +
      `has stopped writing; put it back and restart the node, or run chronik journal reset ${dataDir} if it is lost`;
    return new ServerError("FOLDER_NOT_USABLE", message, { cause });
  };
  const lock = await lockJournal(dataDir, { isIntact, onWait, onLost: () => onLost(lost()) });
  return {
    recovered() {
      confirmJournalEnd(dataDir);
      remove(temporaryOf(journalPathOf(dataDir)));
      removePartialCopies(realPathOf(wanted));
      pair(dataDir);
      owner = identityOf(ownerFile);
    },
    requireHeld() {
      try {
        lock?.requireHeld();
      } catch {
        // The lock's own error describes a data directory.
        throw lost();
      }
    },
    lostError: (cause) => (isIntact() ? null : lost(cause)),
    async release() {
      await lock?.release();
      if (!isIntact()) throw lost();
    },
  };
}

/** Returns a file's device and inode, "missing", or null after another error, which the journal's own I/O reports. */
function identityOf(path: string): string | null {
  try {
    const { dev, ino } = statSync(path, { bigint: true });
    return `${dev}:${ino}`;
  } catch (error) {
    return isMissing(error) ? "missing" : null;
  }
}

/**
 * Verifies that a locked data directory may write to its journal, and locks the journal if it is elsewhere.
 *
 * @throws ServerError otherwise.
 */
export async function lockJournal(
  dataDir: string,
  options: Parameters<typeof DirectoryLock.acquire>[1] = {},
): Promise<DirectoryLock | null> {
  const target = linkTarget(dataDir);
  const error = journalError(dataDir);
  if (error !== null) throw error;
  if (target === null) return null;
  try {
    return await DirectoryLock.acquire(target, { ...options, kind: "journal directory" });
  } catch (cause) {
    if (!(cause instanceof ServerError && cause.code === "FOLDER_IN_USE")) throw cause;
    const message = `the journal directory ${target} is in use by another process; stop it, or change journal.dir`;
    throw new ServerError("FOLDER_IN_USE", message, { cause });
  }
}

/** Returns why a data directory must not use its current journal, or null if it may. */
export function journalError(dataDir: string): ServerError | null {
  if (isMoveInterrupted(dataDir)) {
    return new ServerError("FOLDER_DAMAGED", `a move of the journal of ${dataDir} was interrupted; start the node`);
  }
  return interruptedResetError(dataDir) ?? pairingError(dataDir, linkTarget(dataDir) ?? journalPathOf(dataDir));
}

/** Returns where a data directory's journal is, or null if `journal` is not a link. */
export function linkTarget(dataDir: string): string | null {
  const path = journalPathOf(dataDir);
  return lstatSync(path, { throwIfNoEntry: false })?.isSymbolicLink() ? resolve(dataDir, readlinkSync(path)) : null;
}

/** `journal` is absent between two steps of a move. A complete journal, or its link, then has the temporary name. */
export function isMoveInterrupted(dataDir: string): boolean {
  const path = journalPathOf(dataDir);
  const exists = (each: string): boolean => lstatSync(each, { throwIfNoEntry: false }) !== undefined;
  return !exists(path) && exists(temporaryOf(path)) && interruptedResetError(dataDir) === null;
}

function restoreReplaced(dataDir: string): void {
  const path = journalPathOf(dataDir);
  if (!isMoveInterrupted(dataDir)) return;
  renameSync(temporaryOf(path), path);
  nodeDisk.syncFolderNow(dataDir);
}

/** Links to a journal that is already in the wanted directory, as after its device was mounted elsewhere. */
function relink(dataDir: string, wanted: string): void {
  const data = realPrefixOf(dataDir);
  const own = realPrefixOf(wanted);
  const journal = realPrefixOf(journalPathOf(dataDir));
  if (data.startsWith(own) || own.startsWith(data) || (own !== journal && own.startsWith(journal))) {
    const message = `the journal directory ${wanted} overlaps the data directory ${dataDir} or its journal; change journal.dir`;
    throw new ServerError("INVALID_CONFIGURATION", message);
  }
  if (lstatSync(wanted, { throwIfNoEntry: false }) && !existsSync(wanted)) {
    const message = `the journal directory ${wanted} is a link to a missing directory; mount its device, or delete the link`;
    throw new ServerError("FOLDER_NOT_USABLE", message);
  }
  const path = journalPathOf(dataDir);
  if (isSameFile(path, wanted) || nodeDisk.list(wanted).length === 0) return;
  const hasOwn = linkTarget(dataDir) === null && nodeDisk.list(path).length > 0;
  const hasJournal =
    hasOwn || (linkTarget(dataDir) !== null && journalError(dataDir) === null && !isReplaceable(dataDir));
  const error = pairingError(dataDir, wanted);
  // A move was interrupted after the copy.
  const isCopied = hasJournal && error === null && isSameJournal(path, wanted);
  const expectsJournal = isPaired(dataDir) || existsSync(join(dataDir, JOURNAL_END_FILE));
  const isSuperfluous = hasJournal && !isCopied && (hasOwn || !belongsToOther(dataDir, wanted));
  if (isSuperfluous || !expectsJournal) {
    const message =
      `the journal directory ${wanted} is not empty, and ${dataDir} ` +
      `${hasOwn ? "contains its own journal" : "does not use it"}; correct log.dirs or journal.dir, or remove ` +
      `${wanted} if no data directory needs it`;
    throw new ServerError("FOLDER_DAMAGED", message);
  }
  if (error !== null) throw error;
  if (isCopied) {
    for (const name of filesOf(wanted)) withFile(nodeDisk, join(wanted, name), "open", (file) => file.datasyncNow());
    for (const directory of [wanted, dirname(realPathOf(wanted))]) nodeDisk.syncFolderNow(directory);
  }
  link(dataDir, wanted);
}

/** Whether the linked journal is stale or corrupt, and recovery can verify another copy against `journal.end`. */
function isReplaceable(dataDir: string): boolean {
  const recorded = recordedJournalEnd(nodeDisk, dataDir);
  const canVerify = recorded !== null && recorded.end > 0 && !Number.isNaN(recorded.confirmed);
  return canVerify && damageOf(dataDir)?.code === "journalDamaged";
}

function isSameJournal(one: string, other: string): boolean {
  const names = filesOf(one);
  const isEqual = (name: string): boolean => {
    const first = join(one, name);
    const second = join(other, name);
    return existsSync(first) && existsSync(second) && readFileSync(first).equals(readFileSync(second));
  };
  return names.length === filesOf(other).length && names.every(isEqual);
}

async function move(dataDir: string, wanted: string | null, onWait: (message: string) => void): Promise<void> {
  const path = journalPathOf(dataDir);
  const from = linkTarget(dataDir);
  const to = wanted ?? path;
  if (wanted !== null) requireMounted(wanted);
  const lock = await lockJournal(dataDir, { onWait });
  try {
    // A journal whose files are missing must not be moved as if it were new.
    requireIntact(dataDir);
    if (hasJournalFile(nodeDisk.list(path))) onWait(`moving the journal from ${from ?? path} to ${to}`);
    createDurableDirectory(dirname(to));
    createDurableDirectory(path);
    if (!isPaired(dataDir)) pair(dataDir);
    if (wanted === null) copyJournal(path, path, temporaryOf(path));
    else {
      // An empty directory may be a link to another device.
      const target = realPathOf(wanted);
      // Another node may be moving its journal there too. Only the first rename of a complete copy succeeds.
      copyJournal(path, target, `${temporaryOf(target)}-${randomUUID()}`);
      link(dataDir, wanted);
    }
  } finally {
    await lock?.release();
  }
  if (from !== null) for (const name of [...filesOf(from), CONFIRMED_END_FILE]) remove(join(from, name));
}

function damageOf(dataDir: string): StoredWal["damage"] {
  return inspectWal(nodeDisk, dataDir, kafkaBatchFraming).damage;
}

function requireIntact(dataDir: string): void {
  const damage = damageOf(dataDir);
  if (damage === null) return;
  const remedy =
    linkTarget(dataDir) === null && recordedJournalEnd(nodeDisk, dataDir) === null
      ? "first start the node without journal.dir"
      : `mount or restore the journal, or run chronik journal reset ${dataDir} to see how to continue`;
  const message = `the journal was not moved: ${damage.message}; ${remedy}`;
  throw new ServerError("FOLDER_DAMAGED", message, { cause: damage });
}

/** Replaces a link or an empty directory with a complete copy of a journal, which is first written to `copy`. */
function copyJournal(from: string, to: string, copy: string): void {
  remove(copy);
  try {
    createDurableDirectory(copy, { isPrivate: from !== to });
    const replaced = lstatSync(to, { throwIfNoEntry: false });
    if (replaced?.isDirectory()) chmodSync(copy, replaced.mode);
    restrictDirectory(copy);
    for (const name of filesOf(from)) copyFile(nodeDisk, { from: join(from, name), position: 0 }, join(copy, name));
    nodeDisk.syncFolderNow(copy);
    if (lstatSync(to, { throwIfNoEntry: false })?.isDirectory()) rmdirSync(to);
    else rmSync(to, { force: true });
    renameSync(copy, to);
    nodeDisk.syncFolderNow(dirname(to));
  } finally {
    remove(copy);
  }
}

/** Deletes what interrupted moves left beside a journal that is in place. */
function removePartialCopies(journal: string): void {
  const paths = nodeDisk.list(dirname(journal)).map((name) => join(dirname(journal), name));
  for (const path of paths) if (path.startsWith(`${temporaryOf(journal)}-`)) remove(path);
}

function link(dataDir: string, target: string): void {
  const path = journalPathOf(dataDir);
  const replaced = temporaryOf(path);
  remove(replaced);
  if (lstatSync(path, { throwIfNoEntry: false })) renameSync(path, replaced);
  // On Windows, a junction needs no privilege.
  symlinkSync(target, path, "junction");
  nodeDisk.syncFolderNow(dataDir);
  remove(replaced);
}

/** The owner file comes first, so that a partly deleted journal matches nothing. */
function filesOf(journal: string): string[] {
  return [OWNER_FILE, ...nodeDisk.list(journal).filter((name) => name.endsWith(".journal"))];
}

/** What is at this path is needed only if {@link isMoveInterrupted}. */
function temporaryOf(path: string): string {
  return `${path}.moving`;
}

function remove(path: string): void {
  rmSync(path, { recursive: true, force: true });
}
