import { injectBug } from "@chronik/testkit/verification";
import { expect, test } from "vitest";
import { MODEL_BUGS } from "./model-bugs.ts";
import { scopeNamed } from "./scopes.ts";

test.each(MODEL_BUGS)("the bug can be injected: $name", (bug) => {
  expect(injectBug(bug).size).toBe(1);
  expect(scopeNamed(bug.scope).what).not.toBe("");
});

test("injected bugs have unique names", () => {
  expect(new Set(MODEL_BUGS.map(({ name }) => name)).size).toBe(MODEL_BUGS.length);
});

test("an unknown scope is an error", () => {
  expect(() => scopeNamed("everything")).toThrow('no scope "everything"');
});
