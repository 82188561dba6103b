import type { Task } from "@chronik/wal/internal";
import { nodeTimers } from "@chronik/wal/node";
import type { ObjectStore } from "../ports.ts";
import { backupScope } from "../task-errors.ts";
import type { StoreLocation } from "./store-url.ts";
import { Stores } from "./stores.ts";

export { findBackupOf } from "../bucket/find-cluster.ts";
export { parseStoreUrl, type StoreLocation } from "./store-url.ts";
export { Stores };

/** Opens a store for the duration of some work, which runs tasks with `run`. Without one, it only opens others. */
export async function withStore<Result>(
  location: StoreLocation | null,
  work: (store: ObjectStore, run: <Value>(task: Task<Value>) => Promise<Value>) => Promise<Result>,
): Promise<Result> {
  const store = new Stores(location);
  const bugs: Error[] = [];
  const scope = backupScope(nodeTimers, (error) => bugs.push(error));
  let value: Result;
  try {
    value = await work(
      store,
      (task) =>
        new Promise((resolve, reject) => {
          scope.runCatching(task, (result) => (result instanceof Error ? reject(result) : resolve(result)));
        }),
    );
  } finally {
    scope.close();
    store.close();
  }
  if (bugs.length > 0) throw bugs[0];
  return value;
}
