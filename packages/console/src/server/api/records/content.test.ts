import { expect, it } from "vitest";
import { contentOf } from "./content.ts";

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
  ["naïve\ttext\r\n", "text"],
])("%s is %s", (text, encoding) => {
  expect(described(Buffer.from(text))).toEqual([encoding, text]);
});

it("shows binary data as base64, including numbers that are valid UTF-8", () => {
  expect(described(Buffer.from([0xff, 0xfe]))).toEqual(["base64", "//4="]);
  expect(described(Buffer.from([0, 0, 0, 5]))).toEqual(["base64", "AAAABQ=="]);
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
