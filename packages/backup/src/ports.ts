/** The limit of an object that is read without a range. It suffices for the restore point of 100,000 partitions. */
export const WHOLE_BYTES_MAX = 256 * 1024 * 1024;

/** Aborts a request whose result is no longer needed. A write may still take effect. */
export type Abort = () => void;

/**
 * Receives the number of bytes that a request has transferred since the last call, or that the requests for which it
 * waits have. It is called asynchronously, and not after the request has completed or was aborted.
 */
export type OnProgress = (bytes: number) => void;

/**
 * A bucket or a directory. Keys are relative to its URL, and consist of names that are separated by `/`. Each method
 * calls `done` at most once, asynchronously. The caller enforces a timeout. Errors must not contain credentials.
 * One that waiting cannot cure has the property `isPermanent`.
 */
export interface ObjectStore {
  /** For messages. It has no final slash, and contains no credentials. */
  readonly url: string;
  /** What follows a path in the store's URL: empty, or a query that begins with `?`. Default: empty. */
  readonly parameters?: string;
  /**
   * Stores an object atomically and durably, and succeeds only if it is intact. Takes ownership of the chunks, so each
   * can be stored only once. A chunk must not share its buffer.
   */
  put(key: string, content: Content, done: (error: Error | null) => void, onProgress?: OnProgress): Abort;
  /**
   * Returns reused memory with arbitrary contents. The caller owns its buffer until it passes a view of it to
   * {@link put} or {@link release}, and may also abandon it.
   */
  allocate?(sizeBytes: number): Uint8Array;
  /** Takes back a result of {@link allocate} that is not stored. The bytes must not be used afterward. */
  release?(bytes: Uint8Array): void;
  /** Reads an object, or a range of it. The result is null if the object does not exist. */
  get(
    key: string,
    range: ByteRange | null,
    done: (result: Uint8Array | null | Error) => void,
    onProgress?: OnProgress,
  ): Abort;
  /** Frees a result of {@link get} sooner than the garbage collector would. The bytes must not be used afterward. */
  free?(bytes: Uint8Array): void;
  /**
   * Lists the keys below a directory, in any order. Some servers order them by time, and no sample of keys proves that
   * one does not.
   *
   * @param directory Empty, or ends with `/`.
   */
  list(
    directory: string,
    query: ListQuery,
    done: (result: readonly string[] | Error) => void,
    onProgress?: OnProgress,
  ): Abort;
  /** Succeeds if the object does not exist. */
  delete(key: string, done: (error: Error | null) => void, onProgress?: OnProgress): Abort;
  /** Returns the store at another URL, from which a restored cluster borrows records. Default: there is none. */
  open?(location: string): ObjectStore;
}

export interface Content {
  readonly chunks: readonly Uint8Array[];
  /** The CRC-32C of the chunks, if the caller knows it. The store then does not need to compute it. */
  readonly crc?: number | undefined;
}

export interface ByteRange {
  readonly position: number;
  readonly size: number;
}

export interface ListQuery {
  /** Only greater keys are listed. */
  readonly after: string;
  /** If there are more keys, the store chooses which ones it lists. */
  readonly limit: number;
  /** Number of keys to request at a time. Default: the server's maximum. */
  readonly pageKeys?: number;
  /** Whether one entry is enough for each subdirectory: any of its keys, or its name with the final `/`. */
  readonly isShallow?: boolean;
}
