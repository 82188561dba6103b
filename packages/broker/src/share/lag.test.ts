import { expect, it } from "vitest";
import type { MetadataImage } from "../metadata/index.ts";
import { shareLag, withoutLostRecords } from "./lag.ts";

const KEY = { groupId: "workers", topicId: "id", partition: 0 };
const partitions = [{ losses: [{ leaderEpoch: 5, endOffset: 10 }] }];
const IMAGE = { topics: new Map([["id", { partitions }]]) } as unknown as MetadataImage;

it.each([
  ["counts the records that reuse lost offsets", { leaderEpoch: 4, startOffset: 30 }, [10, 10]],
  ["does not count completed records that may be lost", { leaderEpoch: 4, startOffset: 8 }, [8, 12]],
  ["keeps a position that is newer than the loss", { leaderEpoch: 5, startOffset: 12 }, [12, 5]],
  ["keeps an unset position", { leaderEpoch: -1, startOffset: -1 }, [-1, -1]],
])("the lag %s", (_, stored, expected) => {
  const summary = withoutLostRecords({ stateEpoch: 1, deliveryCompleteCount: 3, ...stored }, KEY, IMAGE);
  expect([summary.startOffset, shareLag(summary, 20)]).toEqual(expected);
});
