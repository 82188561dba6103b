import type { DatabaseSync } from "node:sqlite";
import { CommandRejection } from "../errors.ts";
import { asRejection } from "./rejections.ts";

const KEYS = "sqlite_schema AS child, pragma_foreign_key_list(child.name) AS key WHERE child.type = 'table'";

/** Returns the names of the tables that a foreign key refers to, in lower case. */
export function parentTables(db: DatabaseSync): Set<string> {
  const rows = db.prepare(`SELECT key."table" AS name FROM ${KEYS}`).all();
  return new Set(rows.map(({ name }) => (name as string).toLowerCase()));
}

/** Rejects the command if a row violates a foreign key. The tables are sorted, so that all nodes name the same one. */
export function checkForeignKeys(db: DatabaseSync): void {
  try {
    for (const { name } of db.prepare(`SELECT DISTINCT child.name FROM ${KEYS} ORDER BY 1`).all()) {
      const violation = db.prepare("SELECT parent FROM pragma_foreign_key_check(?)").get(name!);
      if (violation === undefined) continue;
      throw new CommandRejection(
        `FOREIGN KEY constraint failed: a row of ${name} has no parent in ${violation.parent}. Foreign key actions ` +
          "do not run in a command that drops a parent table or sets foreign_keys = OFF. Update or delete such rows " +
          "yourself, or rebuild the table in one command: create the new table, copy, drop the old one, and rename",
        { code: "SQLITE_CONSTRAINT_FOREIGNKEY" },
      );
    }
  } catch (error) {
    throw asRejection(error);
  }
}
