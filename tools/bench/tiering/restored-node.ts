/** Turns a node into a backup, and a backup into a running node. */
import { type ExecFileException, execFile } from "node:child_process";
import { promisify } from "node:util";
import { type Command, findChronik } from "../../../packages/chaos-cli/src/chronik-command.ts";
import type { Cluster } from "../../../packages/chaos-cli/src/cluster.ts";
import { chronik } from "../cluster/local-clusters.ts";
import { listObjects } from "./bucket.ts";
import { type Store, stopNode } from "./store.ts";

export interface Backup {
  readonly prefix: string;
  /** Includes the cluster's directory, because each restored cluster adds its own to the prefix. */
  readonly url: string;
}

export interface RestoreOptions {
  /** The data directory to create. */
  readonly dataDir: string;
  /** A command that runs its arguments in the environment in which `dataDir` exists. */
  readonly launcher?: readonly string[];
  readonly signal: AbortSignal;
}

/** Stores a last restore point of the only cluster below the prefix, and shuts its node down. */
export async function retireNode(store: Store, node: Cluster, prefix: string): Promise<Backup> {
  await chronik(node, "backup now", store.signal);
  await stopNode(node);
  const directories = new Set((await listObjects(store, prefix)).map(({ key }) => key.split("/", 2).join("/")));
  if (directories.size !== 1)
    throw new Error(`expected one cluster's directory in ${prefix}, found ${directories.size}`);
  return { prefix, url: store.urlOf([...directories][0]!) };
}

/** Runs `chronik restore --from`, and starts a node on the result with the original's `remote.storage.url`. */
export async function restoreNode(store: Store, { prefix, url }: Backup, options: RestoreOptions): Promise<Cluster> {
  const { dataDir, launcher = [], signal } = options;
  const [program, ...args] = [...launcher, ...findChronik(undefined)];
  const command: Command = [program!, ...args];
  const restore = [...args, "restore", "--from", url, "--data", dataDir, "--yes"];
  await promisify(execFile)(program!, restore, { signal }).catch((error: ExecFileException) => {
    signal.throwIfAborted();
    const reason =
      String(error.stderr ?? "")
        .trim()
        .split("\n")
        .at(-1) || error.message;
    throw new Error(`chronik restore exited with ${error.signal ?? `code ${error.code}`}: ${reason}`);
  });
  // The empty cluster id makes the node use the one in its data directory.
  const settings = [`log.dirs=${dataDir}`, "cluster.id=", "cluster.bootstrap.policy=never"];
  return store.startNode(`${prefix}-restored`, { prefix, settings, command });
}
