/* Compares nodes that back up to MinIO with one that does not, for `bench backup` and `bench kafka --headline`. */
import { execFile } from "node:child_process";
import { promisify } from "node:util";
import type { Cluster } from "../../../packages/chaos-cli/src/cluster.ts";
import { startMinio } from "../../minio.ts";
import { takeTurns } from "../shared/turns.ts";
import { prebuiltRequest, sendPrebuilt } from "./kafka/prebuilt.ts";
import { chronik, LocalClusters } from "./local-clusters.ts";
import { type StoreProxy, startStoreProxy } from "./store-proxy.ts";

export interface BackupSetup {
  readonly signal: AbortSignal;
  readonly proxy: StoreProxy;
  readonly clusters: LocalClusters;
}

export interface BackupSystem {
  readonly name: string;
  readonly cluster: Cluster;
  readonly hasBackup: boolean;
}

/** A load on the four partitions of the topic `load`. */
export interface BackupLoad {
  readonly unit: string;
  /**
   * Unmeasured turns, so that every upload that overlaps the measured turn is as large as under a steady load. An
   * upload of a saturated node lasts for most of a turn, so it may have begun in the previous one.
   */
  readonly leadTurns: number;
  run(cluster: Cluster, seconds: number): Promise<number>;
}

export interface BackupResult {
  readonly median: number;
  /** MB/s in each measured round. A comparison is too favorable if the node uploads much less than it receives. */
  readonly uploadRates: readonly number[];
}

export const THROUGHPUT: BackupLoad = {
  unit: "MB/s",
  leadTurns: 2,
  run: async (cluster, seconds) => {
    const request = prebuiltRequest("load", { partitions: [0, 1, 2, 3], batchBytes: 64_000 });
    return (await sendPrebuilt(cluster.address(1), request, seconds)) / 1e6;
  },
};

/** Runs `work` with MinIO behind a proxy that discards the uploaded records, and then kills its clusters. */
export async function withStore<Result>(
  { directory, store, signal }: { readonly directory: string; readonly store: string; readonly signal: AbortSignal },
  work: (setup: BackupSetup) => Promise<Result>,
): Promise<Result> {
  const minio = await startMinio(store, { niceness: 19 });
  Object.assign(process.env, minio.environment);
  const clusters = new LocalClusters(directory, signal);
  try {
    const proxy = await startStoreProxy(minio.endpoint, { kind: "discard" });
    return await work({ signal, proxy, clusters }).finally(() => {
      proxy.stop();
      return clusters.killAll();
    });
  } finally {
    await minio.stop();
  }
}

/** Returns the settings of a node that makes one restore point in each turn of this duration. */
export function backupSettings({ endpoint }: StoreProxy, prefix: string, seconds: number): string[] {
  const url = `s3://backups/${prefix}?endpoint=${endpoint}`;
  return [`remote.storage.url=${url}`, `remote.backup.max.age.ms=${Math.round(3000 * seconds)}`];
}

/** Returns a result for each system. */
export async function compareBackup(
  systems: readonly BackupSystem[],
  load: BackupLoad,
  { proxy, seconds, rounds }: { readonly proxy: StoreProxy; readonly seconds: number; readonly rounds: number },
): Promise<BackupResult[]> {
  const sides = systems.map((system) => ({ ...system, uploadRates: [] as number[] }));
  const medians = await takeTurns(sides, { rounds, unit: load.unit }, async ({ cluster, hasBackup, uploadRates }) => {
    await chronik(cluster, "topics create load --partitions 4");
    for (let turn = 0; turn < load.leadTurns; turn++) await load.run(cluster, seconds);
    const before = (await proxy.counts()).discardedBytes;
    const result = await load.run(cluster, seconds);
    uploadRates.push(((await proxy.counts()).discardedBytes - before) / 1e6 / seconds);
    await chronik(cluster, "topics delete load --yes");
    if (hasBackup) await chronik(cluster, "backup now");
    await promisify(execFile)("sync");
    return result;
  });
  return sides.map(({ uploadRates }, index) => ({ median: medians[index]!, uploadRates: uploadRates.slice(-rounds) }));
}
