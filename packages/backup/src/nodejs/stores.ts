import type { Logger } from "@chronik/broker";
import { rejected } from "../error.ts";
import type { Abort, ByteRange, Content, ListQuery, ObjectStore, OnProgress } from "../ports.ts";
import { StoreNotices } from "./store-notices.ts";
import { parseStoreUrl, type StoreLocation } from "./store-url.ts";
import { type StoreMemory, ThreadStore } from "./thread-store.ts";

/** A process's own store, if it has one, and the other backups from which it reads borrowed records. */
export class Stores implements ObjectStore {
  readonly url: string;
  readonly parameters: string;
  readonly #own: ThreadStore | null;
  readonly #others = new Map<string, ThreadStore>();
  readonly #notices: StoreNotices;

  /** @param logger Receives what is learned about a store, such as its region. */
  constructor(location: StoreLocation | null, logger?: Pick<Logger, "info">, memory?: StoreMemory) {
    this.#notices = new StoreNotices(logger);
    this.#own = location && new ThreadStore(location, undefined, this.#notices, memory);
    this.url = this.#own?.url ?? "<remote.storage.url>";
    this.parameters = this.#own?.parameters ?? "";
  }

  put(key: string, content: Content, done: (error: Error | null) => void, onProgress?: OnProgress): Abort {
    return this.#own?.put(key, content, done, onProgress) ?? failUnset(done);
  }

  allocate(sizeBytes: number): Uint8Array {
    return this.#own?.allocate(sizeBytes) ?? new Uint8Array(sizeBytes);
  }

  release(bytes: Uint8Array): void {
    this.#own?.release(bytes);
  }

  get(
    key: string,
    range: ByteRange | null,
    done: (result: Uint8Array | null | Error) => void,
    onProgress?: OnProgress,
  ): Abort {
    return this.#own?.get(key, range, done, onProgress) ?? failUnset(done);
  }

  free(bytes: Uint8Array): void {
    (this.#own ?? this.#others.values().next().value)?.free(bytes);
  }

  list(
    directory: string,
    query: ListQuery,
    done: (result: readonly string[] | Error) => void,
    onProgress?: OnProgress,
  ): Abort {
    return this.#own?.list(directory, query, done, onProgress) ?? failUnset(done);
  }

  delete(key: string, done: (error: Error | null) => void, onProgress?: OnProgress): Abort {
    return this.#own?.delete(key, done, onProgress) ?? failUnset(done);
  }

  open(url: string): ObjectStore {
    if (!this.#others.has(url)) {
      const location = parseStoreUrl(url);
      if ("problem" in location) throw rejected(`the URL of the backup with the borrowed records ${location.problem}`);
      this.#others.set(url, new ThreadStore(location, undefined, this.#notices));
    }
    return this.#others.get(url)!;
  }

  close(): void {
    for (const store of [this.#own, ...this.#others.values()]) store?.close();
  }
}

function failUnset(done: (error: Error) => void): Abort {
  const error = Object.assign(new Error("remote.storage.url is not set on this node"), { isPermanent: true });
  const immediate = setImmediate(() => done(error));
  return () => clearImmediate(immediate);
}
