/** Times the pages and lookups with which an operator finds a delayed job. */
import { randomInt, randomUUID } from "node:crypto";
import { median } from "../shared/statistics.ts";
import type { QueueClient } from "./system.ts";

export const PAGE_JOBS = 100;
const SAMPLES = 21;

interface Timing {
  readonly medianMs: number;
  readonly slowestMs: number;
}

export type ReadTimes = Readonly<Record<"firstPage" | "deepPage" | "hit" | "miss", Timing>>;

/** `ids` are those of some of the `count` delayed jobs. No read is repeated to warm up, so the slowest may be cold. */
export async function measureReads(client: QueueClient, count: number, ids: readonly string[]): Promise<ReadTimes> {
  // Opens the connections.
  await client.countDelayed();
  const timePage = async (position: number) => {
    const read = await client.seekDelayed(position);
    const expected = Math.min(PAGE_JOBS, count - position);
    return time(`the size of the page at ${position}`, expected, async () => (await read(PAGE_JOBS)).length);
  };
  return {
    firstPage: await timePage(0),
    hit: await time("whether a delayed job is found", true, () => client.hasJob(ids[randomInt(ids.length)]!)),
    miss: await time("whether an unknown id is found", false, () => client.hasJob(randomUUID())),
    deepPage: await timePage(Math.floor(0.9 * count)),
  };
}

async function time<Result>(what: string, expected: Result, read: () => Promise<Result>): Promise<Timing> {
  const times: number[] = [];
  for (let sample = 0; sample < SAMPLES; sample++) {
    const startMs = performance.now();
    const result = await read();
    times.push(performance.now() - startMs);
    if (result !== expected) throw new Error(`${what} is ${result}, expected ${expected}`);
  }
  return { medianMs: median(times), slowestMs: Math.max(...times) };
}
