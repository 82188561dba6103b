import type { Task } from "@chronik/wal/internal";
import type { ObjectStore } from "../ports.ts";
import { Bucket, LAST_CHARACTER } from "./bucket.ts";
import { clusterName, hasPoints } from "./catalog.ts";

/** How long each request is repeated. A node waits for this before it starts. */
const RETRY_LIMIT_MS = 3000;

/** Returns the location of a backup of any cluster instance with this id, or null if the store has none. */
export function* findBackupOf(store: ObjectStore, clusterId: string): Task<string | null> {
  const open = (directory: string) => new Bucket(store, directory).withRetries({ limitMs: RETRY_LIMIT_MS });
  const prefix = `${clusterName(clusterId)}.`;
  for (let after = prefix; ;) {
    const [key] = yield* open("").list("", after, 1);
    if (key === undefined || !key.startsWith(prefix)) return null;
    const directory = key.slice(0, key.indexOf("/") + 1);
    if (directory !== "" && (yield* hasPoints(open(directory)))) return open(directory).location;
    after = directory === "" ? key : directory + LAST_CHARACTER;
  }
}
