import { expect, test } from "vitest";
import { expectSame, until } from "./expect.ts";

test.for([
  [[1, 3], "log, item 1 (3 expected, 2 found): expected 2, found 3"],
  [[1, 2], "log, item 2 (3 expected, 2 found): expected 3, found undefined"],
  [[1, 2, 3, 3], "log, item 3 (3 expected, 4 found): expected undefined, found 3"],
] as const)("the first difference in %j is named", ([actual, message]) => {
  expect(() => expectSame("log", actual, [1, 2, 3])).toThrow(message);
});

test("a wait does not retry a condition that throws", async () => {
  const { signal } = new AbortController();
  await expect(until(signal, "a record", () => Promise.reject(new Error("corrupt")))).rejects.toThrow("corrupt");
});

test("an abort ends a wait", async () => {
  const abort = new AbortController();
  const waiting = until(abort.signal, "a record", () => false);
  abort.abort(new Error("interrupted"));
  await expect(waiting).rejects.toThrow("interrupted");
});
