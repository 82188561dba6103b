import type { Task } from "@chronik/wal/internal";
import type { ObjectStore } from "../ports.ts";
import { Bucket } from "./bucket.ts";
import { clusterName, hasPoints } from "./catalog.ts";

/** How long each request is repeated. A node waits for this before it starts. */
const RETRY_LIMIT_MS = 3000;

/** Returns the location of a backup of any cluster instance with this id, or null if the store has none. */
export function* findBackupOf(store: ObjectStore, clusterId: string): Task<string | null> {
  const open = (directory: string) => new Bucket(store, directory).withRetries({ limitMs: RETRY_LIMIT_MS });
  const prefix = `${clusterName(clusterId)}.`;
  for (const directory of yield* open("").listDirectories("")) {
    if (directory.startsWith(prefix) && (yield* hasPoints(open(directory)))) return open(directory).location;
  }
  return null;
}
