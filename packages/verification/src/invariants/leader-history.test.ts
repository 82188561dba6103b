import { expect, test } from "vitest";
import { LeaderHistory } from "./leader-history.ts";
import { LogShadow } from "./log-shadow.ts";
import { FakeLog } from "./testing/fake-log.ts";

test("a leader forgets the producers of deleted batches only if it rebuilds its state afterwards", () => {
  const history = new LeaderHistory();
  const log = new FakeLog();
  const shadow = LogShadow.of(log.asLog);
  log.append(1, "a", "b", "c", "d");
  log.deleteBefore(2, () => {});
  history.appended(shadow, 4, 5);
  log.truncateTo(3, () => {});
  history.appended(shadow, 5, 7);
  expect([4, 5, 6, 7].map((offset) => history.forgottenBelow(offset))).toEqual([0, 2, 2, 0]);
});

test("a partition is contested at an election, and whenever a deposed leader appends", () => {
  const history = new LeaderHistory();
  history.acted(1, 10);
  history.acted(2, 20);
  history.acted(2, 30);
  expect(history.contestedAtMs).toBe(20);
  history.acted(1, 40);
  history.acted(2, 50);
  expect(history.contestedAtMs).toBe(40);
});

test("a record counts as compacted only if the leader's log has reached its offset", () => {
  const history = new LeaderHistory();
  history.compacted(LogShadow.of(new FakeLog().asLog), 1, [0, 1], 50);
  expect([history.compactedAtMs(0), history.compactedAtMs(1)]).toEqual([50, Number.POSITIVE_INFINITY]);
});
