import { expect, test } from "vitest";
import { createSchedule } from "./schedule.ts";

test("a seed determines the schedule", () => {
  expect(createSchedule(1, 100)).toHaveLength(100);
  expect(createSchedule(1, 100)).toEqual(createSchedule(1, 100));
  expect(createSchedule(1, 100)).not.toEqual(createSchedule(2, 100));
});

test.each([1, 2, 3])("the first 22 faults of seed %i have every kind, and the group keeps 3 to 5 members", (seed) => {
  const kinds = createSchedule(seed, 300).map((fault) => fault.kind);
  expect(new Set(kinds.slice(0, 22))).toEqual(new Set(kinds));
  let members = 3;
  for (const kind of kinds) {
    members += Number(kind.startsWith("add")) - Number(kind.startsWith("remove"));
    expect([3, 4, 5]).toContain(members);
  }
});
