/**
 * The bucket of a cluster that has written 1 TB to 200 partitions in a year, with the default settings and
 * `retention.ms=-1`. `year-model.ts` says what is modeled. Running every round in full would take hours, so:
 *
 * - The first 355 days are written as segments only, because their packs and points would have been deleted.
 * - The next eight days have coarse rounds, which leave nearly the same objects once their points are thinned. They
 *   are needed because points are kept for seven days, and the oldest refers to packs that are up to two days older.
 * - The last two days have full rounds. One sweep catches up between them, and the last day is measured with its four
 *   sweeps.
 *
 * The time of a sweep is that of its requests. It includes neither CPU time nor the transfer of bytes.
 */
import { setImmediate as nextTurn } from "node:timers/promises";
import { Sweeper } from "../../../packages/backup/src/sweep/sweeper.ts";
import { formatInteger } from "../shared/output.ts";
import type { CaseContext } from "./case.ts";
import { DAY_MS, type Detail, type Requests, YearModel } from "./year-model.ts";

const DAYS = { total: 365, coarse: 8, full: 2, month: 30 };
const SWEEPS_PER_DAY = 4;

export async function year({ signal, report }: CaseContext): Promise<void> {
  const model = new YearModel((DAYS.total - DAYS.coarse - DAYS.full) * DAY_MS);
  const advance = async (sweepIntervals: number, detail: Detail) => {
    for (let count = 0; count < sweepIntervals; count++) {
      await nextTurn();
      signal.throwIfAborted();
      model.runRounds(DAY_MS / SWEEPS_PER_DAY, detail);
    }
  };
  const sweeper = new Sweeper(0);
  await advance(DAYS.coarse * SWEEPS_PER_DAY, "coarse");
  await advance((DAYS.full - 1) * SWEEPS_PER_DAY, "full");
  model.sweep(sweeper);
  model.startCounting();
  const sweepsMs: number[] = [];
  let peak = measureBucket(model);
  for (let count = 0; count < SWEEPS_PER_DAY; count++) {
    await advance(1, "full");
    peak = measureBucket(model);
    sweepsMs.push(model.sweep(sweeper));
  }
  const day: Requests = { ...model.requests };
  const least = measureBucket(model);

  const counts = Object.entries(peak.counts).map(([directory, count]) => `${formatInteger(count)} in ${directory}`);
  report({
    measure: "objects before a sweep",
    value: peak.objects,
    unit: "",
    target: { atMost: 100_000 },
    figures: `${counts.join(", ")}; ${formatInteger(least.objects)} after a sweep`,
  });
  report({
    measure: "daily cleanup",
    value: sweepsMs.reduce((sum, ms) => sum + ms) / 60_000,
    unit: " min",
    target: { atMost: 5 },
    figures: `sweeps of ${sweepsMs.map((ms) => formatInteger(ms / 1000)).join(", ")} s, ${formatInteger(day.delete)} deletions`,
  });
  const monthly = (kind: string, daily: number, figures: string) =>
    report({ measure: `${kind} requests in a month`, value: daily * DAYS.month, unit: "", target: null, figures });
  monthly("PUT and LIST", day.put + day.list, `${formatInteger(day.list)} a day are LIST`);
  monthly("GET", day.get, `${formatInteger(day.readBack)} a day read back blocks`);
  monthly("DELETE", day.delete, "by the sweeps");
}

function measureBucket({ store }: YearModel) {
  const keys = store.keys();
  const counts: Record<string, number> = {};
  for (const key of keys) {
    const directory = key.slice(0, key.indexOf("/") + 1);
    counts[directory] = (counts[directory] ?? 0) + 1;
  }
  return { objects: keys.length, counts };
}
