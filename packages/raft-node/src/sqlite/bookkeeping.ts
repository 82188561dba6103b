import type { DatabaseSync, StatementSync } from "node:sqlite";
import { CommandRejection, rejectionCodeOf } from "../errors.ts";
import { decodeValue, type Encoded, encodeSmallValue, framedBytes } from "../values.ts";

/** Matches the names of the machine's own tables. */
export const RESERVED_NAME = /\b_raft_(position|results)\b/i;

// The node keeps no more results than this either.
const RESULT_BYTES_MAX = 64 * 1024;
const RESULTS_BYTES_MAX = 32 * 1024 * 1024;
const RESULTS_MAX = 100_000;
/** Each result counts as at least this size, so that one limit bounds both their size and their number. */
const RESULT_BYTES_MIN = Math.floor(RESULTS_BYTES_MAX / RESULTS_MAX);

/** The tables in which the machine records its position in the log, and the outcomes of commands with a request id. */
export class Bookkeeping {
  readonly #db: DatabaseSync;
  readonly #setPosition: StatementSync;
  readonly #resetChanges: StatementSync;
  readonly #addResult: StatementSync;
  readonly #trimResults: StatementSync;

  /** Whether a node has ever managed the database. */
  static existsIn(db: DatabaseSync): boolean {
    return db.prepare("SELECT 1 FROM sqlite_schema WHERE name = '_raft_position'").get() !== undefined;
  }

  /** Creates the tables if necessary. */
  constructor(db: DatabaseSync) {
    this.#db = db;
    // `total` is the size of this result and all earlier ones, including those that were deleted.
    db.exec(`
      CREATE TABLE IF NOT EXISTS _raft_results (command INTEGER PRIMARY KEY, total INTEGER, rejected INTEGER, value);
      CREATE TABLE IF NOT EXISTS _raft_position (id INTEGER PRIMARY KEY, position TEXT)`);
    const total = "coalesce((SELECT total FROM _raft_results ORDER BY command DESC LIMIT 1), 0)";
    this.#setPosition = db.prepare("REPLACE INTO _raft_position VALUES (0, ?)");
    this.#resetChanges = db.prepare("DELETE FROM _raft_position WHERE id = 1");
    this.#addResult = db.prepare(`REPLACE INTO _raft_results VALUES (?, ${total} + ?, ?, ?)`);
    this.#trimResults = db.prepare(`
      DELETE FROM _raft_results WHERE command <
        (SELECT command FROM _raft_results WHERE total > ${total} - ${RESULTS_BYTES_MAX} ORDER BY command LIMIT 1)`);
  }

  position(): string | null {
    return (this.#db.prepare("SELECT position FROM _raft_position").get()?.position as string | undefined) ?? null;
  }

  /**
   * Stores the position. It also sets `last_insert_rowid()` and `changes()` to 0. A command would otherwise see the
   * values of the previous one on most nodes, and 0 on a node that has just restarted.
   */
  setPosition(position: string | null): void {
    this.#setPosition.run(position);
    this.#resetChanges.run();
  }

  /** Starts over at the position of a snapshot. The node's own records in it have the results up to there. */
  reset(position: string): void {
    this.#db.exec("DELETE FROM _raft_results");
    this.setPosition(position);
  }

  keepResult(index: number, result: unknown): void {
    this.#keep(index, false, result);
  }

  keepRejection(index: number, { message, code }: CommandRejection): void {
    this.#keep(index, true, { message: String(message), code: rejectionCodeOf(code) });
  }

  /** Returns the result of a command or throws its rejection. Returns undefined if neither was kept. */
  result(index: number): unknown {
    const row = this.#db.prepare("SELECT rejected, value FROM _raft_results WHERE command = ?").get(index);
    if (row === undefined) return undefined;
    const value = decodeValue(row.value as Encoded);
    if (row.rejected === 0) return value;
    const { message, code } = value as CommandRejection;
    throw new CommandRejection(message, { code });
  }

  #keep(index: number, isRejected: boolean, value: unknown): void {
    const encoded = encodeSmallValue(value, RESULT_BYTES_MAX);
    if (encoded === null) return;
    this.#addResult.run(index, Math.max(framedBytes(encoded), RESULT_BYTES_MIN), Number(isRejected), encoded);
    this.#trimResults.run();
  }
}
