import { expect, test } from "vitest";
import type { TopicImage } from "../metadata/index.ts";
import { decodeRecord } from "./stored-record.ts";
import {
  CoordinatorBench,
  commit,
  commitInTransaction,
  endTransaction,
  offsets,
  offsetToCommit,
} from "./testing/coordinator-bench.ts";

const NEW_ID = "2".repeat(32);

/** Deletes and re-creates a topic that has the committed offset 1, and the offset 2 in an open transaction. */
function setUp() {
  const bench = new CoordinatorBench();
  const at = bench.lead(0);
  const topicId = bench.topicIds.get("orders")!;
  commit(at, [offsetToCommit(1, { topicId })]);
  commitInTransaction(at, [offsetToCommit(2, { topicId })]);
  bench.turns.advance(10);
  const deleted = [{ topicId, name: "orders", deleted: { timeMs: bench.clock.nowMs() } } as TopicImage];
  bench.deleted.set("orders", deleted);
  bench.topicIds.set("orders", NEW_ID);
  at.deletionsChanged({ deleted, purged: [] });
  bench.turns.advance(10);
  /** The last record under the topic's id, which is what compaction leaves. */
  const moved = () => {
    bench.turns.advance(10);
    const records = bench.log
      .committed(0, 0)
      .flatMap((batch) => (batch.kind === "records" ? batch.records : []))
      .map(decodeRecord)
      .filter((each) => each?.kind === "offset");
    return records.findLast(({ topic }) => topic.endsWith(topicId))?.value?.offset;
  };
  return { bench, at, topicId, moved, next: [offsetToCommit(9, { topicId: NEW_ID })] };
}

test.each([
  ["commit", 2],
  ["abort", 1],
] as const)("the final point waits for a superseded offset's transaction to %s", (result, offset) => {
  const { bench, at, topicId, moved, next } = setUp();
  commit(at, next);
  expect([moved(), at.settledDeletions()]).toEqual([1, []]);
  const successor = bench.lead(1);
  endTransaction(successor, result);
  expect([moved(), successor.settledDeletions()]).toEqual([offset, [topicId]]);
  expect(offsets(successor)).toEqual(["orders-0=9"]);
});

test("an offset moves if its own transaction has replaced it", () => {
  const { at, moved, next } = setUp();
  commitInTransaction(at, next);
  endTransaction(at, "commit");
  expect([moved(), offsets(at)]).toEqual([2, ["orders-0=9"]]);
});

test("an offset moves if a commit follows its marker before that is committed", () => {
  const { at, moved, next } = setUp();
  endTransaction(at, "commit");
  commit(at, next);
  expect([moved(), offsets(at)]).toEqual([2, ["orders-0=9"]]);
});
