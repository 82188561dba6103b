import { expect, it } from "vitest";
import { decodeText, latin1Problem, textOfFile } from "./index.ts";

const TEXT = "a=größe € \ufffd\r\nb=😀上\r\n";
const latin1 = (text: string) => Buffer.from(text, "latin1");
const utf16 = (text: string) => Buffer.from(text, "utf16le");
const utf32 = (text: string) => Buffer.from(Uint32Array.from([...text], (each) => each.codePointAt(0)!).buffer);

it.each([
  ["utf-8", Buffer.from(TEXT)],
  ["utf-8", Buffer.from(`\ufeff${TEXT}`)],
  ["utf-16le", utf16(`\ufeff${TEXT}`)],
  ["utf-16be", utf16(`\ufeff${TEXT}`).swap16()],
])("reads %s, and removes a byte order mark (%#)", (encoding, bytes) => {
  expect(decodeText(bytes)).toEqual({ text: TEXT, encoding });
});

it.each([
  ["a truncated UTF-8 file with a mark", Buffer.from("\ufeffa\n€").subarray(0, -1), "is not valid UTF-8 in line 2"],
  ["truncated UTF-16", utf16("\ufeffa\rb").subarray(0, -1), "is not valid UTF-16LE in line 2"],
  ["half a surrogate pair", utf16("\ufeffab\r\n\ud83d\r\n").swap16(), "is not valid UTF-16BE in line 2"],
  ["UTF-32LE", utf32("\ufeffab"), "zero bytes in line 1"],
  ["UTF-32BE", utf32("\ufeffab").swap32(), "zero bytes in line 1"],
  ["UTF-8 appended to UTF-16", Buffer.concat([utf16("\ufeff# a"), latin1("node.id=1\n")]), "last line has another"],
  ["UTF-16 appended to UTF-8", Buffer.concat([latin1("node.id=1\n"), utf16("b=2")]), "zero bytes in line 2"],
  ["UTF-16 without a mark", utf16("a=1"), "zero bytes in line 1"],
  ["a single zero byte", latin1("a\0bcdefg"), "zero bytes in line 1"],
])("rejects %s", (_, bytes, cause) => {
  for (const allowLatin1 of [false, true]) {
    expect(() => textOfFile(bytes, "f", { allowLatin1 })).toThrow(new RegExp(`^f .*${cause}.*; save it as UTF-8$`));
  }
});

it("reads other bytes as ISO-8859-1 only on request", () => {
  const bytes = latin1("a\ngröße");
  const problem = "is not valid UTF-8 in line 2, and may be in Windows-1252; save it as UTF-8";
  expect(decodeText(bytes)).toEqual({ problem });
  expect(decodeText(bytes, { allowLatin1: true })).toEqual({ text: "a\ngröße", encoding: "iso-8859-1" });
});

it.each([
  ["größe", undefined],
  ["5 \x80", expect.stringContaining("Windows-1252")],
  ["\x93quoted\x94", expect.stringContaining("Windows-1252")],
  [Buffer.from("größe").toString("latin1"), expect.stringContaining("UTF-8")],
])("checks %j for signs that ISO-8859-1 is the wrong guess", (part, problem) => {
  expect(latin1Problem({ encoding: "iso-8859-1" }, part)).toEqual(problem);
  expect(latin1Problem({ encoding: "utf-8" }, part)).toBeUndefined();
});

it("converts every line ending", () => {
  expect(textOfFile(Buffer.from("a\r\nb\rc\n"), "f")).toBe("a\nb\nc\n");
});
