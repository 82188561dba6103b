import { expect, test } from "vitest";
import { isRestoringGroups } from "./restored-topics.ts";

test.each([
  ['{"withGroups":true}', true],
  ['{ "withGroups": true }', true],
  ['{"plan":{"withGroups":true}}', false],
])("whether the source %s restores groups: %s", (restore, expected) => {
  expect(isRestoringGroups({ restore })).toBe(expected);
});
