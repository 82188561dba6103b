import { expect, test } from "vitest";
import { LeaderHistory } from "./leader-history.ts";
import { LogShadow } from "./log-shadow.ts";
import { FakeLog } from "./testing/fake-log.ts";

test("deleted batches are forgotten only once a restarted replica leads without having followed", () => {
  const history = new LeaderHistory();
  const log = new FakeLog();
  const lead = (shadow: LogShadow, offset: number) => {
    history.elected(shadow);
    history.appended(shadow, offset, offset + 1);
  };
  const first = LogShadow.of(log.asLog);
  log.append(1, "a", "b", "c", "d");
  log.deleteBefore(2, () => {});
  log.truncateTo(3, () => {});
  lead(first, 4);
  lead(Object.assign(LogShadow.of(log.asLog), { hasFollowed: true }), 5);
  lead(LogShadow.of(log.asLog), 6);
  lead(first, 7);
  expect([4, 5, 6, 7].map((offset) => history.forgottenBelow(offset))).toEqual([0, 0, 2, 2]);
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
