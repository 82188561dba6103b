import { expect, it } from "vitest";
import { escapeLine, escapeLines, shellWord } from "./terminal-text.ts";

it("escapes escape sequences, line breaks and bidirectional overrides", () => {
  expect(escapeLine("a\u001b[2J\u009b2J\r\n\u007f\u2028\u202e\u2066")).toBe(
    "a\\u001b[2J\\u009b2J\\u000d\\n\\u007f\\u2028\\u202e\\u2066",
  );
  expect(escapeLines("a\u0007\nb")).toBe("a\\u0007\nb");
});

it("leaves ordinary text in any script unchanged", () => {
  const text = "größe\t注文 שלום 👩‍💻 C:\\data";
  expect(escapeLine(text)).toBe(text);
});

it("keeps the value of JSON", () => {
  const value = { group: "a\\\u009b\n\u202e\u007f" };
  expect(JSON.parse(escapeLine(JSON.stringify(value)))).toEqual(value);
});

it("quotes an argument only if a shell would interpret it", () => {
  expect(["/var/lib/chronik", "my data", "it's; $(x)", ""].map(shellWord)).toEqual([
    "/var/lib/chronik",
    "'my data'",
    "'it'\\''s; $(x)'",
    "''",
  ]);
});
