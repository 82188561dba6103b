/** Describes the logical content of a database: its schema and its rows. */
import type { DatabaseSync } from "node:sqlite";
import { RESERVED_NAME } from "./bookkeeping.ts";
import { RowHasher } from "./row-hasher.ts";

/** Size of the rows that one record stands for. It takes about a millisecond, and the node pauses between records. */
const RECORD_BYTES = 32 * 1024;
/** Below SQLite's limit for the arguments of a function. */
const COLUMNS_PER_CALL = 100;
/** The tables in which a full-text index keeps its internal structure. */
const FULL_TEXT_INDEX = /_(data|idx|segments|segdir|stat|docsize)$/;

interface Table {
  readonly name: string;
  readonly type: string;
  /** 1 for WITHOUT ROWID. */
  readonly wr: number;
}

export function* digestRecords(db: DatabaseSync): Generator<unknown> {
  yield ["user_version", db.prepare("PRAGMA user_version").get()!.user_version];
  for (const { name, tbl_name, sql } of db.prepare("SELECT name, tbl_name, sql FROM sqlite_schema").all()) {
    if (!RESERVED_NAME.test(tbl_name as string)) yield ["schema", name, sql];
  }
  // Passing the values to a function takes half as long as returning them as rows.
  const hasher = new RowHasher();
  db.function("fills_record", { varargs: true, useBigIntArguments: true }, (...values) => {
    for (const value of values) hasher.add(value);
    return hasher.bytes >= RECORD_BYTES ? 1 : 0;
  });
  for (const table of db.prepare("PRAGMA main.table_list").all() as unknown as Table[]) {
    if (!hasContent(table)) continue;
    for (const _ of db.prepare(scanOf(db, table)).iterate()) yield ["rows", table.name, hasher.take()];
    yield ["rows", table.name, hasher.take()];
  }
}

/** The rows of a virtual table are in its shadow tables. */
function hasContent({ name, type }: Table): boolean {
  if (type === "shadow") return !FULL_TEXT_INDEX.test(name);
  return type === "table" && name !== "sqlite_schema" && !RESERVED_NAME.test(name);
}

/** Returns SQL that hashes the rows in the order of the table's key, and returns a row whenever a record is full. */
function scanOf(db: DatabaseSync, table: Table): string {
  const columns = columnsOf(db, table);
  const calls: string[] = [];
  while (columns.length > 0) calls.push(`fills_record(${columns.splice(0, COLUMNS_PER_CALL).join()})`);
  const key = db.prepare("SELECT name FROM pragma_index_list(?) WHERE origin = 'pk'").get(table.name);
  const order = table.wr === 1 ? `INDEXED BY ${quote(key!.name as string)}` : "NOT INDEXED";
  return `SELECT 1 FROM ${quote(table.name)} ${order} WHERE ${calls.join(" + ")}`;
}

/** Lists the columns that are not generated. The rowid counts too, because commands can see it. */
function columnsOf(db: DatabaseSync, { name, wr }: Table): string[] {
  const columns = db.prepare("SELECT name, hidden FROM pragma_table_xinfo(?)").all(name);
  const names = columns.map((column) => (column.name as string).toLowerCase());
  const rowid = wr === 1 ? [] : ["rowid", "_rowid_", "oid"].filter((alias) => !names.includes(alias)).slice(0, 1);
  return [...rowid, ...columns.filter(({ hidden }) => hidden === 0).map((column) => quote(column.name as string))];
}

function quote(name: string): string {
  return `"${name.replaceAll('"', '""')}"`;
}
