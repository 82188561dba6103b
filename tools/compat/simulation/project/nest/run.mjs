// Runs the NestJS service with the given seeds, and writes the trace, the time and the memory of each to a file.
import { writeFileSync } from "node:fs";
import { atLeastOnce, simulate } from "@chronik/simulator";

const [file, ...seeds] = process.argv.slice(2);
const input = Array.from({ length: 30 }, (_, n) => ({ key: `p${n}`, value: JSON.stringify({ id: `p${n}` }) }));
const measurements = [];
let startMs;

function measure() {
  const elapsedMs = performance.now() - startMs;
  globalThis.gc();
  const { heapUsed, rss } = process.memoryUsage();
  if (startMs !== undefined) measurements.push({ elapsedMs, heapUsed, rss });
  startMs = performance.now();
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
writeFileSync(file, JSON.stringify(runs.map(({ seed, trace }, index) => ({ seed, trace, ...measurements[index] }))));
