/* A case has one line in the table for each of its figures. */
import { PACED_RECORD_BYTES } from "./paced.ts";
import type { Turn } from "./results.ts";

const CEILING_CORES = 8;

/**
 * Calculates the MB/s at which the event loops or all cores would be saturated, if each node had a host of its own.
 * It assumes that the CPU time per byte stays the same, and ignores the disk and the network.
 */
function ceilingOf({ cpuSPerGb, eventLoopShare = 0 }: Turn, nodes: number): number {
  return (1000 * nodes * Math.min(CEILING_CORES, 1 / eventLoopShare)) / cpuSPerGb;
}

export const FIGURES = {
  "MB/s": ({ value }) => value,
  "CPU s per GB delivered": ({ value }) => value,
  "CPU s/GB": ({ cpuSPerGb }) => cpuSPerGb,
  "CPU µs per record": ({ cpuUsPerRecord = Number.NaN }) => cpuUsPerRecord,
  "median, ms": ({ latency }) => latency!.p50,
  "p99, ms": ({ latency }) => latency!.p99,
  "CPU ms per request": ({ cpuSPerGb }) => (cpuSPerGb * PACED_RECORD_BYTES) / 1e6,
  "operations/s": ({ value }) => value,
  "CPU ms per operation": ({ cpuMsPerOperation = Number.NaN }) => cpuMsPerOperation,
  "% of a core": ({ value }) => value,
  "collector, % of CPU": ({ collectorShare = Number.NaN }) => 100 * collectorShare,
  "event loop, % of CPU": ({ eventLoopShare = Number.NaN }) => 100 * eventLoopShare,
  "calculated ceiling on 8 cores, MB/s": ceilingOf,
} satisfies Record<string, (turn: Turn, nodes: number) => number>;

export type Figure = keyof typeof FIGURES;
/** A bound on the figure of the subject, by default Chronik, divided by that of the reference if there is one. */
export type Target = readonly [relation: "≤" | "≥", bound: number, reference?: string | undefined, subject?: string];
/** It is enough to meet one of the targets. */
export type Line = readonly [figure: Figure, ...targets: Target[]];
