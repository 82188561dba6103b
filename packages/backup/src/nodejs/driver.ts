import type { ByteRange, Content, ListPage } from "../ports.ts";

/** The operations of an `ObjectStore`, as its thread performs them. */
export interface Driver {
  /** Resolves with whether the chunks can be reused, which they cannot while a socket may still read them. */
  put(key: string, content: Content, signal: AbortSignal): Promise<boolean>;
  get(key: string, range: ByteRange | null, signal: AbortSignal): Promise<Uint8Array | null>;
  list(directory: string, page: ListPage, signal: AbortSignal): Promise<readonly string[]>;
  delete(key: string, unused: null, signal: AbortSignal): Promise<null>;
}

export type ToThread =
  | { readonly id: number; readonly operation: keyof Driver; readonly key: string; readonly argument: unknown }
  | { readonly id: number; readonly operation: "abort" };

/** `buffers` returns the memory of an upload for reuse. */
export type FromThread = { readonly id: number; readonly buffers?: readonly ArrayBuffer[] } & (
  | { readonly value: unknown }
  | { readonly error: string; readonly isPermanent: boolean }
);

/** `isPermanent` is set if waiting cannot cure the error, for example because the credentials are wrong. */
export type StoreError = Error & { readonly isPermanent?: true };

export function storeError(message: string, isPermanent: boolean): StoreError {
  return isPermanent ? Object.assign(new Error(message), { isPermanent }) : new Error(message);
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
