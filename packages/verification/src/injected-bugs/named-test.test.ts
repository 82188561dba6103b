import { expect, test } from "vitest";
import { failureOf } from "./named-test.ts";
import { TESTED_BUGS } from "./tested-bugs.ts";

const BUG = TESTED_BUGS.find(({ name }) => name.includes("KIP-903"))!;
const NAMED = BUG.test!;

test("an injected bug fails the test that it names, but not other tests in that file", { tags: "long" }, async () => {
  expect(await failureOf({ ...BUG, test: NAMED })).toContain("AssertionError");
  expect(await failureOf({ ...BUG, test: { ...NAMED, name: "rejects a fenced member (KIP-841)" } })).toBeNull();
});

test("a missing test is an error", { tags: "long" }, async () => {
  await expect(failureOf({ ...BUG, test: { ...NAMED, name: "of another name" } })).rejects.toThrow(
    'has no test "of another name"',
  );
});
