/**
 * Reads WebAssembly decoders, in base64, from the npm packages that embed them. Neither package exports its module, and
 * their own wrappers copy each result and cannot release memory; that of `zstddec` is also asynchronous and ignores
 * errors. The builds of libraries replace this file with the two strings (see `tsup.codecs.ts`).
 */
import { readFileSync } from "node:fs";
// Not a named import, which would collide with the `createRequire` that many bundles declare in a banner.
import nodeModule from "node:module";

/** The file that embeds the module, by the name of the function that returns it. */
export const WASM_FILES = { snappyWasm: "hysnappy/js/uncompress.js", zstdWasm: "zstddec/stream" } as const;

export function snappyWasm(): string {
  return readEmbeddedWasm(WASM_FILES.snappyWasm).base64;
}

export function zstdWasm(): string {
  return readEmbeddedWasm(WASM_FILES.zstdWasm).base64;
}

export function readEmbeddedWasm(specifier: string): { readonly path: string; readonly base64: string } {
  const path = nodeModule.createRequire(import.meta.url).resolve(specifier);
  // Every module starts with the same magic number.
  const found = /["'](AGFzbQ[^"']+)/.exec(readFileSync(path, "latin1"));
  if (found === null) throw new Error(`${specifier} does not embed a WebAssembly module`);
  return { path, base64: found[1]! };
}
