import { expect, it } from "vitest";
import { KeyHash } from "./key-hash.ts";

/** The SipHash reference vectors: key 00 01 … 0f, message 00 01 … of the given length. */
const VECTORS: readonly (readonly [length: number, hash: string])[] = [
  [0, "a3817f04ba25a8e66df67214c7550293"],
  [1, "da87c1d86b99af44347659119b22fc45"],
  [7, "a1f1ebbed8dbc153c0b84aa61ff08239"],
  [8, "3b62a9ba6258f5610f83e264f31497b4"],
  [15, "5493e99933b0a8117e08ec0f97cfc3d9"],
];

it.each(VECTORS)("computes 128-bit SipHash-2-4 of %i bytes", (length, expected) => {
  const hash = new KeyHash([0x03020100, 0x07060504, 0x0b0a0908, 0x0f0e0d0c]);
  const words = hash.hash(Uint8Array.from({ length }, (_, at) => at));
  expect(Buffer.from(words.buffer, words.byteOffset, 16).toString("hex")).toBe(expected);
});

it("depends on its key", () => {
  const bytes = Uint8Array.of(1, 2, 3);
  const one = new KeyHash([1, 2, 3, 4]).hash(bytes);
  const other = new KeyHash([1, 2, 3, 5]).hash(bytes);
  expect([...one]).not.toEqual([...other]);
});
