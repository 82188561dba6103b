/** Settings that some commands need, and that SQLite cannot change inside a transaction. */
export interface Mode {
  readonly enter: string;
  readonly leave: string;
}

/** With foreign keys on, DROP TABLE first deletes the rows of the table, and cascades to those of its children. */
export const WITHOUT_FOREIGN_KEYS: Mode = { enter: "PRAGMA foreign_keys = OFF", leave: "PRAGMA foreign_keys = ON" };

/** Ends an attempt to apply a command. The writer rolls it back, and runs the command again in the given mode. */
export class Rerun extends Error {
  readonly mode: Mode;

  constructor(mode: Mode) {
    super(`the command will be rolled back, and run again after ${mode.enter}`);
    this.mode = mode;
  }
}
