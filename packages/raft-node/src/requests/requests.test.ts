import { expect, test } from "vitest";
import { checkHeader, GroupState } from "../group-state.ts";
import { decodeValue, encodeValue } from "../values.ts";
import { earlierOutcome } from "./earlier-outcome.ts";
import { OldRequests } from "./old-requests.ts";
import { RecentRequests } from "./recent-requests.ts";

const uuidAt = (timeMs: number) =>
  `"${timeMs.toString(16).padStart(12, "0").replace(/^.{8}/, "$&-")}-7000-8000-000000000000"`;

async function throughSnapshot(state: GroupState): Promise<GroupState> {
  const { header, records } = state.capture(1, null);
  async function* copies() {
    for (const record of records) yield decodeValue(encodeValue(record, "a record"));
  }
  return GroupState.read(checkHeader(decodeValue(header)), copies());
}

test("ids stop being recent beyond 100,000, and only lose their results beyond 32 MiB", () => {
  const requests = new RecentRequests();
  for (let id = 0; id < 250_000; id++) requests.add([String(id), "1", 7]);
  expect([requests.get("149999"), requests.get("150000")]).toEqual([undefined, ["150000", "1", 7]]);
  const large = "a".repeat(64 * 1024);
  for (let id = 0; id < 600; id++) requests.add([`large ${id}`, large, 7]);
  expect(requests.all().length).toBe(100_000);
  expect([requests.get("large 87"), requests.get("large 88")?.[1]]).toEqual([["large 87", null, 7], large]);
});

test("an id that is no longer recent is still recognized with its command, also after a snapshot", async () => {
  const before = new GroupState(1);
  for (let id = 0; id < 100_100; id++)
    before.remember([`"${id}"`, id === 2 ? { message: "no" } : "1", id === 1 ? undefined : 7]);
  const state = await throughSnapshot(before);
  expect(earlierOutcome(state, '"0"', 7)).toBeNull();
  expect(earlierOutcome(state, '"0"', 8)).toMatchObject({ failure: "requestIdReused" });
  expect(earlierOutcome(state, '"1"', 8)).toBeNull();
  expect(earlierOutcome(state, '"2"', 7)).toEqual({ message: expect.stringContaining("was rejected") });
  expect(earlierOutcome(state, '"100"', 7)).toBe("1");
  expect(earlierOutcome(state, '"new"', 7)).toBeUndefined();
  state.oldRequests.horizonMs = 5000;
  const later = await throughSnapshot(state);
  expect(earlierOutcome(later, uuidAt(5000), 7)).toMatchObject({ failure: "requestExpired" });
  expect(earlierOutcome(later, uuidAt(5001), 7)).toBeUndefined();
});

test("a group of level 1 forgets ids as release 0.1 does, and writes its format", () => {
  const state = new GroupState(1);
  state.level = 1;
  for (let id = 0; id <= 100_000; id++) state.remember([`"${id}"`, "1", 7]);
  expect(earlierOutcome(state, '"0"', 7)).toBeUndefined();
  const header = { version: 1, commands: 0, intervals: 0, sessions: [], requests: 100_000 };
  expect(decodeValue(state.capture(1, null).header)).toEqual(header);
});

test("the horizon covers a dropped generation, and an id from the future does not expire new ones", () => {
  const [generation, nowMs] = [768, 1e12];
  const requests = new OldRequests(1024);
  let count = 0;
  const addUpTo = (end: number) => {
    while (count < end) requests.add(`"${count++}"`, 7);
  };
  const addTimed = (timeMs: number) => {
    requests.add(uuidAt(timeMs), 7);
    count++;
  };
  addTimed(5000);
  addUpTo(generation);
  addTimed(2 * nowMs);
  expect(requests.isAheadOf(nowMs)).toBe(false);
  addUpTo(4 * generation);
  expect([requests.get(uuidAt(5000)), requests.isAheadOf(nowMs)]).toEqual([7, true]);
  requests.limitTo(nowMs);
  addUpTo(4 * generation + 1);
  expect([requests.get(uuidAt(5000)), requests.get(`"${generation + 1}"`)]).toEqual([undefined, 7]);
  expect([requests.isExpired(uuidAt(5000)), requests.isExpired(uuidAt(5001))]).toEqual([true, false]);
  addUpTo(7 * generation);
  expect([requests.horizonMs, requests.isAheadOf(nowMs)]).toEqual([nowMs, false]);
});
