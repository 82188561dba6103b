import { execFileSync } from "node:child_process";
import { join } from "node:path";
import { findChronik } from "../../../../packages/chaos-cli/src/chronik-command.ts";
import type { Cluster } from "../../../../packages/chaos-cli/src/cluster.ts";
import { formatNumber } from "../../shared/output.ts";
import { median } from "../../shared/statistics.ts";
import {
  type BackupLoad,
  type BackupSystem,
  backupSettings,
  compareBackup,
  THROUGHPUT,
  withStore,
} from "../backup-turns.ts";
import { collectorMsOf, withCollectorTrace } from "../collector.ts";
import { sumOf, watchOwnCores } from "../figures.ts";
import { BACKUP_OFF, CHRONIK } from "./ceilings.ts";
import type { Measured, MeasureOptions } from "./clusters.ts";

export const BACKUP_CASE = "1 node, requests of 4 x 64 KB with the backup on";

/** Measures this build and each baseline that has a backup with it on, and this build with it off. */
export function measureBackup(directory: string, options: MeasureOptions): Promise<Measured> {
  const { seconds, rounds, signal } = options;
  const baselines = options.baselines.filter(({ path }) => supportsBackup(path));
  return withStore({ directory, store: join(directory, "store"), signal }, async ({ proxy, clusters }) => {
    const systems: BackupSystem[] = [];
    for (const [index, { name, path }] of [{ name: CHRONIK, path: undefined }, ...baselines].entries()) {
      const settings = backupSettings(proxy, `on-${index}`, seconds);
      const cluster = await clusters.start(`on-${index}`, settings, { command: withCollectorTrace(findChronik(path)) });
      systems.push({ name, cluster, hasBackup: true });
    }
    const off = await clusters.start("off", [], { command: withCollectorTrace(findChronik(undefined)) });
    systems.push({ name: BACKUP_OFF, cluster: off, hasBackup: false });
    const costs: Cost[] = [];
    const results = await compareBackup(systems, recordingCosts(costs), { proxy, seconds, rounds });
    const shared = { case: BACKUP_CASE, cpuSPerGb: Number.NaN, stolen: Number.NaN };
    const turns = systems.map(({ name, cluster, hasBackup }, index) => {
      const { median: value, uploadRates } = results[index]!;
      // Each measured turn follows the lead turns of its round, and the first round is the warm-up.
      const measured = costs
        .filter((cost) => cost.cluster === cluster)
        .filter((_, turn) => (turn + 1) % (THROUGHPUT.leadTurns + 1) === 0)
        .slice(-rounds);
      const collectorShare = median(measured.map((cost) => cost.collectorShare));
      const generatorCores = median(measured.map((cost) => cost.generatorCores));
      return {
        ...shared,
        contender: name,
        value,
        collectorShare,
        generatorCores,
        ...(hasBackup && { uploadRate: median(uploadRates) }),
      };
    });
    const uploads = systems.flatMap(({ name, hasBackup }, index) => {
      return hasBackup ? `${name} ${results[index]!.uploadRates.map(formatNumber).join(", ")} MB/s` : [];
    });
    const notes = [
      "Backup: the warm-up is fixed, and a proxy discards the uploads, so the row excludes the object store's work",
      `Backup, uploaded in each round: ${uploads.join("; ")}`,
    ];
    return { turns, warmUps: [], clusters: [], notes };
  });
}

interface Cost {
  readonly cluster: Cluster;
  readonly collectorShare: number;
  readonly generatorCores: number;
}

/** Returns the throughput load, which also appends the cost of each turn to `costs`. */
function recordingCosts(costs: Cost[]): BackupLoad {
  return {
    ...THROUGHPUT,
    run: async (cluster, seconds) => {
      const cpuMs = (): number => sumOf(cluster.nodeIds, (nodeId) => cluster.usage(nodeId)?.cpuMs);
      const before = { collectorMs: collectorMsOf(cluster), cpuMs: cpuMs() };
      const ownCores = watchOwnCores();
      const rate = await THROUGHPUT.run(cluster, seconds);
      const generatorCores = ownCores();
      const collectorShare = (collectorMsOf(cluster) - before.collectorMs) / (cpuMs() - before.cpuMs);
      costs.push({ cluster, collectorShare, generatorCores });
      return rate;
    },
  };
}

function supportsBackup(path: string): boolean {
  const [program, ...args] = findChronik(path);
  return /^\s+backup\b/m.test(execFileSync(program, [...args, "--help"], { encoding: "utf8" }));
}
