import { median } from "../../shared/statistics.ts";
import type { Turn, WarmUp } from "./results.ts";
import { BUSY_CORES, REPEATS_MAX, STOLEN_MAX } from "./rules.ts";

/** An idle server that uses more than this fraction of a core noticeably slows the measured one. */
const IDLE_CORES_MAX = 0.1;

/** Returns one sentence for each reason to doubt a result. */
export function listCaveats(turns: readonly Turn[], warmUps: readonly WarmUp[]): string[] {
  const unsettled = warmUps
    .filter(({ isSettled }) => !isSettled)
    .map((each) => `${each.case}: ${each.contender} had not settled after ${each.results.length} warm-up turns`);
  const stolen = turns
    .filter((turn) => turn.stolen > STOLEN_MAX)
    .map(
      (turn) => `${turn.case}: ${percent(turn.stolen)} CPU steal for ${turn.contender} after ${REPEATS_MAX} repeats`,
    );
  const busy = warmUps.flatMap(({ case: name, contender }) => {
    const cores = median(turns.flatMap((turn) => (turn.case === name ? (turn.idleCores?.[contender] ?? []) : [])));
    return cores > IDLE_CORES_MAX ? [`${name}: ${contender} used ${percent(cores)} of a core while idle`] : [];
  });
  const limited = warmUps.flatMap(({ case: name, contender }) => {
    const own = turns.filter((turn) => turn.case === name && turn.contender === contender);
    const cores = median(own.flatMap(({ generatorCores }) => generatorCores ?? []));
    return cores >= BUSY_CORES ? [`${name}: the load generator used ${percent(cores)} of a core for ${contender}`] : [];
  });
  return [...unsettled, ...stolen, ...busy, ...limited];
}

function percent(share: number): string {
  return `${(share * 100).toFixed(0)}%`;
}
