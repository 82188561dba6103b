/**
 * Describes the logical content of a database: its schema and its rows. Values are encoded here and not by SQL, because
 * SQLite's text for a floating-point number depends on its version.
 */
import { createHash, type Hash } from "node:crypto";
import type { DatabaseSync, SQLOutputValue } from "node:sqlite";
import { setImmediate } from "node:timers/promises";
import { RESERVED_NAME } from "./bookkeeping.ts";

/** After this much time, the event loop gets a turn. */
const TURN_MS = 3;
/** Approximate size of the rows that one record stands for. */
const RECORD_BYTES = 64 * 1024;
/** The tables in which a full-text index keeps its internal structure. */
const FULL_TEXT_INDEX = /_(data|idx|segments|segdir|stat|docsize)$/;

interface Table {
  readonly name: string;
  readonly type: string;
  /** 1 for WITHOUT ROWID. */
  readonly wr: number;
}

/** Returns the records of a captured state, and closes its connection. */
export async function* digestRecords(db: DatabaseSync): AsyncGenerator<unknown> {
  using _ = db;
  yield ["user_version", db.prepare("PRAGMA user_version").get()!.user_version];
  for (const { name, tbl_name, sql } of db.prepare("SELECT name, tbl_name, sql FROM sqlite_schema").all()) {
    if (!RESERVED_NAME.test(tbl_name as string)) yield ["schema", name, sql];
  }
  let turnEndMs = performance.now() + TURN_MS;
  for (const table of db.prepare("PRAGMA main.table_list").all() as unknown as Table[]) {
    if (!hasContent(table)) continue;
    const rows = db.prepare(selectAll(db, table), { readBigInts: true, returnArrays: true }).iterate();
    for (let isDone = false; !isDone;) {
      const hash = createHash("sha256");
      isDone = hashRows(rows as unknown as Iterator<SQLOutputValue[]>, hash);
      yield ["rows", table.name, hash.digest("base64")];
      if (performance.now() < turnEndMs) continue;
      await setImmediate();
      turnEndMs = performance.now() + TURN_MS;
    }
  }
}

/** The rows of a virtual table are in its shadow tables. */
function hasContent({ name, type }: Table): boolean {
  if (type === "shadow") return !FULL_TEXT_INDEX.test(name);
  return type === "table" && name !== "sqlite_schema" && !RESERVED_NAME.test(name);
}

/** Selects the stored columns in the order of the table's key. The rowid counts too, because commands can see it. */
function selectAll(db: DatabaseSync, { name, wr }: Table): string {
  const columns = db.prepare("SELECT name, hidden FROM pragma_table_xinfo(?)").all(name);
  const names = columns.map((column) => (column.name as string).toLowerCase());
  const rowid = wr === 1 ? undefined : ["rowid", "_rowid_", "oid"].find((alias) => !names.includes(alias));
  const stored = columns.filter(({ hidden }) => hidden === 0).map((column) => quote(column.name as string));
  // With as many columns as SQLite allows, there is no room for the rowid.
  if (rowid !== undefined && stored.length < db.limits.column) stored.push(rowid);
  if (wr === 0) return `SELECT ${stored.join()} FROM ${quote(name)} NOT INDEXED`;
  const key = db.prepare("SELECT name FROM pragma_index_list(?) WHERE origin = 'pk'").get(name)!.name as string;
  return `SELECT ${stored.join()} FROM ${quote(name)} INDEXED BY ${quote(key)}`;
}

/** Adds the rows of one record to the hash. Returns true at the end of the table. */
function hashRows(rows: Iterator<SQLOutputValue[]>, hash: Hash): boolean {
  let text = "";
  let isDone = false;
  for (let blobBytes = 0; !isDone && text.length + blobBytes < RECORD_BYTES;) {
    const row = rows.next();
    isDone = row.done === true;
    for (const value of isDone ? [] : (row.value as SQLOutputValue[])) {
      if (typeof value === "string") text += `text ${value.length} ${value}`;
      else if (typeof value !== "object" || value === null) text += `${typeof value} ${value} `;
      else {
        text += `blob ${value.length} `;
        blobBytes += value.length;
        hash.update(value);
      }
    }
  }
  hash.update(text);
  return isDone;
}

function quote(name: string): string {
  return `"${name.replaceAll('"', '""')}"`;
}
