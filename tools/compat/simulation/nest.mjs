// Measures the entry point of a NestJS service, which is loaded again at every start of its process.
import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { runCommand } from "../../docs/examples/steps.mjs";

const REPEATED_SEEDS = 5;
const MEBIBYTE = 2 ** 20;

export async function checkNest(steps, project, count) {
  const run = async (seeds) => {
    await runCommand(`node --expose-gc nest/run.mjs nest.json ${seeds.join(" ")}`, project);
    return JSON.parse(readFileSync(join(project, "nest.json"), "utf8"));
  };
  await steps.try(`a NestJS service passes ${count} seeds, which repeat in a fresh process`, async () => {
    const runs = await run(Array.from({ length: count }, (_, index) => index + 1));
    const times = runs.map(({ elapsedMs }) => Math.round(elapsedMs)).sort((one, other) => one - other);
    console.log(`           per seed: median ${times[count >> 1]} ms, maximum ${times.at(-1)} ms`);
    for (const share of [0.1, 0.5, 1]) {
      const { seed, heapUsed, rss } = runs[Math.ceil(share * count) - 1];
      const [heap, resident] = [heapUsed, rss].map((bytes) => Math.round(bytes / MEBIBYTE));
      console.log(`           after seed ${seed}: heap ${heap} MiB, resident ${resident} MiB`);
    }
    const last = runs.slice(-REPEATED_SEEDS).reverse();
    const traces = (list) => list.map(({ seed, trace }) => ({ seed, trace }));
    assert.deepEqual(traces(await run(last.map(({ seed }) => seed))), traces(last));
  });
}
