import { injectBug } from "@chronik/testkit/verification";
import { expect, test } from "vitest";
import { INJECTED_BUGS } from "./injected-bugs.ts";

test.each(INJECTED_BUGS)("still applies to the source: $name", (bug) => {
  expect(injectBug(bug).size).toBeGreaterThan(0);
});

test("every bug has a unique name", () => {
  expect(new Set(INJECTED_BUGS.map(({ name }) => name)).size).toBe(INJECTED_BUGS.length);
});
