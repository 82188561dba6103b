/** Error codes. Codes may be added, but their meaning never changes. */
export type WalErrorCode =
  /** A journal write or sync failed. Fatal: no further append will be acknowledged, and the node must stop. */
  | "journalFailed"
  /** The journal is corrupt before synced records. Nothing was truncated. */
  | "journalDamaged"
  /** The checkpoint file is corrupt. Nothing was changed. */
  | "checkpointDamaged"
  /** Out of disk space or file descriptors. The operation had no effect and may be retried. */
  | "diskFull"
  /** The limit on pending bytes was exceeded. The operation had no effect. */
  | "overloaded"
  /** The append does not fit in one journal file. */
  | "appendTooLarge"
  /** The journal, the log or the whole WAL has been closed, or the partition deleted. */
  | "closed"
  /** A file of one partition could not be read, written or synced. */
  | "partitionOffline"
  /** A partition's checkpointed data is corrupt. Nothing was truncated. */
  | "partitionQuarantined"
  /** A read has met a corrupt batch. The log stays in service, and the read succeeds once the batch is repaired. */
  | "corruptBatch"
  /** The offset is outside the log. */
  | "offsetOutOfRange"
  /** The log was truncated before a reader's position, so entries that the reader has passed are gone. */
  | "logTruncated"
  /** The batches are malformed, not contiguous with the log, or from an older leader epoch. Nothing was appended. */
  | "badBatch"
  /** A partition with this id or directory already exists. */
  | "partitionExists"
  /** The log to be truncated still has frames in the journal. Nothing was changed. */
  | "notAtRest"
  /** The segments to be replaced were deleted or truncated. Nothing was changed. */
  | "segmentsChanged"
  /** The directory is locked by another user of the WAL. Nothing was changed. */
  | "folderInUse";

/** Base class of all errors that this package reports. */
export class WalError extends Error {
  override readonly name: string = "WalError";
  readonly code: WalErrorCode;
  /** Whether the same call may succeed later without intervention. */
  readonly retriable: boolean;

  constructor(code: WalErrorCode, message: string, cause?: unknown) {
    super(message, cause === undefined ? undefined : { cause });
    this.code = code;
    this.retriable = code === "diskFull" || code === "overloaded" || code === "corruptBatch";
  }
}

/** The location of corruption in a file. */
export interface CorruptionLocation {
  readonly file: string;
  /** Bytes from the start of the file. */
  readonly position: number;
}

/** Corruption and its location. */
export class CorruptionError extends WalError {
  override readonly name: string = "DamageError";
  readonly file: string;
  readonly position: number;
  /** Description of the corruption. */
  readonly reason: string;

  constructor(
    code: "journalDamaged" | "checkpointDamaged" | "partitionQuarantined" | "corruptBatch",
    location: CorruptionLocation,
    reason: string,
    cause?: unknown,
  ) {
    super(code, `${location.file} is corrupt at byte ${location.position}: ${reason}`, cause);
    this.reason = reason;
    this.file = location.file;
    this.position = location.position;
  }
}

/** An `offsetOutOfRange` error, with the log's current range. */
export class OffsetOutOfRangeError extends WalError {
  override readonly name: string = "OffsetOutOfRangeError";
  readonly logStartOffset: number;
  readonly logEndOffset: number;

  constructor(offset: number, range: { readonly logStartOffset: number; readonly logEndOffset: number }) {
    super("offsetOutOfRange", `offset ${offset} is outside of [${range.logStartOffset}, ${range.logEndOffset}]`);
    this.logStartOffset = range.logStartOffset;
    this.logEndOffset = range.logEndOffset;
  }
}

/** A `logTruncated` error: a reader without `onTruncate` has passed entries that were then removed. */
export class LogTruncatedError extends WalError {
  override readonly name: string = "LogTruncatedError";
  /** The entries from this offset on were removed. The log may have been truncated further since. */
  readonly truncationOffset: number;

  constructor(truncationOffset: number, readerOffset: number) {
    super(
      "logTruncated",
      `the log was truncated at offset ${truncationOffset} while this reader was at offset ${readerOffset}: ` +
        "to continue after a truncation, use follow with the option onTruncate",
    );
    this.truncationOffset = truncationOffset;
  }
}

/**
 * Too many files are waiting for a sync to open another for writing. Uses the system's code for too many open files.
 */
export class TooManyFilesError extends Error {
  override readonly name = "TooManyFilesError";
  readonly code = "EMFILE";

  constructor(files: number) {
    super(`too many open files: ${files} are waiting for a sync`);
  }
}

/** A sync did not start, because buffered data could not be written. The data is intact, so it may be repeated. */
export class NotWrittenError extends Error {
  override readonly name = "NotWrittenError";
}

/** A file cannot be truncated while another thread writes to it. Nothing was changed. */
export class FileBusyError extends Error {
  override readonly name = "FileBusyError";

  constructor(path: string) {
    super(`a write to ${path} is in flight`);
  }
}

/** A failed assertion: a bug, after which the state in memory cannot be trusted. Never a log's or a request's fault. */
export class InvariantError extends Error {
  override readonly name = "InvariantError";
  readonly code = "INVARIANT_VIOLATED";

  constructor(invariant: string, options?: ErrorOptions) {
    super(`internal invariant violated: ${invariant} (this is a bug in Chronik; please report it)`, options);
  }
}

const violationListeners = new Set<(error: InvariantError) => void>();

/**
 * Calls `listener` for every failed assertion in this thread, before the error is thrown, so that no `catch` block can
 * hide it. Returns a function that unsubscribes.
 */
export function onViolation(listener: (error: InvariantError) => void): () => void {
  violationListeners.add(listener);
  return () => void violationListeners.delete(listener);
}

/**
 * Stops the node if an invariant is violated. Enabled in production. No request, peer message or corrupt file may be
 * able to make the condition false.
 *
 * @param invariant A literal, so that a passing assertion allocates nothing.
 */
export function assert(condition: boolean, invariant: string): asserts condition {
  if (!condition) violated(invariant);
}

function violated(invariant: string): never {
  const error = new InvariantError(invariant);
  for (const listener of [...violationListeners]) listener(error);
  throw error;
}

/** Call it before converting a caught error to a fault or a response, which would pass a bug off as something else. */
export function rethrowViolation(error: unknown): void {
  if (error instanceof InvariantError) throw error;
}

/** Returns the `code` of a system error (`EADDRINUSE`, …), if any. */
export function systemErrorCode(error: unknown): string | undefined {
  if (typeof error !== "object" || error === null || !("code" in error)) return undefined;
  return typeof error.code === "string" ? error.code : undefined;
}

/** Converts an out-of-space or out-of-descriptors error at startup into an actionable one. Returns others unchanged. */
export function startFailure(directory: string, error: unknown): unknown {
  if (!isShortage(error) && systemErrorCode(error) !== "diskFull") return error;
  const shortage = (error as { code: string }).code.endsWith("FILE")
    ? "the open file limit was reached"
    : "the disk is full";
  return new WalError(
    "diskFull",
    `cannot recover ${directory} because ${shortage}: free some resources and restart (no acknowledged data is lost)`,
    error,
  );
}

/** Whether a read failed because of a corrupt batch. The log is still in service. */
export function isCorruptBatch(error: unknown): boolean {
  return error instanceof WalError && error.code === "corruptBatch";
}

/** File systems with checksums report corruption with the last two. */
const DATA_LOSS = new Set<unknown>(["ENOENT", "EIO", "EBADMSG", "EUCLEAN"]);

/** Whether the error of a read means that stored data is lost. */
export function isDataLoss(error: unknown): boolean {
  return DATA_LOSS.has(systemErrorCode(error));
}

const NO_SPACE = new Set<unknown>(["ENOSPC", "EDQUOT"]);
const NO_DESCRIPTOR = new Set<unknown>(["EMFILE", "ENFILE"]);

/**
 * Whether the system is out of disk space or file descriptors. Nothing is broken, and the condition may be temporary.
 */
export function isShortage(error: unknown): boolean {
  return isOutOfSpace(error) || isOutOfDescriptors(error);
}

/** Whether the disk is full or a quota is exhausted. */
export function isOutOfSpace(error: unknown): boolean {
  return NO_SPACE.has(systemErrorCode(error));
}

/** Whether the open file limit was reached. The operation was not attempted. */
export function isOutOfDescriptors(error: unknown): boolean {
  return NO_DESCRIPTOR.has(systemErrorCode(error));
}
