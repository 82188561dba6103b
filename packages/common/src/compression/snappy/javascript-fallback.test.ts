import { afterAll, expect, it, vi } from "vitest";
import { CLIENT_BATCHES } from "../testing/client-batches.ts";

/** Loads the decoder as if WebAssembly and these packages were missing. */
async function loadWithout(...missing: string[]) {
  vi.resetModules();
  const wasm = await vi.importActual<typeof import("../wasm.ts")>("../wasm.ts");
  const { loadCodec } = await vi.importActual<typeof import("../load-codec.ts")>("../load-codec.ts");
  const fail = () => {
    throw new Error("unavailable");
  };
  vi.doMock("../wasm.ts", () => ({ ...wasm, instantiateWasm: fail }));
  vi.doMock("../load-codec.ts", () => ({
    loadCodec: (name: string) => (missing.includes(name) ? fail() : loadCodec(name)),
  }));
  const { decompressSnappy } = await import("./decompress-snappy.ts");
  return (bytes: Uint8Array) => Buffer.from(decompressSnappy(bytes, 1 << 24, true));
}

const { decompressSnappy: decompressWithWasm } = await import("./decompress-snappy.ts");

// Test files share their modules, so later ones must not get the altered decoders.
afterAll(() => {
  vi.doUnmock("../load-codec.ts");
  vi.doUnmock("../wasm.ts");
  vi.resetModules();
});

it("snappyjs reads the batches of all clients", async () => {
  const decompress = await loadWithout("snappy");
  const batches = CLIENT_BATCHES.filter(({ codec }) => codec === "snappy");
  expect(batches).not.toEqual([]);
  for (const { payload } of batches) {
    expect(decompress(payload).equals(decompressWithWasm(payload, 1 << 24, true))).toBe(true);
  }
});

it.each([
  ["less output than declared", [2, 0, 97]],
  ["more output than declared", [1, 4, 97, 98]],
  ["a truncated copy", [5, 0, 97, 1]],
  ["an offset of 2^32 - 1", [2, 0, 97, 3, 0xff, 0xff, 0xff, 0xff]],
  ["a literal whose signed length leads back to its tag", [1, 0xfc, 0xfa, 0xff, 0xff, 0xff]],
])("a block with %s does not reach snappyjs", async (_, block) => {
  const decompress = await loadWithout("snappy");
  expect(() => decompress(Uint8Array.from(block))).toThrow("a snappy block is truncated or corrupt");
});

it("the error names the remedy if there is no decoder", async () => {
  const decompress = await loadWithout("snappy", "snappyjs");
  expect(() => decompress(Uint8Array.of(1, 0, 97))).toThrow(/--jitless.*--disable-wasm-trap-handler/);
});
