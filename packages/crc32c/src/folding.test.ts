import { execFileSync } from "node:child_process";
import { createHash } from "node:crypto";
import zlib from "node:zlib";
import * as fc from "fast-check";
import { describe, expect, test } from "vitest";
import { COARSE_BYTES_MIN, type Crc32c, createFolding, FOLDED_BYTES_MIN } from "./folding.ts";
import { crc32c } from "./index.ts";
import { crc32cSlicing } from "./slicing.ts";

const { crc32c: reference } = zlib as unknown as { crc32c(bytes: Uint8Array, seed?: number): number };
const DATA = new Uint8Array(createHash("shake128", { outputLength: 3 << 20 }).digest());
const SEEDS = [0, 1, 0x80000000, 0xe3069283, 0xffffffff];
const folding = createFolding(crc32cSlicing);

/** Returns the inputs of these lengths for which the function differs from the reference. */
function mismatches(compute: Crc32c, lengths: number[], alignments: number[], seeds: number[]) {
  const found = [];
  for (const length of lengths) {
    for (const alignment of alignments) {
      const bytes = DATA.subarray(alignment, alignment + length);
      for (const seed of seeds) {
        if (compute(bytes, seed) !== reference(bytes, seed)) found.push({ length, alignment, seed });
      }
    }
  }
  return found.slice(0, 5);
}

const range = (from: number, to: number) => Array.from({ length: to - from }, (_, index) => from + index);

describe("folding", () => {
  test("equals the reference for all small lengths, alignments and seeds", () => {
    expect(mismatches(folding, range(FOLDED_BYTES_MIN, 1500), range(0, 16), SEEDS)).toEqual([]);
    expect(mismatches(crc32c, range(0, 1500), range(0, 16), SEEDS)).toEqual([]);
  });

  test("equals the reference at every length, past the first reuse of the window", () => {
    expect(mismatches(crc32c, range(0, 2 * COARSE_BYTES_MIN), [3], [0xe3069283])).toEqual([]);
  });

  test("equals the reference for large inputs in any order, and leaves them unchanged", () => {
    const before = reference(DATA);
    const lengths = fc.integer({ min: FOLDED_BYTES_MIN, max: 2 << 20 });
    fc.assert(
      fc.property(lengths, fc.nat(1 << 20), fc.nat(0xffffffff), (length, alignment, seed) => {
        expect(mismatches(folding, [length], [alignment], [seed])).toEqual([]);
      }),
    );
    expect(reference(DATA)).toBe(before);
  });

  test.each([["x".repeat(7000)], [new Uint16Array(DATA.buffer, 0, 7000)], [new DataView(DATA.buffer, 0, 9)]])(
    "is not applied to other types of input (%#)",
    (input) => expect(crc32c(input as never)).toBe(reference(input as never)),
  );

  test("is not required: a runtime without WebAssembly gets the same CRC", () => {
    const program = `import { crc32c } from "@chronik/crc32c";
      console.log(typeof WebAssembly, crc32c(new Uint8Array(100_000).fill(7)));`;
    const flags = ["--conditions=source", "--input-type=module"];
    const source = `delete globalThis.WebAssembly; ${program}`;
    const output = execFileSync(process.execPath, [...flags, "--eval", source], { cwd: import.meta.dirname });
    expect(String(output).trim()).toBe(`undefined ${reference(new Uint8Array(100_000).fill(7))}`);
  });
});
