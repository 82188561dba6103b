import { constants, type DatabaseSync } from "node:sqlite";
import { isRejection } from "../errors.ts";
import { SCHEMA_PRAGMA } from "./command-guard.ts";
import type { SqlParams, SqlRow } from "./sql-types.ts";
import { bindingsOf, rowOf } from "./sql-values.ts";
import { StatementCache } from "./statement-cache.ts";

const READING_VERBS = new Set(["SELECT", "VALUES", "EXPLAIN", "PRAGMA"]);
const CHECK_PRAGMA = /^(table_list|integrity_check|quick_check)$/i;

/** Runs queries on a read-only connection. It has SQLite's own functions, so a query may read the clock. */
export class QueryConnection {
  readonly #db: DatabaseSync;
  readonly #statements: StatementCache;

  constructor(db: DatabaseSync) {
    this.#db = db;
    this.#statements = new StatementCache(db);
    // A setting such as locking_mode would outlast the query, and could block the commands.
    db.setAuthorizer((action, name, value) => {
      const isSetting = action === constants.SQLITE_PRAGMA && value !== null;
      const isDenied = isSetting && !SCHEMA_PRAGMA.test(name!) && !CHECK_PRAGMA.test(name!);
      return isDenied ? constants.SQLITE_DENY : constants.SQLITE_OK;
    });
  }

  query(sql: string, params: SqlParams | undefined): SqlRow[] {
    try {
      const { 0: statement, length } = this.#statements.parse(sql);
      if (length > 1) throw new TypeError(`a query must be a single statement, but this one has ${length}`);
      if (!READING_VERBS.has(statement!.verb)) {
        throw new TypeError(`a query can only read, so it cannot be ${statement!.verb}; write with node.submit`);
      }
      return this.#statements.withPrepared(statement!, (prepared) =>
        prepared.all(...bindingsOf(statement!, params)).map(rowOf),
      );
    } catch (error) {
      // A query is no command, so its invalid arguments are ordinary errors.
      throw isRejection(error) ? new TypeError(error.message) : error;
    }
  }

  close(): void {
    this.#db.close();
  }
}
