import { nodeTimers } from "@chronik/wal/node";
import type { ObjectStore } from "../ports.ts";
import { Scope, type Task } from "../task.ts";
import type { StoreLocation } from "./store-url.ts";
import { ThreadStore } from "./thread-store.ts";

export { parseStoreUrl, type StoreLocation } from "./store-url.ts";
export { ThreadStore };

/** Opens a store for the duration of some work, which runs tasks with `run`. */
export async function withStore<Result>(
  location: StoreLocation,
  work: (store: ObjectStore, run: <Value>(task: Task<Value>) => Promise<Value>) => Promise<Result>,
): Promise<Result> {
  const store = new ThreadStore(location);
  const scope = new Scope(nodeTimers);
  try {
    return await work(
      store,
      (task) =>
        new Promise((resolve, reject) => {
          scope.run(task, (result) => (result instanceof Error ? reject(result) : resolve(result)));
        }),
    );
  } finally {
    scope.close();
    store.close();
  }
}
