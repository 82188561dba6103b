/** The environment of a case: MinIO, the proxy in front of it, and nodes that back up through the proxy. */
import { existsSync, readdirSync, rmSync } from "node:fs";
import { join } from "node:path";
import type { Command } from "../../../packages/chaos-cli/src/chronik-command.ts";
import type { Cluster } from "../../../packages/chaos-cli/src/cluster.ts";
import { hasMinio, NO_MINIO, startMinio } from "../../minio.ts";
import type { S3Server } from "../../s3-server.ts";
import { LocalClusters } from "../cluster/local-clusters.ts";
import { type ProxyMode, type StoreProxy, startStoreProxy } from "../cluster/store-proxy.ts";
import { formatInteger, formatMegabytes, formatNumber } from "../shared/output.ts";
import type { CaseContext } from "./case.ts";

export const NETWORK = { kind: "network", latencyMs: 80, failureRate: 0.01 } as const;
export const NETWORK_TEXT = `${NETWORK.latencyMs} ms to every request and fails ${100 * NETWORK.failureRate}%`;
export const BUCKET = "backups";
const NODE_SETTINGS = ["log.retention.check.interval.ms=1000", "offsets.topic.num.partitions=1"];

export interface NodeOptions {
  /** The prefix of the node's backup in the bucket. Default: the node's name. */
  readonly prefix?: string;
  /** Further settings, each as name=value. */
  readonly settings?: readonly string[];
  readonly command?: Command;
}

export interface Store {
  readonly minio: S3Server;
  readonly proxy: StoreProxy;
  readonly signal: AbortSignal;
  /** Returns the URL of a prefix of the bucket, through the proxy. */
  urlOf(prefix: string): string;
  /** Starts a single-node cluster. The name is that of the directory with its log. */
  startNode(name: string, options?: NodeOptions): Promise<Cluster>;
}

/** Runs `work` with an empty bucket. Afterward, stops all processes and deletes everything but the nodes' logs. */
export async function withStore(
  { directory, signal }: CaseContext,
  work: (store: Store) => Promise<void>,
  mode: ProxyMode = NETWORK,
): Promise<void> {
  if (!hasMinio()) throw new Error(NO_MINIO);
  const minio = await startMinio(join(directory, "minio"));
  Object.assign(process.env, minio.environment);
  // A session token of the user's would not match MinIO's key.
  delete process.env.AWS_SESSION_TOKEN;
  delete process.env.AWS_PROFILE;
  const clusters = new LocalClusters(join(directory, "nodes"), signal);
  let proxy: StoreProxy | undefined;
  try {
    proxy = await startStoreProxy(minio.endpoint, mode);
    const { endpoint } = proxy;
    const urlOf = (prefix: string) => `s3://${BUCKET}/${prefix}?endpoint=${endpoint}`;
    const startNode: Store["startNode"] = (name, { prefix = name, settings = [], ...options } = {}) =>
      clusters.start(name, [`remote.storage.url=${urlOf(prefix)}`, ...NODE_SETTINGS, ...settings], options);
    await work({ minio, proxy, signal, urlOf, startNode });
    await printTraffic(proxy);
  } finally {
    await clusters.killAll();
    proxy?.stop();
    await minio.stop();
    removeData(directory);
  }
}

/** Shuts the node down. @throws Error if it does not exit cleanly. */
export async function stopNode(node: Cluster): Promise<void> {
  const [failure] = await node.stop();
  if (failure !== undefined) throw new Error(`${failure} did not shut down cleanly; see its log in ${node.directory}`);
}

/** Restarts the node, which empties its cache, and waits until it leads the topics. */
export async function restartNode(node: Cluster, topics: readonly { readonly name: string }[]): Promise<void> {
  await stopNode(node);
  await node.start();
  for (const { name } of topics) await node.waitForSync(name);
}

async function printTraffic(proxy: StoreProxy): Promise<void> {
  const { requestsByKind, faults, downloadedBytes, uploadedBytes, cpuMs } = await proxy.counts();
  const kinds = Object.entries(requestsByKind).map(([kind, count]) => `${formatInteger(count)} ${kind}`);
  const bytes = `${formatMegabytes(downloadedBytes)} down, ${formatMegabytes(uploadedBytes)} up`;
  console.error(`proxy: ${kinds.join(", ")}; ${faults} failed; ${bytes}; ${formatNumber(cpuMs / 1000)} s of CPU`);
}

/** The directory of a failed run is kept, and would otherwise hold many gigabytes. */
function removeData(directory: string): void {
  const nodes = join(directory, "nodes");
  const names = existsSync(nodes) ? readdirSync(nodes) : [];
  for (const path of [join(directory, "minio"), ...names.map((name) => join(nodes, name, "node-1"))]) {
    rmSync(path, { recursive: true, force: true });
  }
}
