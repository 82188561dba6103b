import { moveDirectory, unusedDirectory } from "../move.ts";
import type { Disk, EventLog } from "../ports.ts";
import type { Trash } from "../trash.ts";
import type { DirectoryNames } from "./directory-names.ts";
import { logDirectoryName, strayDirectoryName } from "./kafka-files.ts";
import { createLogDirectory } from "./log-directory.ts";
import type { OwnedLog } from "./log-owner.ts";
import type { SegmentStore } from "./segment-store.ts";

export interface LogDirectoriesInit {
  readonly disk: Disk;
  /** The WAL directory. */
  readonly directory: string;
  readonly names: DirectoryNames;
  readonly trash: Trash;
  readonly log: EventLog;
}

/** Creates, removes and sets aside log directories while the WAL is open. */
export class LogDirectories {
  readonly #init: LogDirectoriesInit;
  /** Logs whose directory creation ran out of space partway. */
  readonly #unfinished = new Set<OwnedLog>();

  constructor(init: LogDirectoriesInit) {
    this.#init = init;
  }

  /** Called once the creation is durable. An existing directory with this name is unknown, so it is set aside. */
  make(log: OwnedLog, startOffset: number): SegmentStore {
    const { disk, log: logEvent } = this.#init;
    const { directory } = log.home;
    if (this.#unfinished.has(log)) {
      disk.remove(directory);
    } else if (disk.exists(directory)) {
      const aside = this.#moveAside(log);
      logEvent("warn", "renamed an unknown directory that had the name of a new partition", {
        directory,
        aside,
      });
    }
    this.#unfinished.add(log);
    const store = createLogDirectory(log.home, log.topicId, startOffset);
    this.#unfinished.delete(log);
    return store;
  }

  /** Schedules the removal of a deleted log's directory. */
  discard(log: OwnedLog): void {
    this.#init.trash.discard(log.home.directory, log.stream);
  }

  /** Renames the directory of a log that left the WAL. Its old name stays reserved until the rename succeeds. */
  setAside(log: OwnedLog, store: SegmentStore | null, reason: string): void {
    const { names, log: logEvent } = this.#init;
    const { directory } = log.home;
    const partition = `${log.topic}-${log.partition}`;
    try {
      store?.settleNow();
      const aside = this.#moveAside(log);
      logEvent("warn", `renamed the log of ${partition}, which is no longer used: ${reason}`, { partition, aside });
    } catch (error) {
      const { message } = error as Error;
      logEvent("error", `cannot rename the log directory of ${partition}; the next startup will retry`, {
        directory,
        error: message,
      });
      return;
    }
    names.release(logDirectoryName(log));
  }

  /** Forgets a log whose directory will not be created. */
  forget(log: OwnedLog): void {
    this.#unfinished.delete(log);
  }

  #moveAside(log: OwnedLog): string {
    const { disk, directory: parent } = this.#init;
    const aside = unusedStrayDirectory(disk, log.home.directory, log.stream);
    moveDirectory(disk, log.home.directory, aside);
    // Sync immediately (this is rare): a new directory with the old name must not become durable before the rename.
    disk.syncFolderNow(parent);
    return aside;
  }
}

/** Returns an unused sibling path in which to set aside all or part of a log's directory. */
export function unusedStrayDirectory(disk: Disk, directory: string, stream: number): string {
  return unusedDirectory(disk, directory, (name, count) =>
    strayDirectoryName(name, count === 0 ? `${stream}` : `${stream}.${count}`),
  );
}
