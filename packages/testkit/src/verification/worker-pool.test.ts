import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, expect, test } from "vitest";
import { WorkerPool } from "./worker-pool.ts";

const directory = mkdtempSync(join(tmpdir(), "chronik-pool-"));
const file = join(directory, "worker.mjs");
writeFileSync(
  file,
  `export default ({ number }) => {
     if (number === 3) process.exit(7);
     if (number === 8) throw new Error("eight");
     while (number === 4);
     return number * 10;
   };`,
);
afterAll(() => rmSync(directory, { recursive: true }));

function poolOf(
  numbers: number[],
  { jobs, stopAt = -1, taskMsMax = 100_000 }: { jobs: number; stopAt?: number; taskMsMax?: number },
) {
  const results = new Map<number, number>();
  const lost = new Map<number, string>();
  const pool = new WorkerPool<{ number: number }, number>({
    file,
    jobs,
    taskMsMax,
    next() {
      const number = numbers.shift();
      return number === undefined ? undefined : { number };
    },
    onResult({ number }, result) {
      results.set(number, result);
      if (number === stopAt) pool.stop();
    },
    onLost: ({ number }, why) => lost.set(number, why),
  });
  return { pool, results, lost };
}

test("every task completes once, with any number of threads", async () => {
  const { pool, results, lost } = poolOf([1, 2, 5, 6, 7], { jobs: 2 });
  await pool.run();
  expect([...results].sort(([a], [b]) => a - b)).toEqual([1, 2, 5, 6, 7].map((number) => [number, number * 10]));
  expect(lost.size).toBe(0);
});

test("a task that ends its thread or throws is lost, but later tasks are not", async () => {
  const { pool, results, lost } = poolOf([1, 3, 8, 2], { jobs: 1 });
  await pool.run();
  expect([...results.keys()]).toEqual([1, 2]);
  expect([...lost]).toEqual([
    [3, expect.stringContaining("exited with code: 7")],
    [8, expect.stringContaining("Error: eight")],
  ]);
});

test("a task that never finishes is lost", async () => {
  const { pool, lost } = poolOf([4], { jobs: 1, taskMsMax: 100 });
  await pool.run();
  expect([...lost]).toEqual([[4, "timed out after 0.1 s"]]);
});

test("no task starts after the pool is stopped", async () => {
  const { pool, results } = poolOf([1, 2, 5, 6], { jobs: 1, stopAt: 2 });
  await pool.run();
  expect([...results.keys()]).toEqual([1, 2]);
});
