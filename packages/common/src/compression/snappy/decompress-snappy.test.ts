import { compressSync } from "snappy";
import { afterAll, afterEach, beforeEach, expect, it, vi } from "vitest";
import { JAVA_HEADER } from "./java-framing.ts";

const BLOCK = Uint8Array.of(1, 0, 7);

let decompressSnappy: typeof import("./decompress-snappy.ts").decompressSnappy;
beforeEach(async () => {
  vi.resetModules();
  ({ decompressSnappy } = await import("./decompress-snappy.ts"));
});
afterEach(() => void vi.unstubAllGlobals());

// Test files share their modules, so later ones must not get the altered decoders.
afterAll(() => {
  vi.resetModules();
});

it("replaces its instance after a trap", () => {
  const { Module, Instance, RuntimeError } = Reflect.get(globalThis, "WebAssembly");
  class Trapping {
    readonly exports: object;
    constructor(module: object) {
      const uncompress = (): never => {
        throw new RuntimeError("unreachable");
      };
      this.exports = { ...new Instance(module).exports, uncompress };
    }
  }
  vi.stubGlobal("WebAssembly", { Module, Instance: Trapping });
  expect(() => decompressSnappy(BLOCK, 10, true)).toThrow("decoder failed");
  vi.unstubAllGlobals();
  expect([...decompressSnappy(BLOCK, 10, true)]).toEqual([7]);
});

it("shares one instance among a series of large blocks", () => {
  const { Module, Instance } = Reflect.get(globalThis, "WebAssembly");
  let instances = 0;
  class Counted extends Instance {
    constructor(module: object) {
      super(module);
      instances++;
    }
  }
  vi.stubGlobal("WebAssembly", { Module, Instance: Counted });
  for (const sizeBytes of [6_000_000, 7_000_000, 6_000_000]) {
    expect(decompressSnappy(compressSync(Buffer.alloc(sizeBytes)), 2 ** 25, true)).toHaveLength(sizeBytes);
    expect(() => decompressSnappy(compressSync(Buffer.alloc(sizeBytes)).subarray(0, -1), 2 ** 25, true)).toThrow(
      "corrupt",
    );
  }
  expect(instances).toBe(1);
});

it("names the remedy if WebAssembly is missing", () => {
  vi.stubGlobal("WebAssembly", undefined);
  expect(() => decompressSnappy(BLOCK, 1, true)).toThrow("without --jitless");
});

it("rejects a snappy-java header without blocks, which is still read from stored batches", () => {
  expect(() => decompressSnappy(JAVA_HEADER, 1, true)).toThrow("no block");
  expect(decompressSnappy(JAVA_HEADER, 1, false)).toHaveLength(0);
});

it("rejects a literal of 2^32 bytes, but not data that looks like its tag", () => {
  const tag = [0xfc, 0xff, 0xff, 0xff, 0xff];
  const elements = [0xf0, 4, ...tag, 0x01, 1, 0x02, 1, 0, 0x03, 1, 0, 0, 0, 0, 9];
  expect(decompressSnappy(Uint8Array.of(12, ...elements), 20, true)).toHaveLength(12);
  expect(() => decompressSnappy(Uint8Array.of(12, ...elements, ...tag), 20, true)).toThrow("corrupt");
});
