import { crc32c } from "@chronik/crc32c";
import { sleep, type Task, wait } from "@chronik/wal/internal";
import { BackupError, rejected } from "../error.ts";
import type { Abort, ByteRange, Content, ListQuery, ObjectStore, OnProgress } from "../ports.ts";
import { DEFAULT_TUNING } from "../settings.ts";

/** A slower transfer does not count as progress. Otherwise a store that trickles bytes could hold a request forever. */
const BYTES_PER_MS_MIN = 4;
/** Socket buffers and proxies accept this much of an upload at once, and show no progress while they pass it on. */
const BUFFERED = { bytesMax: 6_000_000, bytesPerMsMin: 50 };
/** The maximum number of keys that S3 lists in one response. */
export const LIST_LIMIT = 1000;
/** A prime, so that the pages of a second listing end at other keys than those of the first. */
const SECOND_LIST_LIMIT = 997;
const RETRY_MS = { first: 100, max: 5000 };
const POISON = 0xdb;

/** A checksummed range of a data object. */
export interface Extent extends ByteRange {
  /**
   * `<round>-<random>` for a pack, or the key of a segment. An object of another backup is preceded by that backup's
   * URL and a space. No name is used for two different contents.
   */
  readonly object: string;
  readonly crc: number;
}

/** The counters of one node. */
export interface BucketStats {
  uploadedBytes: number;
  downloadedBytes: number;
  requests: number;
  failedRequests: number;
}

export function emptyStats(): BucketStats {
  return { uploadedBytes: 0, downloadedBytes: 0, requests: 0, failedRequests: 0 };
}

/** How failed reads, listings and deletions are repeated. A write is not, because it gives away its bytes. */
export interface RetryPolicy {
  /** The total time of the timeouts and pauses of one request. */
  readonly limitMs: number;
  readonly onRetry?: ((reason: string) => void) | undefined;
}

/** A directory of an object store, with timeouts, checksums, and errors that name the object. */
export class Bucket {
  readonly #store: ObjectStore;
  readonly #directory: string;
  readonly #timeoutMs: number;
  readonly #stats: BucketStats;
  readonly #retryPolicy: RetryPolicy;

  /** @param directory Empty, or ends with `/`. */
  constructor(
    store: ObjectStore,
    directory: string,
    timeoutMs: number = DEFAULT_TUNING.requestTimeoutMs,
    stats: BucketStats = emptyStats(),
    retryPolicy: RetryPolicy = { limitMs: 0 },
  ) {
    this.#store = store;
    this.#directory = directory;
    this.#timeoutMs = timeoutMs;
    this.#stats = stats;
    this.#retryPolicy = retryPolicy;
  }

  withRetries(retryPolicy: RetryPolicy): Bucket {
    return new Bucket(this.#store, this.#directory, this.#timeoutMs, this.#stats, retryPolicy);
  }

  /** Returns the backup that holds an object. */
  homeOf(object: string): Bucket {
    const source = sourceOfObject(object);
    if (source === null) return this;
    if (this.#store.open === undefined) throw rejected(`this store cannot open the backup at ${source}`);
    return new Bucket(this.#store.open(source), "", this.#timeoutMs, this.#stats, this.#retryPolicy);
  }

  get url(): string {
    return this.urlOf("").slice(0, -1);
  }

  /** The URL with the parameters that are needed to open it. */
  get location(): string {
    return this.url + (this.#store.parameters ?? "");
  }

  urlOf(key: string): string {
    return `${this.#store.url}/${encodeURI(this.#directory).replace(/[?#]/g, encodeURIComponent)}${key}`;
  }

  /** The caller must not use the chunks afterward. `crc` is their CRC-32C, if it is already known. */
  *put(key: string, chunks: readonly Uint8Array[], crc?: number): Task {
    const content: Content = { chunks, crc };
    const size = chunks.reduce((sum, { length }) => sum + length, 0);
    const timeoutMs = this.#timeoutMs + Math.ceil(Math.min(size, BUFFERED.bytesMax) / BUFFERED.bytesPerMsMin);
    yield* this.#request<null>("write", key, timeoutMs, (done, onProgress) =>
      this.#store.put(this.#directory + key, content, done, onProgress),
    );
    this.#stats.uploadedBytes += size;
  }

  /** See {@link ObjectStore.allocate}. */
  allocate(sizeBytes: number): Uint8Array {
    return this.#store.allocate?.(sizeBytes) ?? new Uint8Array(sizeBytes);
  }

  /** See {@link ObjectStore.release}. */
  release(bytes: Uint8Array): void {
    SIMULATION: bytes.fill(POISON);
    this.#store.release?.(bytes);
  }

  /** Reads an extent and verifies its checksum. */
  read(extent: Extent): Task<Uint8Array> {
    const { position, size, crc } = extent;
    const isIntact = (bytes: Uint8Array) => bytes.length === size && crc32c(bytes) === crc;
    return this.homeOf(extent.object).get(dataKey(extent.object), { position, size }, isIntact);
  }

  /** See {@link ObjectStore.free}. */
  free(bytes: Uint8Array): void {
    this.#store.free?.(bytes);
  }

  /** Reads again once if the bytes are not intact, because they may have been corrupted in transit. */
  *get(key: string, range: ByteRange | null, isIntact: (bytes: Uint8Array) => boolean): Task<Uint8Array> {
    let size = 0;
    for (let tries = 0; tries < 2; tries++) {
      const bytes = yield* this.#request<Uint8Array | null>("read", key, this.#timeoutMs, (done, onProgress) =>
        this.#store.get(this.#directory + key, range, done, onProgress),
      );
      if (bytes === null) throw this.missing(key);
      this.#stats.downloadedBytes += bytes.length;
      if (isIntact(bytes)) return bytes;
      size = bytes.length;
    }
    if (range !== null && size < range.size) {
      throw this.corrupt(
        key,
        `the store returns only ${size} of the ${range.size} bytes from position ${range.position}`,
      );
    }
    throw this.corrupt(key, `wrong checksum${range === null ? "" : ` of the bytes from position ${range.position}`}`);
  }

  /** Lists keys below a directory, in ascending order. See {@link ListQuery}. */
  *list(directory: string, { after = "", limit = Infinity, ...rest }: Partial<ListQuery> = {}): Task<string[]> {
    const own = this.#directory;
    const keys = yield* this.#request<readonly string[]>("list", directory, this.#timeoutMs, (done, onProgress) =>
      this.#store.list(own + directory, { after: own + after, limit, ...rest }, done, onProgress),
    );
    return keys.map((key) => key.slice(own.length)).sort();
  }

  /** Lists the subdirectories of a directory, each with its path and a final `/`. */
  *listDirectories(directory: string): Task<string[]> {
    const keys = yield* this.list(directory, { isShallow: true });
    const paths = keys.map((key) => key.slice(0, key.indexOf("/", directory.length) + 1));
    return [...new Set(paths)].filter((path) => path !== "");
  }

  *delete(key: string): Task {
    yield* this.#request<null>("delete", key, this.#timeoutMs, (done, onProgress) =>
      this.#store.delete(this.#directory + key, done, onProgress),
    );
  }

  missing(key: string): BackupError {
    return new BackupError("OBJECT_MISSING", `${this.urlOf(key)} is missing`);
  }

  corrupt(key: string, problem: string): BackupError {
    return new BackupError("OBJECT_CORRUPT", `${this.urlOf(key)} is corrupt: ${problem}`);
  }

  *#request<Value>(verb: string, key: string, timeoutMs: number, send: Send<Value>): Task<Value> {
    const { limitMs, onRetry } = this.#retryPolicy;
    for (let pausedMs = 0, delayMs = RETRY_MS.first; ; delayMs = Math.min(RETRY_MS.max, 2 * delayMs)) {
      const { result, timedOutMs } = yield* this.#attempt(timeoutMs, send);
      if (!(result instanceof Error)) return result;
      this.#stats.failedRequests++;
      const message = `cannot ${verb} ${this.urlOf(key)}: ${result.message}`;
      pausedMs += timedOutMs + delayMs;
      if (verb === "write" || "isPermanent" in result || pausedMs > limitMs) {
        throw new BackupError("STORE_FAILED", message);
      }
      onRetry?.(message);
      yield* sleep(delayMs);
    }
  }

  /** Times out if `timeoutMs` passes without progress, however long the whole request takes. */
  #attempt<Value>(timeoutMs: number, send: Send<Value>): Task<{ result: Value | Error; timedOutMs: number }> {
    return wait((done, { timers }) => {
      let recentBytes = 0;
      const onTimeout = () => {
        abort();
        const problem = recentBytes === 0 ? "no complete response" : `only ${recentBytes} bytes were transferred`;
        done({ result: new Error(`${problem} within ${Math.round(timeoutMs / 1000)} s`), timedOutMs: timeoutMs });
      };
      const onProgress = (bytes: number) => {
        recentBytes += bytes;
        if (recentBytes < timeoutMs * BYTES_PER_MS_MIN) return;
        recentBytes = 0;
        timer.cancel();
        timer = timers.set(timeoutMs, onTimeout);
      };
      this.#stats.requests++;
      const abort = send((result) => {
        timer.cancel();
        done({ result, timedOutMs: 0 });
      }, onProgress);
      let timer = timers.set(timeoutMs, onTimeout);
      return () => {
        timer.cancel();
        abort();
      };
    });
  }
}

type Send<Value> = (done: (result: Value | Error) => void, onProgress: OnProgress) => Abort;

/**
 * Returns the keys that are in either of two listings, for a caller to whom an omitted key would do harm. A store may
 * omit one at the end of a page, or while one of its servers is down.
 */
export function* listTwice(bucket: Bucket, directory: string): Task<string[]> {
  const first = yield* bucket.list(directory);
  const second = yield* bucket.list(directory, { pageKeys: SECOND_LIST_LIMIT });
  return [...new Set([...first, ...second])].sort();
}

export const DATA = "data/";
export const SEGMENTS = "segments/";
/** Rounds are padded in keys, so that listings are in their order. */
export const ROUND_DIGITS = 10;

/** @param uuid 32 random hexadecimal digits. */
export function objectName(round: number, uuid: string): string {
  return `${round}-${uuid.slice(0, 12)}`;
}

/** Returns the key of an object within the backup that holds it. */
export function dataKey(object: string): string {
  const name = object.slice(object.lastIndexOf(" ") + 1);
  return name.startsWith(SEGMENTS) ? name : DATA + "0".repeat(ROUND_DIGITS - name.indexOf("-")) + name;
}

/** Returns the URL of the other backup that holds an object, or null. */
export function sourceOfObject(object: string): string | null {
  const at = object.lastIndexOf(" ");
  return at < 0 ? null : object.slice(0, at);
}

/** Returns the name of an object as other backups refer to it. */
export function objectAt(source: string | null, object: string): string {
  return source === null || object.includes(" ") ? object : `${source} ${object}`;
}

export function isSegment(object: string): boolean {
  return object.startsWith(SEGMENTS, object.lastIndexOf(" ") + 1);
}

/** Returns null for a key that the backup has not written. */
export function roundOfDataKey(key: string): number | null {
  const match = /^data\/(\d{10})-[0-9a-f]{12}$/.exec(key);
  return match === null ? null : Number(match[1]);
}
