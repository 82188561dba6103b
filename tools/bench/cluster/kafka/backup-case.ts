import { execFileSync } from "node:child_process";
import { join } from "node:path";
import { findChronik } from "../../../../packages/chaos-cli/src/chronik-command.ts";
import { formatNumber } from "../../shared/output.ts";
import { median } from "../../shared/statistics.ts";
import { type BackupSystem, backupSettings, compareBackup, THROUGHPUT, withStore } from "../backup-turns.ts";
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
      const cluster = await clusters.start(`on-${index}`, settings, { command: findChronik(path) });
      systems.push({ name, cluster, hasBackup: true });
    }
    systems.push({ name: BACKUP_OFF, cluster: await clusters.start("off", []), hasBackup: false });
    const results = await compareBackup(systems, THROUGHPUT, { proxy, seconds, rounds });
    const shared = { case: BACKUP_CASE, cpuSPerGb: Number.NaN, stolen: Number.NaN };
    const turns = systems.map(({ name, hasBackup }, index) => {
      const { median: value, uploadRates } = results[index]!;
      return { ...shared, contender: name, value, ...(hasBackup && { uploadRate: median(uploadRates) }) };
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

function supportsBackup(path: string): boolean {
  const [program, ...args] = findChronik(path);
  return /^\s+backup\b/m.test(execFileSync(program, [...args, "--help"], { encoding: "utf8" }));
}
