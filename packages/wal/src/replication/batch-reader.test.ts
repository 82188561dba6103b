import { describe, expect, test } from "vitest";
import type { WalError } from "../errors.ts";
import { BatchReader } from "./batch-reader.ts";
import { decodeBatches, encodeBatches, modelBatch, modelFraming, NO_VALUE } from "./testing/model-batch.ts";
import { ModelLog } from "./testing/model-log.ts";

const KEY = { topicId: "0".repeat(32), partition: 0 };

/** Offsets 0 to 9 in one batch, then 10. */
function readFrom(offset: number, value: number): readonly [baseOffset: number, lastOffset: number][] {
  const log = new ModelLog();
  const first = modelBatch({ baseOffset: 0, recordCount: 10, leaderEpoch: 3, value });
  log.appendAsFollower(encodeBatches([first, modelBatch({ baseOffset: 10, leaderEpoch: 3, value: 7 })]), () => {});
  const run = new BatchReader(modelFraming).read(KEY, log, { offset, bytesMax: 1000 })!;
  expect(run).toMatchObject({ baseOffset: offset, endOffset: 11 });
  return decodeBatches(run.payload).map(({ baseOffset, lastOffset }) => [baseOffset, lastOffset]);
}

describe("BatchReader", () => {
  test("resumes inside a range that was compacted on the leader but not on the follower", () => {
    expect(readFrom(0, NO_VALUE)).toEqual([
      [0, 9],
      [10, 10],
    ]);
    expect(readFrom(4, NO_VALUE)).toEqual([
      [4, 9],
      [10, 10],
    ]);
  });

  test("never splits a batch that has records", () => {
    const expected = expect.objectContaining({ code: "badBatch" satisfies WalError["code"] });
    expect(() => readFrom(4, 1)).toThrow(expected);
  });
});
