import * as fc from "fast-check";
import { expect, test } from "vitest";
import type { PartitionImage } from "./image.ts";
import { epochLimit, firstLostOffset, LOSSES_MAX, lastLossEpoch, withLoss } from "./log-losses.ts";
import { OLD_LEVELS } from "./testing/old-levels.ts";

const INTACT: PartitionImage = { partition: 0, replicas: [1], isr: [1], leader: 1, leaderEpoch: 0, partitionEpoch: 0 };

/** Elects a leader with this log, two epochs later. */
function elect(partition: PartitionImage, log: Parameters<typeof withLoss>[1]): PartitionImage {
  return withLoss({ ...partition, leaderEpoch: partition.leaderEpoch + 2 }, log, OLD_LEVELS.safeOperations);
}

function afterLosses(endOffsets: readonly number[]): PartitionImage {
  return endOffsets.reduce((partition, endOffset) => elect(partition, { endOffset }), INTACT);
}

test("a position is valid up to the lowest end offset of the later losses", () => {
  fc.assert(
    fc.property(fc.array(fc.nat(20), { maxLength: 8 }), (endOffsets) => {
      const partition = afterLosses(endOffsets);
      for (let seen = 0; seen <= endOffsets.length; seen++) {
        const epoch = lastLossEpoch(afterLosses(endOffsets.slice(0, seen)));
        expect(firstLostOffset(partition, epoch)).toBe(Math.min(...endOffsets.slice(seen)));
      }
    }),
  );
});

test.each([
  ["has missed a loss differs from there on", 0, 10],
  ["has records from after a loss differs from its end on", 2, 30],
  ["is empty differs from its end on", -1, 30],
])("an elected log that %s", (_, lastEpoch, offset) => {
  const partition = elect(afterLosses([10]), { lastEpoch, endOffset: 30 });
  expect(firstLostOffset(partition, 2)).toBe(offset);
  expect(partition.unclean?.last).toEqual({ leaderEpoch: 4, endOffset: 30 });
});

test("an epoch's limit covers the records that have come back, until they are lost again", () => {
  const back = withLoss({ ...afterLosses([10]), leaderEpoch: 4 }, { lastEpoch: 0, endOffset: 30 }, OLD_LEVELS.backup);
  expect([firstLostOffset(back, 0), ...[0, 2, 4].map((epoch) => epochLimit(back, epoch))]).toEqual([
    10,
    30,
    10,
    Infinity,
  ]);
  expect(epochLimit(elect(back, { lastEpoch: 4, endOffset: 20 }), 0)).toBe(20);
});

test("a full history merges its closest losses, and rewinds no position less far", () => {
  const endOffsets = Array.from({ length: LOSSES_MAX + 1 }, (_, index) => (index === 7 ? 61 : 10 * index));
  const partition = afterLosses(endOffsets);
  expect(partition.losses).toHaveLength(LOSSES_MAX);
  expect(endOffsets.map((_, seen) => firstLostOffset(partition, 2 * seen))).toEqual(
    endOffsets.map((offset) => (offset === 61 ? 60 : offset)),
  );
});

test("no history is kept while an older node could not read it", () => {
  expect(withLoss(INTACT, { endOffset: 5 }, OLD_LEVELS.shareGroups)).not.toHaveProperty("losses");
});
