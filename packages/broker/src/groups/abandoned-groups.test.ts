import { errorCodes } from "@chronik/kafka-protocol";
import { expect, test } from "vitest";
import { CoordinatorBench, commit, offsets, offsetToCommit, stableMember } from "./testing/coordinator-bench.ts";

const DAY_MS = 86_400_000;
/** With 4,000 characters of metadata in each offset, four such groups fit the limit, and five do not. */
const LARGE = Array.from({ length: 200 }, (_, partition) => ({ partition, metadata: "x".repeat(4000) }));

function led() {
  const topicRetentionMs = (topic: string) => (topic === "short" ? DAY_MS : 365 * DAY_MS);
  const bench = new CoordinatorBench({ groups: { offsetsRetentionMs: Number.POSITIVE_INFINITY, topicRetentionMs } });
  const at = bench.lead(0);
  const leaveBehind = (groupId: string, { topic = "orders", sessions = 2, retentionMs = -1 } = {}) => {
    for (let session = 0; session < sessions; session++) {
      const { memberId } = stableMember(bench, at, { groupId });
      at.leave(groupId, [{ memberId, groupInstanceId: null, reason: null }]);
      bench.turns.endTurn();
    }
    const large = LARGE.map((more) => offsetToCommit(1, { ...more, topic }));
    const committed = commit(at, large, { groupId, retentionMs });
    bench.turns.advance(1000);
    expect(committed.response![0]).toBe(errorCodes.NONE);
  };
  const groupIds = () => at.list().groups.map(({ groupId }) => groupId);
  return { bench, at, leaveBehind, groupIds };
}

test.each([-1, 0])("offsets that were committed with the retention time %i stay for years", (retentionMs) => {
  const { bench, at } = led();
  commit(at, [offsetToCommit(1)], { retentionMs });
  bench.turns.advance(800 * DAY_MS);
  expect(offsets(bench.lead(1))).toEqual(["orders-0=1"]);
});

test("a group has no metrics while it is abandoned", () => {
  const { bench, at } = led();
  const reported = () => Array.from(at.storedGroups(), ([groupId]) => groupId);
  commit(at, [offsetToCommit(1)]);
  bench.turns.advance(6 * DAY_MS);
  expect(reported()).toEqual(["group"]);
  bench.turns.advance(2 * DAY_MS);
  expect(reported()).toEqual([]);
  stableMember(bench, at);
  expect(reported()).toEqual(["group"]);
});

test("beyond the limit, the least recently used groups are deleted, but none within a week", () => {
  const { bench, leaveBehind, groupIds } = led();
  for (const groupId of "abcdef") leaveBehind(groupId);
  bench.turns.advance(6.9 * DAY_MS);
  expect(groupIds().join("")).toBe("abcdef");
  bench.turns.advance(0.2 * DAY_MS);
  expect(groupIds().join("")).toBe("cdef");
  expect(offsets(bench.lead(1), "a")).toEqual([]);
});

test.each([
  ["were used only once", { sessions: 1 }],
  ["have outlasted the retention of their topics", { topic: "short" }],
])("groups that %s are deleted before an older one", (_, kind) => {
  const { bench, leaveBehind, groupIds } = led();
  leaveBehind("monthly");
  for (const groupId of "abcde") leaveBehind(groupId, kind);
  bench.turns.advance(8 * DAY_MS);
  expect(groupIds()).toEqual(["monthly", "c", "d", "e"]);
});

test("a group whose client has chosen a retention time is not deleted before it", () => {
  const { bench, leaveBehind, groupIds } = led();
  leaveBehind("chosen", { retentionMs: 30 * DAY_MS });
  for (const groupId of "abcde") leaveBehind(groupId);
  bench.turns.advance(29 * DAY_MS);
  expect(groupIds()).toEqual(["chosen", "b", "c", "d", "e"]);
  bench.turns.advance(2 * DAY_MS);
  expect(groupIds()).toEqual(["b", "c", "d", "e"]);
});
