import { expect, test } from "vitest";
import { openFilesLimit, shellLimit } from "./file-limit.ts";

test("the fallback for systems without /proc finds the same limit", () => {
  expect(shellLimit()).toBe(openFilesLimit());
});
