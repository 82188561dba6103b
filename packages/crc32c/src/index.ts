import { type Crc32c, createFolding } from "./folding.ts";
import { crc32cSlicing } from "./slicing.ts";

export { crc32cConcat } from "./concat.ts";

/** Declared here, because packages that compile without the Node.js types include this file. */
interface Runtime {
  readonly process?: {
    getBuiltinModule?(name: "node:zlib"): { readonly crc32c?: (bytes: Uint8Array, seed: number) => number };
  };
}

// Not an import, so that the codecs of the Kafka protocol can be bundled for a browser.
const zlib = (globalThis as Runtime).process?.getBuiltinModule?.("node:zlib");

/** Bun 1.5, Deno 2.9 and browsers have no `zlib.crc32c`. */
const checksum = zlib?.crc32c ?? crc32cSlicing;

/** Input size at which folding outweighs the cost of its copies. */
const FOLDING_BYTES_MIN = 6 * 1024;
/** Created at the first long input, so that it does not delay the startup. */
let checksumLong: Crc32c | undefined;

/**
 * Returns the CRC-32C (Castagnoli; RFC 3720, appendix B.4) of `bytes`.
 *
 * @param bytes The input. It is neither modified nor retained.
 * @param seed The CRC-32C of the preceding bytes, or 0 to start. `crc32c(b, crc32c(a))` is the CRC of `a` followed by
 * `b`.
 * @returns An unsigned 32-bit integer.
 */
export function crc32c(bytes: Uint8Array, seed = 0): number {
  // Plain JavaScript can pass the other inputs of `zlib.crc32c`, such as a string.
  if (bytes.length < FOLDING_BYTES_MIN || !(bytes instanceof Uint8Array)) return checksum(bytes, seed >>> 0);
  checksumLong ??= foldingIfAvailable();
  return checksumLong(bytes, seed >>> 0);
}

function foldingIfAvailable(): Crc32c {
  try {
    return createFolding(checksum);
  } catch {
    // WebAssembly is missing under `--jitless`, and its memory does not fit every `ulimit -v`.
    return checksum;
  }
}
