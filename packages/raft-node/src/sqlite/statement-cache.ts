import type { DatabaseSync, StatementSync } from "node:sqlite";
import { show } from "../checks.ts";
import { invalidCommand } from "./rejections.ts";
import { isDataStatement, type ParsedStatement, parseSql } from "./sql-text.ts";

const ENTRIES_MAX = 256;
const CACHED_LENGTH_MAX = 10_000;

/** Parses and prepares the application's SQL, and keeps the statements that are likely to be used again. */
export class StatementCache {
  readonly #db: DatabaseSync;
  readonly #parsed = new Map<string, ParsedStatement[]>();
  readonly #prepared = new Map<string, StatementSync>();

  constructor(db: DatabaseSync) {
    this.#db = db;
  }

  /** Returns at least one statement. */
  parse(sql: string): readonly ParsedStatement[] {
    const known = this.#parsed.get(sql);
    if (known !== undefined) return known;
    if (typeof sql !== "string") throw invalidCommand(`sql must be a string, not ${show(sql)}`);
    if (sql.includes("\0")) throw invalidCommand("the SQL contains a NUL character; pass such text as a parameter");
    const statements = parseSql(sql);
    if (statements.length === 0) throw invalidCommand("the SQL contains no statement");
    if (this.#parsed.size >= ENTRIES_MAX) this.#parsed.clear();
    if (sql.length <= CACHED_LENGTH_MAX) this.#parsed.set(sql, statements);
    return statements;
  }

  /** Calls `use` with the prepared statement. */
  withPrepared<Result>(statement: ParsedStatement, use: (prepared: StatementSync) => Result): Result {
    const { text } = statement;
    const known = this.#prepared.get(text);
    if (known !== undefined) return use(known);
    const prepared = this.#db.prepare(text, { readBigInts: true, allowBareNamedParameters: false });
    try {
      if (prepared.sourceSQL.length < text.length) throw invalidCommand(`cannot find the end of ${show(text)}`);
      // A PRAGMA may take effect when it is prepared, and not when it runs.
      if (isDataStatement(statement) && text.length <= CACHED_LENGTH_MAX) {
        if (this.#prepared.size >= ENTRIES_MAX) this.clear();
        this.#prepared.set(text, prepared);
      }
      return use(prepared);
    } finally {
      if (!this.#prepared.has(text)) finalize(prepared);
    }
  }

  /** Forgets the prepared statements. Their columns may be out of date once the schema has changed. */
  clear(): void {
    for (const prepared of this.#prepared.values()) finalize(prepared);
    this.#prepared.clear();
  }
}

/** Frees the native memory at once if this version of Node.js can, because the garbage collector does not count it. */
function finalize(prepared: StatementSync): void {
  (prepared as Partial<Disposable>)[Symbol.dispose]?.();
}
