import { expect, it } from "vitest";
import { compileRegex, RegexError } from "./client-regex.ts";

const ALTERNATIVES = Array.from({ length: 100 }, (_, n) => `(^company\\.department\\.service-${n}\\..*)`).join("|");

it.each([
  ["app", "app", "my-app"],
  ["^a|b$", "b", "ab"],
  ["(app|job)-\\d{2,3}", "job-123", "job-1"],
  ["([0-9a-f]{4}-){3}x", "00ff-1234-abcd-x", "00ff-x"],
  ["\\Qa.b\\E.", "a.bc", "axbc"],
  ["\\Qa)", "a)", "a"],
  ["", "", "a"],
  ["a*b", "b", ""],
  ["^orders-[[:digit:]]+", "orders-7", "orders-x"],
  ["(?i)ORDERS-.*", "orders-7", "order"],
  ["orders-(?P<shop>\\d+)\\z", "orders-7", "orders-"],
  ["\\pL+", "Größe", "1"],
  [".", "🙂", "\n"],
  [ALTERNATIVES, "company.department.service-99.a", "company.department.service-100.a"],
])("expression %# matches a whole text", (source, matching, other) => {
  const test = compileRegex(source);
  expect([test(matching), test(other)]).toEqual([true, false]);
});

it.each(["(", "a)(b", "[a", "*a", "a**", "a{3,2}", "a{1001}", "\\", "(a)\\1", "(?=a)"])("rejects %s", (source) => {
  expect(() => compileRegex(source)).toThrow(RegexError);
  expect(() => compileRegex(source)).toThrow("not valid RE2 syntax");
});

it.each([
  ["nested empty groups", "((((){1000}){1000}){1000}){1000}"],
  ["a repeated long group", `(${"ab".repeat(600)}){1000}`],
  ["a repetition after empty quotes", `(${"ab".repeat(600)})\\Q\\E{1000}`],
  ["many repetitions", "a{1000}".repeat(9)],
  ["many Unicode classes", `[${"\\pL".repeat(1000)}]`],
  ["many case-insensitive ranges", `(?i)[${"B-\\x{1e942}".repeat(500)}]`],
])("rejects %s as too large", (_, source) => {
  expect(() => compileRegex(source)).toThrow("too large");
});

it("limits the length of the expression, and the work of one match", () => {
  expect(() => compileRegex("a".repeat(8001))).toThrow("has 8001 characters");
  expect(compileRegex(".*")("a".repeat(32_767))).toBe(true);
  expect(() => compileRegex("(?:.*a){1000}")("a".repeat(32_767))).toThrow("too large for a text of 32767");
});

it("does not backtrack exponentially", () => {
  expect(compileRegex("(a|a)*(a*)*b")("a".repeat(1000))).toBe(false);
});
