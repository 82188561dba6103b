import { array, assert, asyncProperty, constantFrom, nat } from "fast-check";
import { expect, it } from "vitest";
import { readLines } from "./lines.ts";

async function linesOf(chunks: readonly (string | Uint8Array)[]): Promise<string[]> {
  async function* input() {
    for (const chunk of chunks) yield Buffer.from(chunk as string);
  }
  const lines: string[] = [];
  for await (const some of readLines(input())) {
    for (const { bytes, number } of some) lines.push(`${number}:${Buffer.from(bytes).toString("latin1")}`);
  }
  return lines;
}

it("returns numbered lines, including empty ones and an unterminated last line", async () => {
  expect(await linesOf(["a\n\nb", "c\nd"])).toEqual(["1:a", "2:", "3:bc", "4:d"]);
  expect(await linesOf([])).toEqual([]);
  expect(await linesOf(["a\n"])).toEqual(["1:a"]);
});

it("accepts Windows line endings and binary data", async () => {
  expect(await linesOf(["\ufeffa\r\nb\r", "\nc"])).toEqual(["1:a", "2:b", "3:c"]);
  expect(await linesOf([Uint8Array.of(0xff, 0, 10, 0xfe)])).toEqual(["1:\xff\0", "2:\xfe"]);
});

it("finds the same lines regardless of chunk boundaries", async () => {
  await assert(
    asyncProperty(array(constantFrom("a", "b", "\n", "\r\n")), array(nat(4)), async (parts, cuts) => {
      const text = parts.join("");
      const chunks: string[] = [];
      let at = 0;
      for (const size of [...cuts, text.length]) {
        chunks.push(text.slice(at, at + size));
        at += size;
      }
      expect(await linesOf(chunks)).toEqual(await linesOf([text]));
    }),
  );
});
