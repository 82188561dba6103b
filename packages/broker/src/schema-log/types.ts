/** The types of `BrokerNode.schemaLog`. */

/** A record of the `_schemas` topic. A null value is a tombstone. */
export interface SchemaRecord {
  readonly key: Uint8Array | null;
  readonly value: Uint8Array | null;
}

/** Consecutive committed records. Offsets may have gaps. */
export interface SchemaLogPage {
  /** Changes when the topic is recreated, is promoted or loses records. Empty while the topic does not exist. */
  readonly logId: string;
  readonly records: readonly (SchemaRecord & { readonly offset: number })[];
  /** The offset at which the next read continues. At most `endOffset`. */
  readonly nextOffset: number;
  /** The end of the committed records. It covers every append that was acknowledged before the read began. */
  readonly endOffset: number;
  /**
   * The highest id that was recorded for this log or an earlier one.
   */
  readonly highestId?: number;
  /** Present while the topic is a mirror, and rejects appends. */
  readonly isReadOnly?: true;
}

/** The end of the log, as a reader has seen it. */
export interface SchemaLogPosition {
  readonly logId: string;
  readonly offset: number;
}

/**
 * - `unavailable`: a later call may succeed. An append may or may not have been written.
 * - `invalidTopic`: the `_schemas` topic cannot be used until an operator does what the message says.
 * - `readOnly`: the topic is a mirror that has not been promoted.
 * - `tooLarge`: the records exceed the topic's `max.message.bytes`.
 */
export type SchemaLogErrorCode = "unavailable" | "invalidTopic" | "readOnly" | "tooLarge";

/** The failure of a read or an append. */
export class SchemaLogError extends Error {
  override readonly name = "SchemaLogError";
  readonly code: SchemaLogErrorCode;

  constructor(code: SchemaLogErrorCode, message: string) {
    super(message);
    this.code = code;
  }
}

/**
 * The `_schemas` topic as a log with linearizable reads and conditional appends, available on every node. Each method
 * retries through elections for up to 15 seconds, and calls `done` once, asynchronously. It throws a `TypeError` if an
 * argument is invalid.
 */
export interface SchemaLog {
  /** Reads a page of records from `offset` on. A missing topic reads as an empty log and is not created. */
  read(offset: number, done: (result: SchemaLogPage | SchemaLogError) => void): void;
  /**
   * Appends one or more records atomically if the log still ends at `expected`, and creates the topic if needed. The
   * result is true once they are committed at that position, and false if the log has changed and nothing was written.
   */
  append(
    records: readonly SchemaRecord[],
    expected: SchemaLogPosition,
    done: (result: boolean | SchemaLogError) => void,
  ): void;
  /**
   * Records an id that the log holds, so that it outlives the log. The result is false if the log has been replaced.
   * Call it only if the log's pages have a `highestId`.
   */
  recordHighestId(id: number, logId: string, done: (result: boolean | SchemaLogError) => void): void;
}
