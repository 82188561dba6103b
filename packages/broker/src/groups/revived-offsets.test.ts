import { encodeBatch, readBatchHeader } from "@chronik/kafka-protocol";
import { expect, it } from "vitest";
import type { TopicImage } from "../metadata/index.ts";
import { RevivedOffsets } from "./revived-offsets.ts";
import { DELETED_TOPIC_PREFIX, decodeRecord, encodeRecord, type OffsetRecord } from "./stored-record.ts";

const [OLD, NEW] = ["1".repeat(32), "2".repeat(32)];
const MOVED = DELETED_TOPIC_PREFIX + OLD;

/** Each commit has a key's topic name, a topic id and an offset. Returns the offsets that the revival writes. */
function revive(...commits: [topic: string, topicId: string, offset: number][]) {
  const replay = new RevivedOffsets([{ name: "orders", topicId: OLD, deleted: { timeMs: 100 } } as TopicImage]);
  for (const [baseOffset, [topic, topicId, offset]] of commits.entries()) {
    const value = { topicId, offset, leaderEpoch: 0, metadata: "", commitTimestampMs: offset, expireTimestampMs: -1 };
    const record = encodeRecord({ kind: "offset", groupId: "g", topic, partition: 0, value } as OffsetRecord);
    const bytes = encodeBatch({ baseOffset, records: [{ ...record, timestamp: 0 }] });
    const read = readBatchHeader(bytes, 0);
    if (read.ok) replay.add({ header: read.header, bytes });
  }
  const records = replay.finish([]).flatMap((batch) => batch.map((each) => decodeRecord(each) as OffsetRecord));
  return Object.fromEntries(records.map(({ topic, value }) => [topic, value?.offset ?? null]));
}

it("moves an offset back to the topic's name, in place of that of a later topic", () => {
  expect(revive([MOVED, OLD, 5], ["orders", NEW, 9], ["users", NEW, 1])).toEqual({ orders: 5, [MOVED]: null });
  expect(revive(["orders", NEW, 9])).toEqual({ orders: null });
});

it("keeps a later offset that has not moved yet", () => {
  expect(revive([MOVED, OLD, 5], ["orders", OLD, 6])).toEqual({ [MOVED]: null });
  expect(revive([MOVED, OLD, 5], ["orders", OLD, 6], ["orders", NEW, 9])).toEqual({ orders: 6, [MOVED]: null });
});
