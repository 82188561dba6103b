/* A case has one line in the table for each of its figures. */
import { PACED_RECORD_BYTES } from "./paced.ts";
import type { Turn } from "./results.ts";

export const FIGURES = {
  "MB/s": ({ value }) => value,
  "CPU s per GB delivered": ({ value }) => value,
  "CPU s/GB": ({ cpuSPerGb }) => cpuSPerGb,
  "CPU µs per record": ({ cpuUsPerRecord = Number.NaN }) => cpuUsPerRecord,
  "median, ms": ({ latency }) => latency!.p50,
  "p99, ms": ({ latency }) => latency!.p99,
  "CPU ms per request": ({ cpuSPerGb }) => (cpuSPerGb * PACED_RECORD_BYTES) / 1e6,
  "% of a core": ({ value }) => value,
  "collector, % of CPU": ({ collectorShare = Number.NaN }) => 100 * collectorShare,
} satisfies Record<string, (turn: Turn) => number>;

export type Figure = keyof typeof FIGURES;
/** A bound on the figure of the subject, by default Chronik, divided by that of the reference if there is one. */
export type Target = readonly [relation: "≤" | "≥", bound: number, reference?: string, subject?: string];
export type Line = readonly [figure: Figure, target?: Target];
