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
  ["\\d\\D\\s\\S\\w\\W", "1a b_.", "aa b_."],
  ["\\pN\\PN\\p{Greek}\\P{Greek}\\p{^Greek}\\p{Any}", "1aαaa.", "1aaaa."],
  ["a{2,}?b{1,2}?c{1}?d*?e+?f??", "aabce", "abce"],
  ["a{,2}", "a{,2}", "aa"],
  ["(?<n>a)(?:b)", "ab", "a"],
  ["(?i:A)(?i-s)B(?-i)c(?U)d+", "abcdd", "abCd"],
  ["(?sm)^a.$", "a\n", "a"],
  ["\\Aa\\b.\\B.", "a..", "a.b"],
  ["\\a\\f\\t\\n\\r\\v\\141\\x61\\x{61}\\_", "\x07\f\t\n\r\vaaa_", "a"],
  ["[[:^alpha:]][^[:word:]][^\\D][\\p{Lu}][]a][^]a][a-]", "1.1A]b-", "a.1A]b-"],
  ["([a-z0-9]|-){1,249}\\.(x|y){1,20}", "a-1.xy", "a-1."],
  ["(a|b){10}(c|d){10}(e|f){10}(g|h){10}", [..."aceg"].map((letter) => letter.repeat(10)).join(""), "aceg"],
  [
    ALTERNATIVES.replaceAll(".*", "([a-z]\\.){1,3}"),
    "company.department.service-9.a.",
    "company.department.service-9.",
  ],
  [ALTERNATIVES, "company.department.service-99.a", "company.department.service-100.a"],
])("expression %# matches a whole text", (source, matching, other) => {
  const test = compileRegex(source);
  expect([test(matching), test(other)]).toEqual([true, false]);
});

it.each(["(", "a)(b", "[a", "*a", "a**", "a{3,2}", "a{1001}", "\\", "(a)\\1", "(?=a)", "\\C"])(
  "rejects %s",
  (source) => {
    expect(() => compileRegex(source)).toThrow(RegexError);
    expect(() => compileRegex(source)).toThrow("not valid RE2 syntax");
  },
);

it.each([
  ["nested empty groups", "((((){1000}){1000}){1000}){1000}"],
  ["a repeated long group", `(${"ab".repeat(600)}){1000}`],
  ["a repetition after empty quotes", `(${"ab".repeat(600)})\\Q\\E{1000}`],
  ["a repetition after flags", `(${"ab".repeat(600)})*(?i){1000}`],
  // The unclosed group shows that these are rejected by the estimate, before they are parsed.
  ...["[(]", "[](]", "[^](]", "[[:alpha:](]", "[a-\\141-[:alpha:](]", "\\(", "\\Q(\\E", "[+-[:alpha:]"].map((text) => [
    `a repeated long group that contains ${text}`,
    `(${"ab".repeat(600)}${text}){1000}(`,
  ]),
  ["a repeated long quote", `(\\Q${"ab".repeat(600)}\\E){1000}(`],
  ["many repetitions", "a{1000}".repeat(9)],
  ["many Unicode classes", `[${"\\pL".repeat(1000)}]`],
  ["many case-insensitive ranges", `(?i)[${"B-\\x{1e942}".repeat(500)}]`],
])("rejects %s as too large", (_, source) => {
  expect(() => compileRegex(source)).toThrow("too large");
});

it("names the invalid part of an expression", () => {
  expect(() => compileRegex("orders-\\C")).toThrow("invalid escape sequence: \\C");
});

it("limits the length of the expression, and the work of one match", () => {
  expect(() => compileRegex("a".repeat(8001))).toThrow("has 8001 characters");
  expect(compileRegex(".*")("a".repeat(32_767))).toBe(true);
  expect(() => compileRegex("(?:.*a){1000}")("a".repeat(32_767))).toThrow("too large for a text of 32767");
});

it("does not backtrack exponentially", () => {
  expect(compileRegex("(a|a)*(a*)*b")("a".repeat(1000))).toBe(false);
});
