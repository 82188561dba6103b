import type { ManualTime } from "@chronik/testkit";
import type { Task } from "@chronik/wal/internal";
import { LIST_LIMIT } from "../bucket/bucket.ts";
import type { Abort, ByteRange, Content, ListQuery, ObjectStore } from "../ports.ts";
import { backupScope } from "../task-errors.ts";

export type Verb = "put" | "get" | "list" | "delete";

/** Decides how long a request takes, and whether it fails. */
export type Network = (verb: Verb, key: string) => { readonly delayMs: number; readonly error?: Error | undefined };

/** An object store in memory, under a virtual clock. It keeps the chunks that it receives, without copying them. */
export class MemoryStore implements ObjectStore {
  readonly url = "memory:";
  readonly requests: Record<Verb, number> = { put: 0, get: 0, list: 0, delete: 0 };
  readonly time: ManualTime;
  network: Network = () => ({ delayMs: 1 });
  readonly #objects = new Map<string, readonly Uint8Array[]>();
  /** By top-level directory, the keys in ascending order, or null if they must be sorted again. */
  readonly #sorted = new Map<string, string[] | null>();

  constructor(time: ManualTime) {
    this.time = time;
  }

  /** Advances the clock until the task has ended. Returns its result, or throws its error. */
  run<Value>(task: Task<Value>): Value {
    const results: (Value | Error)[] = [];
    const scope = backupScope(this.time);
    scope.runCatching(task, (result) => results.push(result));
    this.time.endTurn();
    while (results.length === 0) if (!this.time.step()) throw new Error("the task waits forever");
    scope.close();
    if (results[0] instanceof Error) throw results[0];
    return results[0]!;
  }

  keys(directory = ""): string[] {
    return [...this.#objects.keys()].filter((key) => key.startsWith(directory));
  }

  sizeOf(key: string): number {
    return this.#objects.get(key)!.reduce((sum, { length }) => sum + length, 0);
  }

  /** Returns a copy of an object or of a range of it. */
  bytesOf(key: string, range: ByteRange | null = null): Uint8Array {
    const { position = 0, size = Number.POSITIVE_INFINITY } = range ?? {};
    const bytes = new Uint8Array(Math.max(0, Math.min(size, this.sizeOf(key) - position)));
    let start = -position;
    for (const chunk of this.#objects.get(key)!) {
      const overlaps = start < bytes.length && start + chunk.length > 0;
      if (overlaps) bytes.set(chunk.subarray(Math.max(0, -start), bytes.length - start), Math.max(0, start));
      start += chunk.length;
    }
    return bytes;
  }

  /** Stores an object without a request. */
  set(key: string, chunks: readonly Uint8Array[]): void {
    const sorted = this.#sorted.get(topOf(key));
    if (sorted && !this.#objects.has(key)) sorted.splice(indexAfter(sorted, key), 0, key);
    this.#objects.set(key, chunks);
  }

  /** Deletes an object without a request. */
  remove(key: string): void {
    if (this.#objects.delete(key)) this.#sorted.set(topOf(key), null);
  }

  flipBit(key: string, position: number, bit = 0): void {
    const bytes = this.bytesOf(key);
    bytes[position]! ^= 1 << bit;
    this.set(key, [bytes]);
  }

  put(key: string, { chunks }: Content, done: (error: Error | null) => void): Abort {
    return this.#request("put", key, done, () => {
      this.set(key, chunks);
      return null;
    });
  }

  get(key: string, range: ByteRange | null, done: (result: Uint8Array | null | Error) => void): Abort {
    return this.#request("get", key, done, () => (this.#objects.has(key) ? this.bytesOf(key, range) : null));
  }

  list(directory: string, query: ListQuery, done: (result: readonly string[] | Error) => void): Abort {
    const { after, limit, pageKeys = LIST_LIMIT, isShallow } = query;
    return this.#request("list", directory, done, () => {
      const top = topOf(directory);
      const sorted = this.#sorted.get(top) ?? this.keys(top).sort();
      if (top !== "") this.#sorted.set(top, sorted);
      const keys: string[] = [];
      let at = indexAfter(sorted, after > directory ? after : directory);
      while (keys.length < limit && sorted[at]?.startsWith(directory)) {
        const key = sorted[at]!;
        const subdirectory = isShallow ? key.slice(0, key.indexOf("/", directory.length) + 1) : "";
        keys.push(subdirectory || key);
        at = subdirectory === "" ? at + 1 : indexAfter(sorted, `${subdirectory}\u{10ffff}`);
      }
      // S3 takes a request for each page.
      this.requests.list += Math.max(0, Math.ceil(keys.length / pageKeys) - 1);
      return keys;
    });
  }

  delete(key: string, done: (error: Error | null) => void): Abort {
    return this.#request("delete", key, done, () => {
      this.remove(key);
      return null;
    });
  }

  #request<Value>(verb: Verb, key: string, done: (result: Value | Error) => void, execute: () => Value): Abort {
    this.requests[verb]++;
    const { delayMs, error } = this.network(verb, key);
    const timer = this.time.set(delayMs, () => done(error ?? execute()));
    return () => timer.cancel();
  }
}

function topOf(key: string): string {
  return key.slice(0, key.indexOf("/") + 1);
}

/** Returns the index of the first key that is greater than the given one. */
function indexAfter(sorted: readonly string[], key: string): number {
  let [low, high] = [0, sorted.length];
  while (low < high) {
    const middle = (low + high) >>> 1;
    if (sorted[middle]! <= key) low = middle + 1;
    else high = middle;
  }
  return low;
}
