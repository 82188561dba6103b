/** What the registry needs from its environment. */

/** A record of the `_schemas` topic. A null value is a tombstone. */
export interface LogRecord {
  readonly key: Uint8Array | null;
  readonly value: Uint8Array | null;
}

/** A record that was read from the log, with its offset. */
export interface StoredRecord extends LogRecord {
  readonly offset: number;
}

/** Consecutive committed records. Offsets may have gaps, because the log is compacted. */
export interface LogPage {
  /** Identifies the log. It changes if the log is deleted and created again, after which it must be read from 0. */
  readonly logId: string;
  readonly records: readonly StoredRecord[];
  /** The offset at which the next read continues. */
  readonly nextOffset: number;
  /** The end of the committed records. It covers every append that was acknowledged before the read began. */
  readonly endOffset: number;
  /** The highest id that {@link SchemaLog.recordHighestId} has recorded, or 0. Absent if the log cannot record it. */
  readonly highestId?: number;
  /** Whether the log rejects appends, because it follows that of another registry. */
  readonly isReadOnly?: boolean;
}

/** The end of a log, as a reader has seen it. */
export interface LogPosition {
  readonly logId: string;
  readonly offset: number;
}

/**
 * The ordered, durable log that holds the registry's state. Any number of registries may share it: because an append is
 * conditional, a registry can only write a decision that it made with knowledge of all earlier ones.
 *
 * A method rejects if the log is unavailable. A rejected append may or may not have been written. An error with the
 * `code` `invalidTopic`, `readOnly` or `tooLarge` means that the log does not accept the append, which is then not
 * retried.
 */
export interface SchemaLog {
  /** Returns records from `offset` on, up to a size that the log chooses. Does not wait for new records. */
  read(offset: number): Promise<LogPage>;
  /**
   * Appends the records atomically if the log still ends at `expected`, and resolves to true once they are committed.
   * Resolves to false without writing if the log has changed.
   */
  append(records: readonly LogRecord[], expected: LogPosition): Promise<boolean>;
  /**
   * Stores an id where it survives the loss of the log's records, so that it is not issued again. Resolves to false
   * without storing it if `logId` is outdated. Required if pages have a `highestId`.
   */
  recordHighestId?(id: number, logId: string): Promise<boolean>;
}

/** What a request does: read schemas, register them, delete them, or read or change compatibility and mode. */
export type Operation = "read" | "write" | "delete" | "describeConfigs" | "alterConfigs";

/** The permissions of an authenticated client. */
export interface Permissions {
  /**
   * Returns the subjects on which the operation is allowed, in the given order.
   *
   * @param subjects Null stands for the registry's global configuration.
   */
  filter(operation: Operation, subjects: readonly (string | null)[]): Promise<readonly (string | null)[]>;
}

/** Authenticates the client of each request, and provides its permissions. */
export interface Authorizer {
  /** The value of the `WWW-Authenticate` header of a 401 response. */
  readonly challenge: string;
  /**
   * Resolves to the permissions of the client, or to null if the credentials are missing or wrong. If it rejects with
   * an error whose `code` is `"overloaded"`, the response has status 429.
   */
  authenticate(request: {
    /** The `Authorization` header. */
    readonly authorization: string | undefined;
    readonly remoteAddress: string;
  }): Promise<Permissions | null>;
}

/** The result of an attempt to write. With `unknown`, the log failed, and the records may be stored nevertheless. */
export type WriteOutcome = "stored" | "notStored" | "unknown";

/** Receives what one request does, whether or not its client waits for the response. */
export interface Auditor {
  /**
   * Called before each attempt to write to the log, so that a record of the attempt can outlast the registry. Returns
   * the function that receives the outcome. A request that changes nothing makes no attempt.
   *
   * @param request The method and the normalized path, without the query.
   * @param changes Phrases such as `subject orders-value: registered version 2 with id 7`.
   */
  onWrite(request: string, changes: readonly string[]): (outcome: WriteOutcome) => void;
  /** Called when the request is rejected with status 403. */
  onDenied(request: string, reason: string): void;
}
