// Runs the NestJS service with the given seeds, and writes the trace, the time and the memory of each to a file.
import { writeFileSync } from "node:fs";
import { atLeastOnce, simulate } from "@chronik/simulator";

const [file, ...seeds] = process.argv.slice(2);
const input = Array.from({ length: 30 }, (_, n) => ({ key: `p${n}`, value: JSON.stringify({ id: `p${n}` }) }));
/** The first run of each seed. The simulator repeats some seeds, to detect nondeterminism. */
const measurements = new Map();
let current;

function measure(next) {
  const endMs = performance.now();
  globalThis.gc();
  const { heapUsed, rss } = process.memoryUsage();
  if (current !== undefined && !measurements.has(current.seed)) {
    measurements.set(current.seed, { elapsedMs: endMs - current.startMs, heapUsed, rss });
  }
  current = { seed: next?.seed, startMs: performance.now() };
}

const { runs } = await simulate({
  seeds: seeds.map(Number),
  processes: { payments: { entry: "nest/service.mjs" } },
  topics: { payments: { input } },
  postgres: {},
  beforeRun: measure,
  async check({ records, sql }) {
    atLeastOnce(records("payments"), await sql("select id from payments"), { outputId: ({ id }) => id });
  },
});
measure();
writeFileSync(file, JSON.stringify(runs.map(({ seed, trace }) => ({ seed, trace, ...measurements.get(seed) }))));
