import { rejected } from "../error.ts";
import type { Abort, ByteRange, Content, ListPage, ObjectStore } from "../ports.ts";
import { parseStoreUrl, type StoreLocation } from "./store-url.ts";
import { ThreadStore } from "./thread-store.ts";

/** A process's own store, if it has one, and the other backups from which it reads borrowed records. */
export class Stores implements ObjectStore {
  readonly url: string;
  readonly parameters: string;
  readonly #own: ThreadStore | null;
  readonly #others = new Map<string, ThreadStore>();

  constructor(location: StoreLocation | null) {
    this.#own = location && new ThreadStore(location);
    this.url = this.#own?.url ?? "<remote.storage.url>";
    this.parameters = this.#own?.parameters ?? "";
  }

  put(key: string, content: Content, done: (error: Error | null) => void): Abort {
    return this.#own?.put(key, content, done) ?? failUnset(done);
  }

  allocate(sizeBytes: number): Uint8Array {
    return this.#own?.allocate(sizeBytes) ?? new Uint8Array(sizeBytes);
  }

  release(bytes: Uint8Array): void {
    this.#own?.release(bytes);
  }

  get(key: string, range: ByteRange | null, done: (result: Uint8Array | null | Error) => void): Abort {
    return this.#own?.get(key, range, done) ?? failUnset(done);
  }

  free(bytes: Uint8Array): void {
    (this.#own ?? this.#others.values().next().value)?.free(bytes);
  }

  list(directory: string, page: ListPage, done: (result: readonly string[] | Error) => void): Abort {
    return this.#own?.list(directory, page, done) ?? failUnset(done);
  }

  delete(key: string, done: (error: Error | null) => void): Abort {
    return this.#own?.delete(key, done) ?? failUnset(done);
  }

  open(url: string): ObjectStore {
    if (!this.#others.has(url)) {
      const location = parseStoreUrl(url);
      if ("problem" in location) throw rejected(`the URL of the backup with the borrowed records ${location.problem}`);
      this.#others.set(url, new ThreadStore(location));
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
