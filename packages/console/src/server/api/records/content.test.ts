import { expect, it } from "vitest";
import { clip, contentOf } from "./content.ts";

function described(bytes: Uint8Array): readonly [string, string] {
  const { encoding, text } = contentOf(bytes)!;
  return [encoding, text];
}

it.each([
  ['{"a": 1}', "json"],
  [" [1, 2] ", "json"],
  ["{a: 1}", "text"],
  ["17", "text"],
  ["", "text"],
  ["\x1b[1;31mERROR\x1b(B\x1b[m \x1b]8;;file:///log\x1b\\log\x1b]8;;\x07", "text"],
  ["naïve\ttext\r\n", "text"],
])("%j is %s", (text, encoding) => {
  expect(described(Buffer.from(text))).toEqual([encoding, text]);
});

it("shows binary data as base64, including numbers that are valid UTF-8", () => {
  expect(described(Buffer.from([0xff, 0xfe]))).toEqual(["base64", "//4="]);
  expect(described(Buffer.from([0, 0, 0, 5]))).toEqual(["base64", "AAAABQ=="]);
});

it("accepts an escape sequence that is truncated, but no other escape character", () => {
  for (let length = 4085; length <= 4096; length++) {
    expect(described(Buffer.from(`${"a".repeat(length)}\x1b[38;5;1mred and more`))[0]).toBe("text");
  }
  for (const text of ["\x1b", "a\x1b[3", "\x1b[31m\0"]) expect(described(Buffer.from(text))[0]).toBe("base64");
});

it("marks a message that it truncates", () => {
  expect([clip(null), clip("a".repeat(4096))]).toEqual([null, "a".repeat(4096)]);
  expect(clip("a".repeat(4097))).toMatch(/^a{4083}… \(truncated\)$/);
});

it("truncates at a character boundary and reports the full size", () => {
  for (const character of ["a", "ü", "€", "😀"]) {
    for (const before of ["", "x", "xx", "xxx"]) {
      const text = before + character.repeat(5000);
      const content = contentOf(Buffer.from(text))!;
      expect(content).toMatchObject({ encoding: "text", sizeBytes: Buffer.byteLength(text) });
      expect(text.startsWith(content.text)).toBe(true);
      expect(Buffer.byteLength(content.text)).toBeGreaterThan(4092);
      expect(Buffer.byteLength(content.text)).toBeLessThanOrEqual(4096);
    }
  }
  expect(contentOf(new Uint8Array(9000).fill(255))!.text).toHaveLength(4096);
});
