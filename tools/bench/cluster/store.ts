/** MinIO, the proxy in front of it, and nodes that back up through the proxy. */
import { rmSync } from "node:fs";
import { join } from "node:path";
import type { Command } from "../../../packages/chaos-cli/src/chronik-command.ts";
import type { Cluster } from "../../../packages/chaos-cli/src/cluster.ts";
import { hasMinio, NO_MINIO, startMinio } from "../../minio.ts";
import type { S3Server } from "../../s3-server.ts";
import { startChronikCluster } from "../../servers/chronik.ts";
import { type ProxyMode, type StoreProxy, startStoreProxy } from "./store-proxy.ts";

export const BUCKET = "backups";

export interface StoreOptions {
  /** Directory for the nodes' data and logs. */
  readonly directory: string;
  /** Parent of MinIO's directory. Default: `directory`. */
  readonly minioParent?: string;
  readonly mode: ProxyMode;
  /** Settings of every node, each as name=value. */
  readonly settings?: readonly string[];
  readonly signal: AbortSignal;
}

export interface NodeOptions {
  /** The prefix of the node's backup in the bucket, or null for no backup. Default: the node's name. */
  readonly prefix?: string | null;
  /** Further settings, each as name=value. */
  readonly settings?: readonly string[];
  /** Default: this checkout's build. */
  readonly command?: Command;
  /** Default 1. */
  readonly nodeCount?: number;
}

/** Disposing a store stops all processes, and deletes everything but the nodes' logs. */
export interface Store extends AsyncDisposable {
  readonly minio: S3Server;
  readonly proxy: StoreProxy;
  readonly signal: AbortSignal;
  /** Returns the URL of a prefix of the bucket, through the proxy. */
  urlOf(prefix: string): string;
  /** Starts a cluster. The name is that of the directory with its logs. */
  startNode(name: string, options?: NodeOptions): Promise<Cluster>;
}

/** Starts MinIO with an empty bucket. */
export async function startStore(options: StoreOptions): Promise<Store> {
  const { directory, minioParent = directory, mode, signal } = options;
  if (!hasMinio()) throw new Error(NO_MINIO);
  await using starting = new AsyncDisposableStack();
  // The directory of a failed run is kept, and would otherwise hold many gigabytes.
  const remove = (path: string) => rmSync(path, { recursive: true, force: true });
  const minioDirectory = starting.adopt(join(minioParent, "minio"), remove);
  const minio = await startMinio(minioDirectory, { niceness: mode.kind === "discard" ? 19 : 0 });
  starting.defer(() => minio.stop());
  Object.assign(process.env, minio.environment);
  // A session token of the user's would not match MinIO's key.
  delete process.env.AWS_SESSION_TOKEN;
  delete process.env.AWS_PROFILE;
  const proxy = await startStoreProxy(minio.endpoint, mode);
  starting.defer(() => proxy.stop());
  const running = starting.move();

  const urlOf = (prefix: string) => `s3://${BUCKET}/${prefix}?endpoint=${proxy.endpoint}`;
  const startNode: Store["startNode"] = async (name, { prefix = name, settings = [], command, nodeCount = 1 } = {}) => {
    const backup = prefix === null ? [] : [`remote.storage.url=${urlOf(prefix)}`];
    const cluster = await startChronikCluster({
      directory: join(directory, "nodes", name),
      nodeCount,
      settings: () => [...backup, ...(options.settings ?? []), ...settings],
      command,
      signal,
    });
    running.defer(async () => {
      await cluster.killAll();
      for (const nodeId of cluster.nodeIds) remove(join(cluster.directory, `node-${nodeId}`));
    });
    return cluster;
  };
  return { minio, proxy, signal, urlOf, startNode, [Symbol.asyncDispose]: () => running.disposeAsync() };
}
