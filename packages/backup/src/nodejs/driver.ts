import type { ByteRange, Content, ListQuery, OnProgress } from "../ports.ts";

/** The steps in which a write, or a read of a file, reports its progress. */
export const SLICE_BYTES = 256 * 1024;
/** What a restored cluster or a fork writes to another cluster's backup. It has no records. */
export const ANNOUNCEMENT_KEY = /(^|\/)(holds|schema-ids)\/[^/]+$/;

/** The operations of an `ObjectStore`, as its thread performs them. */
export interface Driver {
  /** Resolves with whether the chunks can be reused, which they cannot while a socket may still read them. */
  put(key: string, content: Content, signal: AbortSignal, onProgress?: OnProgress): Promise<boolean>;
  get(key: string, range: ByteRange | null, signal: AbortSignal, onProgress?: OnProgress): Promise<Uint8Array | null>;
  list(directory: string, query: ListQuery, signal: AbortSignal, onProgress?: OnProgress): Promise<readonly string[]>;
  delete(key: string, unused: null, signal: AbortSignal, onProgress?: OnProgress): Promise<null>;
}

/** How the caller of an operation aborts it and follows it. */
export interface Transfer {
  readonly signal: AbortSignal;
  readonly onProgress: OnProgress;
}

/** What a driver has learned about its store. */
export interface Notice {
  /** For the log. */
  readonly message: string;
  /** The bucket's region, if the server has redirected a request there. */
  readonly region?: string;
}

export type Notify = (notice: Notice) => void;

export type ToThread =
  | { readonly id: number; readonly operation: keyof Driver; readonly key: string; readonly argument: unknown }
  | { readonly id: number; readonly operation: "abort" };

/** `progress` has the bytes that requests have transferred since the last report, by id. */
export type FromThread = Completion | { readonly progress: ReadonlyMap<number, number> } | { readonly notice: Notice };

/** `buffers` returns the memory of an upload for reuse. */
type Completion = { readonly id: number; readonly buffers?: readonly ArrayBuffer[] } & (
  | { readonly value: unknown }
  | { readonly error: string; readonly isPermanent: boolean }
);

/** `isPermanent` is set if waiting cannot cure the error, for example because the credentials are wrong. */
export type StoreError = Error & { readonly isPermanent?: true };

export function storeError(message: string, isPermanent: boolean): StoreError {
  return isPermanent ? Object.assign(new Error(message), { isPermanent }) : new Error(message);
}

/** Divides chunks into views that are small enough for their writes to show progress. */
export function* slicesOf(chunks: readonly Uint8Array[]): Iterable<Uint8Array> {
  for (const chunk of chunks) {
    for (let at = 0; at < chunk.length; at += SLICE_BYTES) yield chunk.subarray(at, at + SLICE_BYTES);
  }
}

/** Returns a driver that passes each operation of another to `run`. */
export function mapOperations(driver: Driver, run: <Value>(operation: () => Promise<Value>) => Promise<Value>): Driver {
  return {
    put: (...args) => run(() => driver.put(...args)),
    get: (...args) => run(() => driver.get(...args)),
    list: (...args) => run(() => driver.list(...args)),
    delete: (...args) => run(() => driver.delete(...args)),
  };
}
