import { expect, test } from "vitest";
import { parentOf } from "./paths.ts";

test.each([
  ["/var/data", "/var"],
  ["/data", "/"],
  ["/var/data/", "/var"],
  ["/", "/"],
  ["data", "."],
  ["/var/a\\b", "/var"],
  ["C:\\work\\data", "C:\\work"],
  ["C:\\work\\data/journal", "C:\\work\\data"],
  ["\\\\host\\share\\data", "\\\\host\\share"],
])("the parent of %s is %s", (path, parent) => {
  expect(parentOf(path)).toBe(parent);
});
