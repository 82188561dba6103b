import { createReadStream, existsSync, mkdirSync, realpathSync } from "node:fs";
import { rm } from "node:fs/promises";
import { dirname, resolve } from "node:path";
import { checkKeys, show } from "../checks.ts";
import { messageOf } from "../errors.ts";
import type { ApplyContext, RestoreContext, SnapshotContext, StateMachine } from "../machine.ts";
import { DatabaseFile } from "./database-file.ts";
import { applySql } from "./default-commands.ts";
import { digestRecords } from "./digest.ts";
import { lockDatabase } from "./file-lock.ts";
import {
  hashOf,
  installReplacement,
  removeReplacements,
  replacementPath,
  stampReplacement,
  writeReplacement,
} from "./replacement.ts";
import type { SqlCommand, SqlParams, SqlResult, SqlRow, SqlTransaction } from "./sql-types.ts";

/** The options of {@link SqliteMachine}. */
export interface SqliteMachineOptions<Command = SqlCommand, Result = SqlResult | SqlResult[]> {
  /** The version of your commands. Raise it whenever `apply` changes. Default 1. */
  readonly version?: number | undefined;
  /**
   * Applies your own commands instead of SQL ones, each in a transaction. It must be synchronous and deterministic, and
   * keep all state in the database. A `CommandRejection` rolls the transaction back. Any other error stops the node.
   * The machine may roll a call back and repeat it, so it must not modify `command`.
   */
  readonly apply?: ((db: SqlTransaction, command: Command, context: ApplyContext) => Result) | undefined;
}

/**
 * A state machine that keeps its state in an SQLite database. Write with `node.submit`, and read with
 * {@link SqliteMachine.query} inside `node.read`. The methods of `StateMachine` are for the node to call.
 *
 * @example
 * ```js
 * const machine = new SqliteMachine("data/app.db");
 * const node = await openRaftNode({ id, directory: "data/raft", bootstrap, machine });
 * await node.submit({ sql: "INSERT INTO users (name) VALUES (?)", params: ["Ada"] });
 * const users = await node.read(() => machine.query("SELECT * FROM users"));
 * ```
 */
export class SqliteMachine<Command = SqlCommand, Result = SqlResult | SqlResult[]>
  implements StateMachine<Command, Result>, Disposable
{
  /** The `version` option. */
  readonly version: number;
  readonly #path: string;
  readonly #apply: NonNullable<SqliteMachineOptions<Command, Result>["apply"]>;
  readonly #lock: Disposable;
  #file: DatabaseFile | undefined;

  /**
   * Opens and locks the database, and creates it and its directory if necessary.
   *
   * @throws Error if another machine has the file open, or if it is not a database.
   */
  constructor(path: string, options: SqliteMachineOptions<Command, Result> = {}) {
    if (typeof path !== "string" || path === "" || path === ":memory:") {
      throw new TypeError(`path must be the path of a file, not ${show(path)}`);
    }
    checkKeys(options, "the options of SqliteMachine", ["version", "apply"]);
    const { version = 1, apply = applySql as (db: SqlTransaction, command: Command) => Result } = options;
    if (typeof apply !== "function") throw new TypeError(`apply must be a function, not ${show(apply)}`);
    this.version = version;
    this.#apply = apply;
    // A restore replaces the file, and must not replace a symbolic link to it.
    this.#path = existsSync(path) ? realpathSync(path) : resolve(path);
    let lock: Disposable | undefined;
    try {
      mkdirSync(dirname(this.#path), { recursive: true, mode: 0o700 });
      lock = lockDatabase(this.#path);
      removeReplacements(this.#path);
      this.#file = new DatabaseFile(this.#path);
    } catch (cause) {
      lock?.[Symbol.dispose]();
      throw new Error(`cannot open ${this.#path}: ${messageOf(cause)}`, { cause });
    }
    this.#lock = lock;
  }

  /**
   * Runs one statement that only reads, and returns its rows. Call it inside `node.read`, or the rows may be stale.
   *
   * @throws TypeError if the statement could write, or if the parameters do not fit it.
   */
  query<Row = SqlRow>(sql: string, params?: SqlParams): Row[] {
    return this.#open().queries().query(sql, params) as Row[];
  }

  /**
   * Closes the database. Call it after `await node.close()`.
   *
   * @throws Error after closing, if another connection has written to the database.
   */
  close(): void {
    const file = this.#file;
    this.#file = undefined;
    using _ = this.#lock;
    try {
      file?.requireNoOutsideWrite();
    } finally {
      file?.close();
    }
  }

  /** Calls {@link SqliteMachine.close}. */
  [Symbol.dispose](): void {
    this.close();
  }

  /** Applies a command in one transaction. */
  apply(command: Command, context: ApplyContext): Result {
    const apply = this.#apply;
    return this.#open()
      .writer()
      .apply(context, (db) => apply(db, command, context));
  }

  /** Returns the position of the last stored command. */
  storedPosition(): string | null {
    return this.#open().bookkeeping?.position() ?? null;
  }

  /** Returns the result of a stored command that had a request id, or throws its rejection. */
  storedResult(index: number): Result | undefined {
    return this.#open().bookkeeping?.result(index) as Result | undefined;
  }

  /** Captures the state. The records are the bytes of its database file. */
  snapshot(context: SnapshotContext): () => AsyncIterable<Uint8Array> {
    // The file holds what the commands of the version in effect have written, so a node of that version can restore it.
    void context.version;
    const pages = this.#open().capturePages();
    return () => pages;
  }

  /** Captures the state. The records describe its schema and rows. */
  digest(context: SnapshotContext): () => AsyncIterable<unknown> {
    void context.version;
    const records = this.#open().capture(digestRecords);
    return () => records;
  }

  /** Replaces the database with that of a snapshot. If it fails, the database is unchanged. */
  async restore(records: AsyncIterable<unknown>, { position }: RestoreContext): Promise<void> {
    const replacement = replacementPath(this.#path);
    try {
      await writeReplacement(replacement, records);
      await this.#requireNoLoss(replacement);
      const file = this.#open();
      stampReplacement(replacement, position);
      this.#file = undefined;
      file.close();
      let freed: Promise<void>;
      try {
        freed = installReplacement(replacement, this.#path);
      } finally {
        this.#file = new DatabaseFile(this.#path);
      }
      await freed;
    } finally {
      await rm(replacement, { force: true });
    }
  }

  /** A database that no node has managed may be the only copy of its data, unless the group was created from it. */
  async #requireNoLoss(replacement: string): Promise<void> {
    const file = this.#open();
    if (!file.hasUnmanagedData) return;
    if ((await hashOf(file.capturePages())) === (await hashOf(createReadStream(replacement)))) return;
    throw new Error(
      `${this.#path} has data that is not from this group, and was not replaced. To join the group, move that file ` +
        "away. To create a group from it, start this node with an empty directory and only itself in bootstrap",
    );
  }

  #open(): DatabaseFile {
    if (this.#file === undefined) throw new Error(`the SqliteMachine of ${this.#path} is closed`);
    return this.#file;
  }
}
