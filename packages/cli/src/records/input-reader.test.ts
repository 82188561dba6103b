import { array, assert, asyncProperty, boolean, constantFrom, nat } from "fast-check";
import { expect, it } from "vitest";
import { type InputFlags, InputReader } from "./input-reader.ts";

/** Returns the numbered lines, followed by the error if there is one. */
async function linesOf(chunks: readonly (string | Uint8Array)[], flags: InputFlags = {}): Promise<string[]> {
  async function* input() {
    for (const chunk of chunks) yield Buffer.from(chunk as string);
  }
  const encoding = flags.encoding === "binary" || flags.wholeFile ? "latin1" : "utf8";
  const lines: string[] = [];
  try {
    for await (const some of new InputReader(flags).read(input())) {
      for (const { bytes, number } of some) lines.push(`${number}:${bytes.toString(encoding)}`);
    }
  } catch (error) {
    lines.push((error as Error).message);
  }
  return lines;
}

const utf16 = (text: string) => Buffer.from(text, "utf16le");

it("returns numbered lines, including an unterminated last line, and blank ones on request", async () => {
  expect(await linesOf(["a\n\nb", "c\nd"], { keepBlank: true })).toEqual(["1:a", "2:", "3:bc", "4:d"]);
  expect(await linesOf(["a\n\n \t\nb\n\n"])).toEqual(["1:a", "4:b"]);
  expect(await linesOf([])).toEqual([]);
  expect(await linesOf(["a\n"])).toEqual(["1:a"]);
});

it("accepts Windows line endings, and keeps a carriage return that is not one", async () => {
  expect(await linesOf(["\ufeffa\r\nb\r", "\nc"])).toEqual(["1:a", "2:b", "3:c"]);
  expect(await linesOf(["a\rb", "\nc\rd\n"])).toEqual(["1:a\rb", "2:c\rd"]);
});

it("changes nothing in binary input", async () => {
  const bytes = Uint8Array.of(0xff, 0xfe, 0, 13, 10, 10, 0xfe);
  expect(await linesOf([bytes], { encoding: "binary" })).toEqual(["1:\xff\xfe\0\r", "2:", "3:\xfe"]);
  expect(await linesOf([bytes, bytes], { wholeFile: true })).toEqual([`1:${"\xff\xfe\0\r\n\n\xfe".repeat(2)}`]);
  expect(await linesOf([], { wholeFile: true })).toEqual(["1:"]);
});

it("decodes the given encoding", async () => {
  expect(await linesOf([Uint8Array.of(0x80, 0xe9, 0x93)], { encoding: "windows-1252" })).toEqual(["1:€é“"]);
  expect(await linesOf([utf16("é\n\ufffd")], { encoding: "utf-16le" })).toEqual(["1:é", "2:\ufffd"]);
  expect(await linesOf([], { encoding: "klingon" })).toEqual([expect.stringContaining("unknown --encoding klingon")]);
});

it.each([
  [Buffer.from("a\ncaf\xe9\nc\n", "latin1"), /^line 2 is not valid UTF-8; .*--encoding windows-1252/],
  [Buffer.from("a\n\0b\nc\n"), /^line 2 contains NUL bytes, .*save it as UTF-8/],
  [Buffer.concat([utf16("\ufeffa\n"), Buffer.from("order-2\n")]), /^line 2 or a later one is not valid UTF-16LE/],
  [utf16("\ufeffa\nb").subarray(0, -1), /^line 2 or a later one is not valid UTF-16LE/],
])("returns the lines before invalid text, and then its cause (%#)", async (bytes, message) => {
  expect(await linesOf([bytes])).toEqual(["1:a", expect.stringMatching(message)]);
});

it("rejects half a surrogate pair, after the lines of earlier chunks", async () => {
  const problem = expect.stringMatching(/^line 2 or a later one is not valid UTF-16LE/);
  expect(await linesOf([utf16("\ufeffa\n"), utf16("b\n\ud800\nc\n")])).toEqual(["1:a", problem]);
});

it("returns a line without waiting for more input", async () => {
  async function* typed() {
    yield Buffer.from("a\n");
    await new Promise(() => {});
  }
  expect((await new InputReader({}).read(typed()).next()).value).toEqual([{ bytes: Buffer.from("a"), number: 1 }]);
});

it("finds the same records regardless of encoding, line endings, delimiter and chunk boundaries", async () => {
  const encodings = constantFrom<(text: string) => Buffer>(
    (text) => Buffer.from(text),
    (text) => Buffer.from(`\ufeff${text}`),
    (text) => utf16(`\ufeff${text}`),
    (text) => utf16(`\ufeff${text}`).swap16(),
  );
  // The UTF-16 encodings of U+010A and U+0D0A contain the bytes of LF and CR.
  const word = array(constantFrom("a", "é", "😀", "\u010a", "\u0d0a", "\ufffd"), { minLength: 1, maxLength: 3 });
  const records = array(word.map((characters) => characters.join("")));
  const delimiters = constantFrom("\n", "\n--\n", ";", "\0", "€€");
  const endings = constantFrom("\n", "\r\n", "\r", "\r\r\n");
  const cuts = array(nat(5), { size: "medium" });
  await assert(
    asyncProperty(records, delimiters, endings, boolean(), encodings, cuts, async (...values) => {
      const [expected, delimiter, ending, hasFinalNewline, encode, sizes] = values;
      let rest = encode(`${expected.join(delimiter)}${hasFinalNewline ? "\n" : ""}`.replaceAll("\n", ending));
      const chunks = [...sizes, rest.length].map((size) => {
        const chunk = rest.subarray(0, size);
        rest = rest.subarray(size);
        return chunk;
      });
      const step = delimiter.split("\n").length - 1;
      expect(await linesOf(chunks, { delimiter })).toEqual(expected.map((text, at) => `${1 + at * step}:${text}`));
    }),
    { numRuns: 300 },
  );
});
