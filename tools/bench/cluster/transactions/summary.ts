import { formatRow } from "../../shared/output.ts";
import { median } from "../../shared/statistics.ts";
import type { Turn } from "./load.ts";

/** Medians of all turns of a cluster. */
export interface Row {
  readonly target: string;
  readonly producers: number;
  readonly transactionsPerSecond: number;
  readonly medianMs: number;
  readonly cpuMs: number;
  /** Median ratio of the first cluster's throughput to this one's. Null for the first cluster. */
  readonly ratio: number | null;
}

/** @param first The baseline cluster. */
export function summarize(turns: readonly Turn[], first: string): Row[] {
  const loads = [...new Set(turns.map(({ producers }) => producers))];
  const targets = [...new Set(turns.map(({ target }) => target))];
  targets.sort((a, b) => Number(b === first) - Number(a === first));
  return loads.flatMap((producers) => {
    const of = (target: string) => turns.filter((turn) => turn.target === target && turn.producers === producers);
    return targets.map((target) => {
      const own = of(target);
      const ratios = of(first).map((turn, round) => turn.transactionsPerSecond / own[round]!.transactionsPerSecond);
      return {
        target,
        producers,
        transactionsPerSecond: median(own.map((turn) => turn.transactionsPerSecond)),
        medianMs: median(own.map((turn) => turn.medianMs)),
        cpuMs: median(own.map((turn) => turn.cpuMs)),
        ratio: target === first ? null : median(ratios),
      };
    });
  });
}

export function formatTable(rows: readonly Row[]): string {
  const [first] = rows;
  const lines = rows.map(({ target, producers, transactionsPerSecond, medianMs, cpuMs, ratio }) => {
    const numbers = [String(producers), transactionsPerSecond.toFixed(1), medianMs.toFixed(1), cpuMs.toFixed(1)];
    const compared = ratio === null ? "" : `${first!.target} does × ${ratio.toFixed(2)}`;
    return `${formatRow([target, ...numbers], 24, 13)}  ${compared}`;
  });
  const titles = ["", "producers", "per second", "ms each", "ms of CPU"];
  return [formatRow(titles, 24, 13), ...lines].join("\n");
}
