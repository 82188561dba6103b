// Measures the entry point of a NestJS service, which is loaded again at every start of its process.
import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { runCommand, type Steps } from "../../docs/examples/steps.ts";

const REPEATED_SEEDS = 5;
const MEBIBYTE = 2 ** 20;
/** Printed for comparison only, because the time depends on the machine and its load. */
const TARGET_MS = 2000;
/** Caches and compiled code fill during the first seeds, so fewer seeds than this show no trend. */
const SEEDS_MIN = 30;
/** A start that is never released retains its whole module graph, which takes several MiB. */
const GROWTH_BYTES_PER_SEED_MAX = 256 * 1024;
/** Bounds the growth in a long run, in which a smaller leak stands out from the noise. */
const GROWTH_BYTES_MAX = 8 * MEBIBYTE;

/** What `project/nest/run.mjs` records for each seed. */
interface SeedRun {
  readonly seed: number;
  readonly trace: string;
  readonly elapsedMs: number;
  readonly heapUsed: number;
  readonly rss: number;
}

/** Compares the last two thirds of the seeds by their smallest heaps, which a late garbage collection does not affect. */
function requireFlatHeap(runs: readonly SeedRun[]): void {
  const third = Math.floor(runs.length / 3);
  const floorOf = (list: readonly SeedRun[]) => Math.min(...list.map(({ heapUsed }) => heapUsed));
  const growth = floorOf(runs.slice(-third)) - floorOf(runs.slice(-2 * third, -third));
  const text = `the heap changed by ${(growth / MEBIBYTE).toFixed(1)} MiB in the last ${third} seeds`;
  console.log(`           ${text}`);
  assert.ok(growth <= Math.min(GROWTH_BYTES_MAX, third * GROWTH_BYTES_PER_SEED_MAX), `memory is not flat: ${text}`);
}

export async function checkNest(steps: Steps, project: string, seedCount: number): Promise<void> {
  const count = Math.max(seedCount, SEEDS_MIN);
  const run = async (seeds: readonly number[]): Promise<SeedRun[]> => {
    await runCommand(`node --expose-gc nest/run.mjs nest.json ${seeds.join(" ")}`, project);
    return JSON.parse(readFileSync(join(project, "nest.json"), "utf8"));
  };
  await steps.try(
    `a NestJS service passes ${count} seeds with a flat heap, and they repeat in a fresh process`,
    async () => {
      const runs = await run(Array.from({ length: count }, (_, index) => index + 1));
      const times = runs.map(({ elapsedMs }) => Math.round(elapsedMs)).sort((one, other) => one - other);
      console.log(
        `           per seed: median ${times[count >> 1]} ms (target: ${TARGET_MS} ms), maximum ${times.at(-1)} ms`,
      );
      for (const share of [0.1, 0.5, 1]) {
        const { seed, heapUsed, rss } = runs[Math.ceil(share * count) - 1]!;
        const [heap, resident] = [heapUsed, rss].map((bytes) => Math.round(bytes / MEBIBYTE));
        console.log(`           after seed ${seed}: heap ${heap} MiB, resident ${resident} MiB`);
      }
      requireFlatHeap(runs);
      const last = runs.slice(-REPEATED_SEEDS).reverse();
      const traces = (list: readonly SeedRun[]) => list.map(({ seed, trace }) => ({ seed, trace }));
      assert.deepEqual(traces(await run(last.map(({ seed }) => seed))), traces(last));
    },
  );
}
