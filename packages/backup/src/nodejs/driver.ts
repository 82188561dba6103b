import type { ByteRange, Content, ListPage } from "../ports.ts";

/** The operations of an `ObjectStore`, as its thread performs them. */
export interface Driver {
  put(key: string, content: Content, signal: AbortSignal): Promise<null>;
  get(key: string, range: ByteRange | null, signal: AbortSignal): Promise<Uint8Array | null>;
  list(directory: string, page: ListPage, signal: AbortSignal): Promise<readonly string[]>;
  delete(key: string, unused: null, signal: AbortSignal): Promise<null>;
}

export type ToThread =
  | { readonly id: number; readonly operation: keyof Driver; readonly key: string; readonly argument: unknown }
  | { readonly id: number; readonly operation: "abort" };

export type FromThread = { readonly id: number } & ({ readonly value: unknown } | { readonly error: string });
