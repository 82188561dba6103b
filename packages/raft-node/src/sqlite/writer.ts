import type { DatabaseSync, StatementSync } from "node:sqlite";
import { isRejection } from "../errors.ts";
import { type ApplyContext, isThenable } from "../machine.ts";
import { Bookkeeping } from "./bookkeeping.ts";
import { CommandGuard } from "./command-guard.ts";
import { type CommandConnection, CommandTransaction } from "./command-transaction.ts";
import { checkForeignKeys } from "./foreign-keys.ts";
import { asRejection } from "./rejections.ts";
import { type Mode, Rerun, WITHOUT_FOREIGN_KEYS } from "./rerun.ts";
import type { SqlTransaction } from "./sql-types.ts";
import { StatementCache } from "./statement-cache.ts";

/** Without this, `run` throws after the insert of a rowid above 2^53, whichever statement it runs. */
const ANY_ROWID = { readBigInts: true };

/** Applies each command in a transaction that also stores its position and its outcome. */
export class Writer {
  readonly bookkeeping: Bookkeeping;
  readonly #connection: CommandConnection;
  readonly #onSchemaChange: () => void;
  readonly #begin: StatementSync;
  readonly #commit: StatementSync;
  /** Returns a number that changes when another connection commits. */
  readonly #dataVersion: StatementSync;
  readonly #firstDataVersion: unknown;

  constructor(db: DatabaseSync, onSchemaChange: () => void) {
    const guard = new CommandGuard(db);
    const counters = db.prepare("SELECT 0", ANY_ROWID);
    this.#connection = { db, guard, counters, statements: new StatementCache(db) };
    this.#onSchemaChange = onSchemaChange;
    this.bookkeeping = new Bookkeeping(db);
    this.#begin = db.prepare("BEGIN IMMEDIATE", ANY_ROWID);
    this.#commit = db.prepare("COMMIT", ANY_ROWID);
    this.#dataVersion = db.prepare("PRAGMA data_version");
    this.#firstDataVersion = this.#dataVersion.get()!.data_version;
  }

  apply<Result>(context: ApplyContext, run: (db: SqlTransaction) => Result, modes: readonly Mode[] = []): Result {
    const { index, position, requestId } = context;
    const transaction = new CommandTransaction(this.#connection, modes);
    try {
      return this.#transact(position, () => {
        const result = runToEnd(transaction, run);
        if (modes.includes(WITHOUT_FOREIGN_KEYS)) checkForeignKeys(this.#connection.db);
        if (requestId !== undefined) this.bookkeeping.keepResult(index, result);
        return result;
      });
    } catch (error) {
      if (error instanceof Rerun)
        return this.#inMode(error.mode, () => this.apply(context, run, [...modes, error.mode]));
      if (!isRejection(error)) throw error;
      this.#transact(position, () => requestId === undefined || this.bookkeeping.keepRejection(index, error));
      throw error;
    } finally {
      if (transaction.mayHaveChangedSchema) {
        this.#connection.statements.clear();
        this.#onSchemaChange();
      }
    }
  }

  /** Throws if another connection has written. It then clears the position, so that the next start restores. */
  requireNoOutsideWrite(): void {
    if (this.#dataVersion.get()!.data_version === this.#firstDataVersion) return;
    const { db } = this.#connection;
    if (db.isTransaction) db.exec("ROLLBACK");
    this.bookkeeping.setPosition(null);
    throw new Error(
      `another connection has written to ${db.location()}, which only commands may change. Restart the node: it ` +
        "will discard that write, and rebuild the database from its snapshot and log",
    );
  }

  #inMode<Result>({ enter, leave }: Mode, work: () => Result): Result {
    const { db, statements } = this.#connection;
    // They may have been prepared for a schema that was rolled back.
    statements.clear();
    db.exec(enter);
    try {
      return work();
    } finally {
      db.exec(leave);
    }
  }

  #transact<Result>(position: string, work: () => Result): Result {
    const { db } = this.#connection;
    this.#begin.run();
    try {
      this.requireNoOutsideWrite();
      this.bookkeeping.setPosition(position);
      const result = work();
      this.#commitOrReject();
      return result;
    } finally {
      if (db.isTransaction) db.exec("ROLLBACK");
    }
  }

  /** SQLite checks deferred foreign keys at the commit. */
  #commitOrReject(): void {
    try {
      this.#commit.run();
    } catch (error) {
      throw asRejection(error);
    }
  }
}

function runToEnd<Result>(transaction: CommandTransaction, run: (db: SqlTransaction) => Result): Result {
  let result: Result;
  try {
    result = run(transaction);
  } catch (error) {
    // A local failure must not become a rejection because the application's code has wrapped it in one.
    throw transaction.failure === undefined || isRejection(transaction.failure) ? error : transaction.failure;
  } finally {
    transaction.isFinished = true;
  }
  if (transaction.failure !== undefined) throw transaction.failure;
  if (isThenable(result)) throw new TypeError("the apply option of SqliteMachine must not return a promise");
  return result;
}
