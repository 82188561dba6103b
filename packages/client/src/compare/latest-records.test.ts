import { encodeBatch, type FetchRequest, fetch } from "@chronik/kafka-protocol";
import { expect, it } from "vitest";
import { FakeCluster } from "../testing/fake-cluster.ts";
import type { LogRange } from "./committed-log.ts";
import { mapBoth } from "./comparison.ts";
import { findDifferingKey } from "./latest-records.ts";

/** A record as `key=value`, a tombstone as `key`, or null for an offset that compaction has emptied. */
type Log = readonly (string | null)[];

async function serve(log: Log, end: number): Promise<LogRange> {
  const batches = log.map((text, baseOffset) => {
    const [key, value] = text?.split("=").map((each) => Buffer.from(each)) ?? [];
    const records = key === undefined ? [] : [{ key, value: value ?? null, timestamp: 0 }];
    return encodeBatch({ baseOffset, lastOffsetDelta: 0, records });
  });
  const fake = await FakeCluster.start(1);
  fake.nodes[0]!.handlers.set(fetch, ({ topics }: FetchRequest) => {
    const records = Buffer.concat(batches.slice(topics[0]!.partitions[0]!.fetchOffset));
    return { responses: [{ topic: "t", partitions: [{ partitionIndex: 0, records }] }] };
  });
  return { cluster: fake.client(), leader: 1, topic: "t", partition: 0, start: 0, end, onBytes: () => {} };
}

/** Compares up to the end of the first log. */
async function compare(first: Log, other: Log, keysMax?: number) {
  const ranges = { first: await serve(first, first.length), other: await serve(other, first.length) };
  const appended = mapBoth(ranges, (range, side) => ({
    ...range,
    start: range.end,
    end: { first, other }[side].length,
  }));
  return findDifferingKey({ ranges, isExpired: () => false, findAppended: async () => appended }, keysMax);
}

it("treats a tombstone like an absent key", async () => {
  expect(await compare(["a=1", "a", "b=1"], [null, null, "b=1"])).toBeNull();
});

it("finds a value whose tombstone is missing", async () => {
  expect(await compare(["a=1", "a", "b=1"], ["a=1", null, "b=1"])).toEqual({ side: "other", offset: 0 });
});

it("accepts a value that a record after the range has replaced", async () => {
  expect(await compare(["a=1", "b=1"], [null, "b=1", "a=2"])).toBeNull();
});

it("finds every key if there are more than fit in memory", async () => {
  const log = Array.from({ length: 12 }, (_, key) => `${key}=1`) as Log;
  expect(await compare(log, log, 3)).toBeNull();
  for (const offset of log.keys()) {
    expect(await compare(log, log.with(offset, null), 3)).toEqual({ side: "first", offset });
  }
});
