import { CommandRejection, messageOf } from "../errors.ts";

/**
 * SQLite's result codes that depend only on the command and the data, so that every node gets them. Any other code,
 * such as that of a full disk, may have occurred on this node only.
 */
const CODES: Readonly<Record<number, string>> = {
  1: "SQLITE_ERROR",
  18: "SQLITE_TOOBIG",
  19: "SQLITE_CONSTRAINT",
  20: "SQLITE_MISMATCH",
  23: "SQLITE_AUTH",
  25: "SQLITE_RANGE",
  // Deleting a row that a full-text index does not contain reports this. As a failure, it would stop every node.
  267: "SQLITE_CORRUPT_VTAB",
  275: "SQLITE_CONSTRAINT_CHECK",
  787: "SQLITE_CONSTRAINT_FOREIGNKEY",
  1299: "SQLITE_CONSTRAINT_NOTNULL",
  1555: "SQLITE_CONSTRAINT_PRIMARYKEY",
  1811: "SQLITE_CONSTRAINT_TRIGGER",
  2067: "SQLITE_CONSTRAINT_UNIQUE",
};

/** Returns a `CommandRejection` for an SQLite error that every node gets, and otherwise the error itself. */
export function asRejection(error: unknown): unknown {
  const { errcode, message } = (error ?? {}) as { errcode?: unknown; message?: unknown };
  // node:sqlite's own errors, for SQL that SQLite splits into other tokens than `parseSql` does.
  if (
    /^(Unknown named parameter|The SQL query contains no statements)/.test(String(message)) &&
    errcode === undefined
  ) {
    return invalidCommand(String(message));
  }
  // The low byte of an extended code is its primary code.
  const code = typeof errcode === "number" ? (CODES[errcode] ?? CODES[errcode & 0xff]) : undefined;
  return code === undefined ? error : new CommandRejection(messageOf(error), { code });
}

export function notAllowed(message: string): CommandRejection {
  return new CommandRejection(message, { code: "SQLITE_AUTH" });
}

export function notDeterministic(what: string): CommandRejection {
  return notAllowed(`${what} would differ between the nodes; compute the value first, and pass it as a parameter`);
}

export function invalidCommand(message: string): CommandRejection {
  return new CommandRejection(message, { code: "SQLITE_MISUSE" });
}

export function invalidParameters(message: string): CommandRejection {
  return new CommandRejection(message, { code: "SQLITE_RANGE" });
}

export function rowidsExhausted(): CommandRejection {
  return new CommandRejection(
    "an AUTOINCREMENT table has reached the largest rowid, 2^63 - 1; lower its rowids and its value in sqlite_sequence",
    { code: "SQLITE_FULL" },
  );
}
