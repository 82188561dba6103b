import { readFileSync } from "node:fs";
import { expect, test } from "vitest";
import { injectBug } from "./inject-bug.ts";

const bug = { name: "a bug", package: "testkit", replace: "0" };
const FIND = "return this.below(0x7fffffff);";

test("matches text regardless of spaces and line breaks", () => {
  const [[path, source] = []] = injectBug({ ...bug, find: "return this . below(\n  0x7fffffff\n);" });
  expect(path).toMatch(/testkit.src.seeded-random\.ts$/);
  expect(source).toBe(readFileSync(path!, "utf8").replace(FIND, "0"));
});

test("combines two edits of one file", () => {
  const [source] = injectBug({ ...bug, find: FIND, also: [{ find: "this.#state = seed | 0;", replace: "" }] }).values();
  expect(source).not.toContain("0x7fffffff");
  expect(source).not.toContain("seed | 0");
});

test("rejects text that matches nowhere or more than once", () => {
  expect(() => injectBug({ ...bug, find: "nowhere to be found" })).toThrow(
    '"a bug" must match packages/testkit exactly once, but matches 0 times',
  );
  expect(() => injectBug({ ...bug, find: "mixed >>>" })).toThrow(/matches \d+ times/);
  expect(() => injectBug({ ...bug, find: FIND, file: "manual-time.ts" })).toThrow("0 times");
});
