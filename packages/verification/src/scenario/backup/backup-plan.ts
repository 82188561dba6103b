import { SeededRandom } from "@chronik/wal/testing";
import { type BackupKnobs, mayLoseRecords, type Plan } from "../plan.ts";

/**
 * A quarter of the plans back the cluster up, as do all in which state expires. The sizes are small enough that chains
 * get several levels of pages.
 */
export function withBackup(plan: Plan): Plan {
  const random = new SeededRandom(Math.imul(plan.seed, 0x45d9f3b1));
  const expires = plan.knobs.expiry !== undefined;
  if (!random.chance(1 / 4) && !expires) return plan;
  const backup: BackupKnobs = {
    ageMsMax: random.pick([300, 900, 3000]),
    retentionMs: random.pick(expires ? [1500, 8000] : [1500, 20_000, 20_000]),
    spanBytes: random.pick(expires ? [2000, 50_000] : [200, 2000, 50_000]),
    fanOut: random.pick([2, 3, 8]),
    latencyMs: random.pick([1, 10, 60]),
    faultPercent: random.pick([0, 2, 10]),
    outageMs: random.pick([0, 0, 1000]),
    ...(random.chance(0.7) && !plan.knobs.compacted && { localBytes: random.pick([0, 1000]) }),
    ...(random.chance(0.6) && !mayLoseRecords(plan.knobs) && { deletesTopics: true }),
  };
  return { ...plan, knobs: { ...plan.knobs, backup } };
}

/**
 * The time limit for reading a whole log, and for each step of the final backup and restore. It is higher if each batch
 * takes its own request to a slow store.
 */
export function readLimitMs({ knobs: { backup }, healMs }: Plan): number {
  return backup?.spanBytes === 200 && backup.latencyMs === 60 ? 10 * healMs : healMs;
}

export function tieringConfigs({
  backup,
  retention,
}: Pick<Plan["knobs"], "backup" | "retention">): Record<string, string> {
  if (backup?.localBytes === undefined) return {};
  const bytes = retention.sizeBytes < 0 ? backup.localBytes : Math.min(backup.localBytes, retention.sizeBytes);
  return { "remote.storage.enable": "true", "local.retention.bytes": `${bytes}` };
}
