import { median } from "../../shared/statistics.ts";
import type { Case, Unit } from "./cases.ts";
import type { Latency } from "./open-loop.ts";
import { STOLEN_MAX } from "./rules.ts";

/** One contender's result in one round. */
export interface Turn {
  readonly case: string;
  readonly contender: string;
  readonly value: number;
  /** CPU seconds per gigabyte. */
  readonly cpuSPerGb: number;
  /** Fraction of CPU time stolen by the hypervisor. */
  readonly stolen: number;
  /** Average number of cores that each other contender used during the turn, by name. */
  readonly idleCores?: Readonly<Record<string, number>>;
  readonly latency?: Latency;
}

/** One contender's warm-up for one case. */
export interface WarmUp {
  readonly case: string;
  readonly contender: string;
  /** The value of each round, or its median latency for an open-loop latency case. */
  readonly results: readonly number[];
  readonly isSettled: boolean;
}

/** A cluster that was started for the cases. */
export interface Started {
  readonly name: string;
  readonly nodes: number;
  /** Partition count of its largest topic. */
  readonly partitions: number;
  /** Time from starting the first process until the topics existed. */
  readonly readyMs: number;
  /** Sum of the nodes' peak memory. */
  readonly memoryBytes: number;
}

export interface Row {
  readonly case: string;
  readonly unit: Unit;
  readonly contenders: readonly {
    readonly name: string;
    readonly median: number;
    readonly least: number;
    readonly most: number;
    readonly cpuSPerGb: number;
    /** Median of the rounds. */
    readonly stolen: number;
    /** The first contender's median divided by this one's. */
    readonly ratio: number;
  }[];
}

export function summarize(cases: readonly Case[], turns: readonly Turn[]): Row[] {
  return cases.flatMap(({ name, unit }) => {
    const own = turns.filter((turn) => turn.case === name);
    const names = [...new Set(own.map(({ contender }) => contender))];
    if (names.length === 0) return [];
    const of = (contender: string) => own.filter((turn) => turn.contender === contender);
    const first = median(of(names[0]!).map(({ value }) => value));
    const contenders = names.map((contender) => {
      const values = of(contender).map(({ value }) => value);
      const middle = median(values);
      return {
        name: contender,
        median: middle,
        least: Math.min(...values),
        most: Math.max(...values),
        cpuSPerGb: median(of(contender).map(({ cpuSPerGb }) => cpuSPerGb)),
        stolen: median(of(contender).map(({ stolen }) => stolen)),
        ratio: first / middle,
      };
    });
    return [{ case: name, unit, contenders }];
  });
}

export function formatTable(rows: readonly Row[]): string {
  return rows
    .flatMap((row) => [
      `${row.case}, ${row.unit}`,
      ...row.contenders.map(({ name, median: middle, least, most, cpuSPerGb, stolen, ratio }, index) => {
        const range = `${rounded(least)}–${rounded(most)}`;
        const cost = Number.isNaN(cpuSPerGb) ? "" : `${cpuSPerGb.toFixed(1)} s CPU/GB`;
        const compared = index === 0 ? "" : `x ${ratio.toFixed(2)}`;
        const doubt = stolen > STOLEN_MAX ? `  (${(stolen * 100).toFixed(0)} % CPU steal)` : "";
        const figures = `${rounded(middle).padStart(8)}${range.padStart(16)}${cost.padStart(18)}`;
        return `  ${name.padEnd(30)}${figures}${compared.padStart(10)}${doubt}`;
      }),
    ])
    .join("\n");
}

function rounded(value: number): string {
  return value.toFixed(value < 10 ? 1 : 0);
}
