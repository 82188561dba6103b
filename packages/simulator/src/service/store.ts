/** The store that stands in for a service's database: its data, and the client that each process uses. */
import { inspect } from "node:util";
import type { VirtualProcess } from "../sandbox/virtual-process.ts";
import type { Store, StoreEntry, StoreOperations } from "./types.ts";

/** A key and its JSON text, or undefined for a deletion. */
export type Write = readonly [key: string, json: string | undefined];

/** JSON text by key, in the order of the last writes. */
export class StoreData {
  readonly #values: Map<string, string>;

  constructor(values: Iterable<readonly [string, string]>) {
    this.#values = new Map(values);
  }

  /** @throws TypeError if a value cannot be stored. */
  static from(values: Readonly<Record<string, unknown>>): StoreData {
    return new StoreData(Object.entries(values).map(([key, value]) => [key, encode(key, value)]));
  }

  get<Value>(key: string): Value | undefined {
    const json = this.#values.get(checked(key));
    return json === undefined ? undefined : JSON.parse(json);
  }

  entries<Value>(prefix = ""): StoreEntry<Value>[] {
    checked(prefix);
    return [...this.#values]
      .filter(([key]) => key.startsWith(prefix))
      .map(([key, json]) => ({ key, value: JSON.parse(json) }));
  }

  apply(writes: readonly Write[]): void {
    for (const [key, json] of writes) {
      this.#values.delete(key);
      if (json !== undefined) this.#values.set(key, json);
    }
  }

  copy(): StoreData {
    return new StoreData(this.#values);
  }
}

export interface StoreClientInit {
  readonly data: StoreData;
  readonly process: VirtualProcess;
  /** Draws the time that a request or a response takes. */
  readonly latencyMs: () => number;
  /**
   * Called before each request that changes the store. The process may be killed or paused here. Reads do not count: a
   * crash before a read leaves the same state as a crash before the next write.
   */
  readonly onEffect: () => void;
  readonly onWrite: (writes: readonly Write[]) => void;
}

/** Returns a process's connection to the store. A write that was sent takes effect even if the process then dies. */
export function storeClient({ data, process, latencyMs, onEffect, onWrite }: StoreClientInit): Store {
  /** Requests are executed in order, as on one database connection. */
  let arrivalMs = 0;

  /** @param execute Runs in the store. It must not throw. */
  function request<Result>(execute: () => Result, isWrite = false): Promise<Result> {
    return new Promise((resolve) => {
      if (isWrite && !process.isDead) onEffect();
      process.whenRunning(() => {
        let result: Result;
        arrivalMs = Math.max(arrivalMs, process.nowMs + latencyMs());
        process.environment.loop.queue.at(arrivalMs, () => {
          result = execute();
        });
        process.complete(arrivalMs - process.nowMs + latencyMs(), () => resolve(result));
      });
    });
  }

  function commit(writes: readonly Write[]): void {
    data.apply(writes);
    if (writes.length > 0) onWrite(writes);
  }

  /** Reads from a snapshot, and commits only if the same reads would still give the same results. */
  async function transaction<Result>(body: (operations: StoreOperations) => Result | Promise<Result>): Promise<Result> {
    for (;;) {
      const snapshot = await request(() => data.copy());
      const view = snapshot.copy();
      const queries: ((data: StoreData) => unknown)[] = [];
      const writes: Write[] = [];
      let isOpen = true;
      const inTransaction = <Value>(execute: () => Value): Promise<Value> => {
        if (!isOpen) throw new Error("the transaction has ended; await every operation inside its function");
        const value = execute();
        return request(() => value);
      };
      const operations = operationsOf(
        (query) => {
          queries.push(query);
          return inTransaction(() => query(view));
        },
        (write) =>
          inTransaction(() => {
            writes.push(write);
            view.apply([write]);
          }),
      );
      const result = await (async () => body(operations))().finally(() => {
        isOpen = false;
      });
      const isCommitted = await request(() => {
        const isCurrent = queries.every((query) => JSON.stringify(query(data)) === JSON.stringify(query(snapshot)));
        if (isCurrent) commit(writes);
        return isCurrent;
      }, writes.length > 0);
      if (isCommitted) return result;
    }
  }

  const direct = operationsOf(
    (query) => request(() => query(data)),
    (write) => request(() => commit([write]), true),
  );
  return { ...direct, transaction };
}

function operationsOf(
  read: <Result>(query: (data: StoreData) => Result) => Promise<Result>,
  write: (write: Write) => Promise<void>,
): StoreOperations {
  return {
    async get<Value>(key: string) {
      checked(key);
      return read((data) => data.get<Value>(key));
    },
    async entries<Value>(prefix = "") {
      checked(prefix);
      return read((data) => data.entries<Value>(prefix));
    },
    set: async (key, value) => write([checked(key), encode(key, value)]),
    delete: async (key) => write([checked(key), undefined]),
  };
}

function checked(key: string): string {
  if (typeof key !== "string") throw new TypeError(`a key in the store must be a string, but is ${inspect(key)}`);
  return key;
}

function encode(key: string, value: unknown): string {
  const json = JSON.stringify(value);
  if (json === undefined) throw new TypeError(`the value of ${key} must be JSON data, but is ${inspect(value)}`);
  return json;
}
