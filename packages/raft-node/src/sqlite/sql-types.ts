/** A value in a row. An integer is a `bigint` only if a number cannot hold it exactly. */
export type SqlValue = null | number | bigint | string | Buffer;

/** A row, by column name. */
export type SqlRow = Record<string, SqlValue>;

/**
 * The parameters of a statement: an array for `?`, or an object for `:name`. A whole number is bound as an integer, and
 * a boolean as 1 or 0.
 */
export type SqlParams =
  readonly (SqlValue | Uint8Array | boolean)[] | Readonly<Record<string, SqlValue | Uint8Array | boolean>>;

/** SQL with its parameters. Without parameters, it may have several statements, and the last one gives the result. */
export type SqlStatement = string | { readonly sql: string; readonly params?: SqlParams | undefined };

/** A default command of `SqliteMachine`. An array is one transaction, and resolves to an array of results. */
export type SqlCommand = SqlStatement | readonly SqlStatement[];

/** The result of a statement. */
export interface SqlResult {
  /** Number of rows that the statement inserted, updated or deleted, without those of triggers. */
  readonly changes: number;
  /** The rowid of the command's latest insert so far, or 0. */
  readonly lastInsertRowid: number | bigint;
  /** The rows of a `SELECT` or of a `RETURNING` clause. */
  readonly rows: SqlRow[];
}

/** The transaction of one command. An SQL error is thrown as a `CommandRejection`. */
export interface SqlTransaction {
  /** Runs SQL, and returns its result. */
  run(sql: string, params?: SqlParams): SqlResult;
  /** Runs SQL, and returns its rows. */
  query<Row = SqlRow>(sql: string, params?: SqlParams): Row[];
}
