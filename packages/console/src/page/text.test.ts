import { expect, test } from "vitest";
import { visible, visibleLines } from "./text.ts";

test("makes invisible characters visible", () => {
  expect(visible("a\u0000b\u202ec\u007f")).toBe("a\u2400b\u2039202e\u203ac\u2421");
});

test("leaves text in any script unchanged", () => {
  const text = "Gdańsk 東京 می‌خواهم 👩‍👧 <b>";
  expect(visible(text)).toBe(text);
});

test("preserves line breaks and tabs", () => {
  expect(visibleLines("a\tb\r\nc\u0007")).toBe("a\tb\nc\u2407");
});
