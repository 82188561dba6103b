import type { WalError } from "../errors.ts";
import type { Journal } from "../journal/journal.ts";
import type { RetainedCopy } from "../retained/retained-copy.ts";
import type { FolderOwner } from "./log-files.ts";
import type { PartitionLog } from "./partition-log.ts";
import type { SegmentHome, SegmentState } from "./segment-state.ts";
import type { SegmentStore } from "./segment-store.ts";
import type { Done, EpochStart, LogFault, LogSettings } from "./types.ts";

/** Where the files of a log are, and its settings, which may change. */
export interface LogHome extends SegmentHome {
  readonly settings: { -readonly [Key in keyof LogSettings]: LogSettings[Key] };
}

/** A log as its owner sees it. */
export interface OwnedLog extends PartitionLog {
  /** Names the log in the journal. */
  readonly stream: number;
  /** What its folder is called, where that is not `<topic>-<partition>`. */
  readonly folderName: string | undefined;
  readonly home: LogHome;
  /** Whether what waits needs a file to be opened, and not room. */
  readonly awaitsFile: boolean;
  /** Tries again what waited for room, or for a file. */
  retry(): void;
  /** Takes the log out of service after an error in its files. */
  fail(cause: unknown): WalError;
}

/** The copies that a WAL retains across resets of its logs. See `retained/retained-logs.ts`. */
export interface RetainedCopies {
  of(log: OwnedLog): readonly RetainedCopy[];
  mark(log: OwnedLog): void;
  isMarked(log: OwnedLog): boolean;
  take(log: OwnedLog, close: () => void): void;
  release(log: OwnedLog, isInSync: boolean): void;
}

/** What a log tells the WAL it belongs to. */
export interface LogOwner {
  readonly journal: Journal;
  readonly retained: RetainedCopies;
  /** Makes the names in a folder durable. */
  syncFolder(folder: string, done: Done): void;
  /** The log went offline or into quarantine. */
  faulted(log: OwnedLog, error: WalError): void;
  /** A snapshot of the derived state was damaged, and is removed. */
  snapshotRefused(log: OwnedLog, path: string): void;
  /** Something waits for room on the disk, or for a file: call {@link OwnedLog.retry} later. */
  blocked(log: OwnedLog): void;
  /** Throws where a log that is blocked may not accept so many bytes more. */
  admitBlocked(log: OwnedLog, sizeBytes: number): void;
  /** Makes the folder of a new log and its first segment; the journal has made the creation durable. */
  makeStore(log: OwnedLog, startOffset: number): SegmentStore;
  /** Does what makes or removes the files of a log: soon, in the order of the calls, and not for too many logs on one turn. */
  paced(work: () => void): void;
  /** The same for what removes the files of one segment. */
  swept(work: () => void): void;
  /** Takes the folder of a deleted log away; its files are closed, and the journal has made the deletion durable. */
  removeFolder(log: OwnedLog): void;
  /** Closes the files of a log and keeps its folder under another name; the journal has made it durable that it goes. */
  setFolderAside(log: OwnedLog, store: SegmentStore | null, reason: string): void;
}

/** What the files of this log may ask for. */
export function folderOwner(owner: LogOwner, log: OwnedLog): FolderOwner {
  return {
    makeStore: (startOffset) => owner.makeStore(log, startOffset),
    removeFolder: () => owner.removeFolder(log),
    retainFolder: (close) => owner.retained.take(log, close),
    setFolderAside: (store, reason) => owner.setFolderAside(log, store, reason),
    paced: (work) => owner.paced(work),
    swept: (work) => owner.swept(work),
    fail: (error) => log.fail(error),
  };
}

/** What is known of a log without looking into its batches. */
export interface LogContents {
  readonly logStartOffset: number;
  readonly logEndOffset: number;
  readonly epochs: readonly EpochStart[];
  readonly segments: readonly SegmentState[];
  readonly fault: LogFault | null;
}
