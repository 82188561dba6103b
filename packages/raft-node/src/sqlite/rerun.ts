/** Settings that some commands need, and that SQLite cannot change inside a transaction. */
export interface Mode {
  readonly enter: string;
  readonly leave: string;
}

/** With foreign keys on, DROP TABLE first deletes the rows of the table, and cascades to those of its children. */
export const WITHOUT_FOREIGN_KEYS: Mode = { enter: "PRAGMA foreign_keys = OFF", leave: "PRAGMA foreign_keys = ON" };

/**
 * SQLite reports an exhausted AUTOINCREMENT, which every node gets, with the same error as a full disk. In this mode,
 * nothing is written to a disk before the commit, so a statement can only get that error for the first reason.
 */
export const IN_MEMORY: Mode = {
  enter: "PRAGMA cache_spill = OFF; PRAGMA temp_store = MEMORY",
  leave: "PRAGMA cache_spill = ON; PRAGMA temp_store = DEFAULT",
};

/** Ends an attempt to apply a command. The writer rolls it back, and runs the command again in the given mode. */
export class Rerun extends Error {
  readonly mode: Mode;

  constructor(mode: Mode) {
    super(`the command will be rolled back, and run again after ${mode.enter}`);
    this.mode = mode;
  }
}
