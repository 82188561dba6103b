import { runs } from "@chronik/testkit/test-size";
import * as fc from "fast-check";
import { expect, test } from "vitest";
import { operations } from "../src/internal.ts";
import { arbitraryOf } from "./support/arbitrary.ts";

test("each operation keeps its key and its name", () => {
  expect(Array.from(operations, ([key, { name }]) => `${key} ${name}`)).toEqual([
    "20000 DescribeHealth",
    "20001 DescribeQueue",
    "20002 CheckReassignments",
    "20003 CreateRestorePoint",
    "20004 RestoreTopic",
    "20005 DescribeTopicRestore",
    "20006 CancelReassignments",
    "20007 AcknowledgeLosses",
    "20008 RepairBackup",
    "20009 ListDelayedJobs",
    "20010 ListUnfinishedJobs",
    "20011 DiscardDeletedTopics",
    "20012 ConfirmMoves",
    "20013 ReleaseHolds",
    "20014 RemoveJobs",
    "20015 InitializeShareState",
    "20016 DescribeOffsetGaps",
    "20017 StartMirror",
    "20018 DescribeMirror",
    "20019 PromoteMirror",
    "20020 StopMirror",
    "20021 ImportUsers",
  ]);
});

const codecs = [...operations.values()].flatMap(({ request, response }) => [request, response]);

test.each(codecs)("any $name survives encoding and decoding", (codec) => {
  for (let version = codec.versions.min; version <= codec.versions.max; version++) {
    const roundTrip = fc.property(arbitraryOf(codec, version), (value) => {
      expect(codec.decode(codec.encode(value, version), version)).toEqual(value);
    });
    fc.assert(roundTrip, { numRuns: runs(12) });
  }
});
