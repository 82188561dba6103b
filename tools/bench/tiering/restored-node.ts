/** Turns a node into a backup, and a backup into a running node. */
import type { Cluster } from "../../../packages/chaos-cli/src/cluster.ts";
import { runChronik, runClientCommand } from "../../servers/chronik.ts";
import type { Store } from "../cluster/store.ts";
import { listObjects } from "./bucket.ts";
import { stopNode } from "./store.ts";

export interface Backup {
  readonly prefix: string;
  /** Includes the cluster's directory, because each restored cluster adds its own to the prefix. */
  readonly url: string;
}

/** Stores a last restore point of the only cluster below the prefix, and shuts its node down. */
export async function retireNode(store: Store, node: Cluster, prefix: string): Promise<Backup> {
  await runClientCommand(node, "backup now", store.signal);
  await stopNode(node);
  const directories = new Set((await listObjects(store, prefix)).map(({ key }) => key.split("/", 2).join("/")));
  if (directories.size !== 1)
    throw new Error(`expected one cluster's directory in ${prefix}, found ${directories.size}`);
  return { prefix, url: store.urlOf([...directories][0]!) };
}

/** Runs `chronik restore --from`, and starts a node on the result with the original's `remote.storage.url`. */
export async function restoreNode(store: Store, { prefix, url }: Backup, dataDir: string): Promise<Cluster> {
  await runChronik(["restore", "--from", url, "--data", dataDir, "--yes"], store.signal);
  // The empty cluster id makes the node use the one in its data directory.
  const settings = [`log.dirs=${dataDir}`, "cluster.id=", "cluster.bootstrap.policy=never"];
  return store.startNode(`${prefix}-restored`, { prefix, settings });
}
