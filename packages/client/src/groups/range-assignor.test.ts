import { array, assert, constantFrom, nat, property, record, uniqueArray } from "fast-check";
import { expect, it } from "vitest";
import { keyOf } from "../topics/partitions.ts";
import { assignRanges, decodeAssignment, encodeSubscription, subscribedTopics } from "./range-assignor.ts";

const member = (memberId: string, ...topics: string[]) => ({ memberId, metadata: encodeSubscription(topics) });

function assigned(members: Parameters<typeof assignRanges>[0], counts: Record<string, number>) {
  const assignments = assignRanges(members, new Map(Object.entries(counts)));
  return new Map(assignments.map(({ memberId, assignment }) => [memberId, decodeAssignment(assignment).map(keyOf)]));
}

it("assigns contiguous ranges, with one extra partition for the first members", () => {
  expect([...assigned([member("b", "t"), member("a", "t")], { t: 3 })]).toEqual([
    ["a", ["t-0", "t-1"]],
    ["b", ["t-2"]],
  ]);
});

it("assigns nothing to surplus members or to members that do not subscribe to the topic", () => {
  const members = [member("a", "t"), member("b", "t", "u"), member("c", "gone")];
  expect([...assigned(members, { t: 1, u: 2 })]).toEqual([
    ["a", ["t-0"]],
    ["b", ["u-0", "u-1"]],
    ["c", []],
  ]);
  expect(subscribedTopics(members)).toEqual(["t", "u", "gone"]);
});

it("assigns each subscribed partition to exactly one member", () => {
  const names = constantFrom("t", "u", "v");
  const members = array(record({ topics: uniqueArray(names, { minLength: 1 }) }), { minLength: 1, maxLength: 6 });
  assert(
    property(members, nat(9), (subscriptions, count) => {
      const all = subscriptions.map(({ topics }, index) => member(`m${index}`, ...topics));
      const wanted = subscribedTopics(all);
      const given = [...assigned(all, Object.fromEntries(wanted.map((topic) => [topic, count]))).values()].flat();
      const expected = wanted.flatMap((topic) => Array.from({ length: count }, (_, index) => `${topic}-${index}`));
      expect(given.toSorted()).toEqual(expected.toSorted());
    }),
  );
});
