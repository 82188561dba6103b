import { encodeBatch } from "@chronik/kafka-protocol";
import { ManualTime } from "@chronik/testkit";
import { Scope, type Task } from "@chronik/wal/internal";
import { describe, expect, it } from "vitest";
import { MemoryPartitionLog } from "../../../testing/memory-partition-log.ts";
import { ReplicaState } from "../log/replica-state.ts";
import { TimestampLookup } from "./timestamp-lookup.ts";

const lookup = new TimestampLookup({ decompress: (_, bytes) => bytes });

/** A replica with batches of these timestamps, appended as follower, and the given log start offset. */
function replicaOf(batches: readonly (readonly number[])[], logStartOffset = 0): ReplicaState {
  const replica = new ReplicaState(new MemoryPartitionLog());
  for (const timestamps of batches) {
    const records = timestamps.map((timestamp) => ({ timestamp, key: null, value: null }));
    const bytes = encodeBatch({ baseOffset: replica.logEndOffset, partitionLeaderEpoch: 3, records });
    replica.appendAsFollower(bytes, () => {});
  }
  replica.log.deleteBefore(logStartOffset, () => {});
  return replica;
}

function all<Result>(task: Task<Result>): Result {
  const time = new ManualTime();
  const results: Result[] = [];
  new Scope(time).run(task, (result) => results.push(result));
  time.advance(0);
  expect(results).toHaveLength(1);
  return results[0]!;
}

describe("a lookup by timestamp", () => {
  const first = (replica: ReplicaState, timestamp: number, highWatermark = replica.logEndOffset) =>
    all(lookup.first(replica, timestamp, highWatermark));

  it("finds the first record at or after the timestamp", () => {
    const replica = replicaOf([
      [10, 20, 30],
      [25, 40],
    ]);
    const offsets = [1, 10, 11, 25, 31, 41].map((timestamp) => first(replica, timestamp)?.offset);
    expect(offsets).toEqual([0, 0, 1, 2, 4, undefined]);
    expect(first(replica, 35, 5)).toEqual({ offset: 4, timestamp: 40, leaderEpoch: 3 });
    expect(first(replica, 35, 3)).toBeUndefined();
  });

  it("skips deleted records, even if the log starts inside a batch", () => {
    const replica = replicaOf([[10, 90, 30, 40], [50], [60, 95]], 2);
    const offsets = [1, 35, 45, 91, 96].map((timestamp) => first(replica, timestamp)?.offset);
    expect(offsets).toEqual([2, 3, 4, 6, undefined]);
  });
});

describe("the latest record", () => {
  const latest = (replica: ReplicaState, highWatermark = replica.logEndOffset) =>
    all(lookup.latest(replica, highWatermark));

  it("is the first one with the largest timestamp", () => {
    expect(latest(replicaOf([[10], [20, 50, 50], [40]]))).toEqual({ offset: 2, timestamp: 50, leaderEpoch: 3 });
    expect(latest(replicaOf([]))).toBeUndefined();
    expect(latest(replicaOf([[-1], [-1]]))).toBeUndefined();
  });

  it("is one that is not deleted", () => {
    expect(latest(replicaOf([[10, 90, 30, 40], [35]], 2))).toMatchObject({ offset: 3, timestamp: 40 });
    expect(latest(replicaOf([[10, 90, 30, 40], [45]], 2))).toMatchObject({ offset: 4, timestamp: 45 });
    expect(latest(replicaOf([[2 ** 63], [10], [30], [20]], 1))).toMatchObject({ offset: 2, timestamp: 30 });
  });

  it("is one that is committed", () => {
    const replica = replicaOf([[10], [70, 60], [20], [80], [2 ** 63]]);
    const found = [0, 1, 3, 4, 5, 6].map((highWatermark) => latest(replica, highWatermark)?.timestamp);
    expect(found).toEqual([undefined, 10, 70, 70, 80, 2 ** 63]);
    expect(latest(replicaOf([[-1], [50]]), 1)).toBeUndefined();
  });
});
