/** Replaces the SQL functions whose results could differ between nodes, wherever SQLite calls them. */
import { DatabaseSync, type SQLOutputValue, type StatementSync } from "node:sqlite";
import { notDeterministic } from "./rejections.ts";

export const FORBIDDEN_FUNCTIONS: ReadonlySet<string> = new Set([
  ...["random", "randomblob", "current_date", "current_time", "current_timestamp", "total_changes"],
  ...["sqlite_version", "sqlite_source_id", "sqlite_compileoption_get", "sqlite_compileoption_used", "sqlite_offset"],
  ...["fts5_source_id", "fts3_tokenizer", "load_extension"],
]);

const DATE_FUNCTIONS = ["date", "time", "datetime", "julianday", "unixepoch", "strftime", "timediff"];
const CURRENT_TIME = /^(now|subsec|subsecond)(\0|$)/i;
const TIME_ZONE = /^(localtime|utc)(\0|$)/i;

/** Has the built-in date functions, which a connection cannot call once it has replaced them. */
let calendar: DatabaseSync | undefined;
const calls = new Map<string, StatementSync>();

export function replaceFunctions(db: DatabaseSync): void {
  for (const name of FORBIDDEN_FUNCTIONS) {
    db.function(name, { varargs: true }, () => {
      throw notDeterministic(`${name}()`);
    });
  }
  // Only the arguments show whether a call reads the clock, and they may come from a column or a parameter.
  for (const name of DATE_FUNCTIONS) {
    const options = { varargs: true, deterministic: true, useBigIntArguments: true };
    db.function(name, options, (...values) => callDateFunction(name, values));
  }
}

function callDateFunction(name: string, values: SQLOutputValue[]): SQLOutputValue {
  const texts = values.slice(name === "strftime" ? 1 : 0).map(textOf);
  const times = texts.splice(0, name === "timediff" ? 2 : 1);
  if (times.length === 0 || times.some((time) => CURRENT_TIME.test(time))) {
    throw notDeterministic(`the current time in ${name}()`);
  }
  if (texts.some((modifier) => TIME_ZONE.test(modifier))) throw notDeterministic(`the time zone in ${name}()`);
  const sql = `SELECT ${name}(${values.map(() => "?").join()}) AS value`;
  const call = calls.getOrInsertComputed(sql, () => {
    calendar ??= new DatabaseSync(":memory:", { readBigInts: true });
    return calendar.prepare(sql);
  });
  return call.get(...values)!.value!;
}

/** SQLite reads a blob as text here, in the encoding of `calendar`. */
function textOf(value: SQLOutputValue): string {
  return typeof value === "object" && value !== null ? Buffer.from(value).toString() : String(value);
}
