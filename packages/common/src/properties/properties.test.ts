import { describe, expect, it } from "vitest";
import { parseProperties } from "./properties.ts";

const parse = (text: string) => parseProperties(text, "f");
const pairs = (text: string) => parse(text).settings.map(({ name, value }) => [name, value]);

describe("parseProperties", () => {
  it.each([
    ["a=1", [["a", "1"]]],
    ["a:1", [["a", "1"]]],
    ["a 1", [["a", "1"]]],
    ["  a \t = 1 ", [["a", "1 "]]],
    ["a", [["a", ""]]],
    ["a=", [["a", ""]]],
    ["a==b", [["a", "=b"]]],
    ["a=b=c:d", [["a", "b=c:d"]]],
    ["listeners=PLAINTEXT://:9092", [["listeners", "PLAINTEXT://:9092"]]],
    [
      "a=1\r\nb=2\rc=3",
      [
        ["a", "1"],
        ["b", "2"],
        ["c", "3"],
      ],
    ],
    ["", []],
  ])("%j", (text, expected) => expect(pairs(text)).toEqual(expected));

  it("skips comments and blank lines, and a comment does not continue", () => {
    expect(pairs("# a=1 \\\nb=2\n\n   ! c=3\n \t\nd=4")).toEqual([
      ["b", "2"],
      ["d", "4"],
    ]);
  });

  it("joins continued lines without their indentation, even if the next one looks like a comment", () => {
    expect(pairs("a=1,\\\n   2,\\\n\t#3\nb=4")).toEqual([
      ["a", "1,2,#3"],
      ["b", "4"],
    ]);
  });

  it("does not continue after an even number of backslashes", () => {
    expect(pairs("a=C:\\\\\nb=2")).toEqual([
      ["a", "C:\\"],
      ["b", "2"],
    ]);
  });

  it("unescapes names and values", () => {
    expect(pairs("a\\=b\\:c\\ d=\\u0041\\t\\n\\r\\f\\x\\\\")).toEqual([["a=b:c d", "A\t\n\r\fx\\"]]);
  });

  it("ignores a line with only a backslash", () => expect(pairs("\\\n# a\nb=1")).toEqual([["b", "1"]]));

  it("drops byte-order marks at the start of lines, as in concatenated files", () => {
    expect(pairs("\uFEFFa=1\n\uFEFF# b\n\uFEFFc=\uFEFF3")).toEqual([
      ["a", "1"],
      ["c", "\uFEFF3"],
    ]);
  });

  it("drops a backslash at the very end", () => expect(pairs("a=b\\")).toEqual([["a", "b"]]));

  it("reports the line on which each setting begins", () => {
    expect(parse("#\na=1\\\n2\nb=3").settings.map(({ origin }) => origin)).toEqual(["f line 2", "f line 4"]);
  });

  it("reports an invalid Unicode escape and continues", () => {
    expect(parse("a=\\u00\nb=2")).toEqual({
      settings: [{ name: "b", value: "2", origin: "f line 2" }],
      problems: ["f line 1: \\u must be followed by four hexadecimal digits"],
    });
  });
});
