import type { DatabaseSync, StatementSync } from "node:sqlite";
import { isRejection } from "../errors.ts";
import type { CommandGuard } from "./command-guard.ts";
import { asRejection, invalidParameters, notAllowed, rowidsExhausted } from "./rejections.ts";
import { IN_MEMORY, type Mode, Rerun, WITHOUT_FOREIGN_KEYS } from "./rerun.ts";
import { isDataStatement, type ParsedStatement } from "./sql-text.ts";
import type { SqlParams, SqlResult, SqlRow, SqlTransaction } from "./sql-types.ts";
import { bindingsOf, integerOf, rowOf } from "./sql-values.ts";
import type { StatementCache } from "./statement-cache.ts";

const WRITING_VERBS = new Set(["INSERT", "REPLACE", "UPDATE", "DELETE"]);
const ROWID_MAX = 2n ** 63n - 1n;
const SQLITE_FULL = 13;

export interface CommandConnection {
  readonly db: DatabaseSync;
  readonly guard: CommandGuard;
  readonly statements: StatementCache;
  /** A statement without effect. Running it reports the connection's counters. */
  readonly counters: StatementSync;
}

/** Runs the statements of one command, inside a transaction that the caller has begun. */
export class CommandTransaction implements SqlTransaction {
  mayHaveChangedSchema = false;
  /** An error that ends the command even if the application's code catches it. */
  failure: unknown;
  isFinished = false;
  readonly #connection: CommandConnection;
  readonly #modes: readonly Mode[];

  constructor(connection: CommandConnection, modes: readonly Mode[]) {
    this.#modes = modes;
    this.#connection = connection;
  }

  run(sql: string, params?: SqlParams): SqlResult {
    if (this.isFinished) throw new TypeError("the command has ended; use db only until apply returns");
    if (this.failure !== undefined) throw this.failure;
    const { db, statements } = this.#connection;
    try {
      const parsed = statements.parse(sql);
      if (parsed.length > 1 && params !== undefined && Object.keys(params ?? {}).length > 0) {
        throw invalidParameters("SQL with params must be a single statement; submit an array of statements instead");
      }
      let result!: SqlResult;
      for (const statement of parsed) result = this.#runStatement(statement, params);
      return result;
    } catch (cause) {
      if ((cause as { errcode?: number }).errcode === SQLITE_FULL) {
        this.failure = this.#modes.includes(IN_MEMORY) ? rowidsExhausted() : new Rerun(IN_MEMORY);
        throw this.failure;
      }
      const error = asRejection(cause);
      // After ON CONFLICT ROLLBACK, each further statement would be committed on its own.
      if (!isRejection(error) || !db.isTransaction) this.failure = error;
      throw error;
    }
  }

  query<Row = SqlRow>(sql: string, params?: SqlParams): Row[] {
    return this.run(sql, params).rows as Row[];
  }

  #runStatement(statement: ParsedStatement, params: unknown): SqlResult {
    const { guard, statements, counters } = this.#connection;
    if (!isDataStatement(statement)) {
      this.mayHaveChangedSchema = true;
      statements.clear();
    }
    const rows = guard.check(statement, !this.#modes.includes(WITHOUT_FOREIGN_KEYS), () =>
      statements.withPrepared(statement, (prepared) => prepared.all(...bindingsOf(statement, params))),
    );
    const { changes, lastInsertRowid } = counters.run();
    if (lastInsertRowid === ROWID_MAX) {
      this.failure = notAllowed(`the rowid ${ROWID_MAX} is not allowed: SQLite would choose later ones at random`);
      throw this.failure;
    }
    return {
      changes: WRITING_VERBS.has(statement.verb) ? Number(changes) : 0,
      lastInsertRowid: integerOf(lastInsertRowid),
      rows: rows.map(rowOf),
    };
  }
}
