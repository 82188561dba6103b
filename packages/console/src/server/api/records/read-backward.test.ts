import { nodeClock } from "@chronik/common";
import { expect, onTestFinished, test, vi } from "vitest";
import { type CreateScan, readBackward } from "./read-backward.ts";
import type { ReadOptions } from "./read-forward.ts";

/** The time, and the timestamps in each partition. */
const world = { nowMs: 0, logs: [] as number[][] };

/** Takes a millisecond for each record. */
const createScan: CreateScan = (ranges, { untilMs, visit }) => ({
  count: 0,
  gaps: [],
  leaderless: [],
  async run() {
    for (const range of ranges) {
      for (; range.offset < range.end && world.nowMs < untilMs; world.nowMs++) {
        const offset = range.offset++;
        const timestamp = world.logs[range.partition]![offset];
        visit(range, { offset, timestamp, key: null, value: null, headers: [] } as never);
      }
    }
  },
});

test.each([
  ["rare", 997, 20],
  ["frequent", 13, 50],
])("pages through %s matches in busy and quiet partitions without gaps", async (_, every, limit) => {
  const clock = vi.spyOn(nodeClock, "monotonicMs").mockImplementation(() => world.nowMs);
  onTestFinished(() => clock.mockRestore());
  world.logs = [[], [], [], []];
  const isMatch = (time: number) => time % every === 0;
  const times = Array.from({ length: 10_000 }, (_, time) => time);
  for (const time of times) world.logs[isMatch(time) ? time % 4 : time % 10 === 0 ? 1 : 0]!.push(time);
  let ranges = world.logs.map(({ length }, partition) => ({ partition, start: 0, offset: length }));
  const shown: (number | null)[] = [];
  let pages = 0;
  for (; ranges.length > 0; pages++) {
    const matches: ReadOptions["matches"] = ({ timestamp }) => isMatch(timestamp);
    const page = await readBackward(ranges, { limit, matches, untilMs: world.nowMs + 1000 } as ReadOptions, createScan);
    shown.push(...page.records.map(({ timestampMs }) => timestampMs).reverse());
    ranges = [...page.offsets].flatMap(([partition, offset]) => (offset > 0 ? [{ partition, start: 0, offset }] : []));
  }
  expect(shown).toEqual(times.filter(isMatch).reverse());
  expect(pages).toBeLessThan(25);
});
