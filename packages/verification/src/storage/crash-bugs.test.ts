import { injectBug } from "@chronik/testkit/verification";
import { expect, test } from "vitest";
import { CRASH_BUGS } from "./crash-bugs.ts";

test.each(CRASH_BUGS)("the bug can be injected: $name", (bug) => {
  expect(injectBug(bug).size).toBeGreaterThan(0);
});

test("injected bugs have unique names", () => {
  expect(new Set(CRASH_BUGS.map(({ name }) => name)).size).toBe(CRASH_BUGS.length);
});
