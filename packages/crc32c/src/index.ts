import { type Crc32c, createFolding } from "./folding.ts";
import { crc32cSlicing } from "./slicing.ts";

export { crc32cConcat } from "./concat.ts";

/** Input size at which hardware instructions outweigh the cost of the native call. */
const NATIVE_BYTES_MIN = 200;
/** Input size at which folding outweighs the cost of its copies. */
const FOLDING_BYTES_MIN = 6 * 1024;

/** Declared here so that the package compiles without the Node.js types. */
declare const process: {
  arch: string;
  report?: { getReport(): object };
  getBuiltinModule(name: "node:fs"): { readFileSync(path: string, encoding: "latin1"): string };
  getBuiltinModule(name: "node:module"): {
    createRequire(from: string): (name: "@node-rs/crc32") => { crc32c: Crc32c };
  };
};

/** Falls back to JavaScript, which is several times slower, if no binary is installed for this platform. */
const crc32cMedium = native() ?? crc32cSlicing;
/** Created at the first long input, so that it does not delay the startup. */
let crc32cLong: Crc32c | undefined;

/** WebAssembly is missing under `--jitless`, and its memory does not fit every limit on the address space. */
function folding(): Crc32c | null {
  try {
    // The gain over the CPU's instructions has been measured only on x64.
    if (crc32cMedium !== crc32cSlicing && process.arch !== "x64") return null;
    return createFolding(crc32cMedium);
  } catch {
    return null;
  }
}

function native(): Crc32c | null {
  try {
    const { createRequire } = process.getBuiltinModule("node:module");
    const load = createRequire((import.meta as unknown as { url: string }).url);
    return withoutFullReport(() => load("@node-rs/crc32").crc32c);
  } catch {
    return null;
  }
}

/**
 * On Linux without `/usr/bin/ldd`, the addon's loader looks for musl among the shared objects in a diagnostic report. A
 * full report blocks on a reverse DNS lookup for every open socket.
 */
function withoutFullReport(load: () => Crc32c): Crc32c {
  const { report } = process;
  if (report === undefined) return load();
  const { getReport } = report;
  const { readFileSync } = process.getBuiltinModule("node:fs");
  report.getReport = () => ({ sharedObjects: readFileSync("/proc/self/maps", "latin1").split("\n") });
  try {
    return load();
  } finally {
    report.getReport = getReport;
  }
}

/**
 * Returns the CRC-32C (Castagnoli; RFC 3720, appendix B.4) of `bytes`.
 *
 * @param bytes The input. It is neither modified nor retained.
 * @param seed The CRC-32C of the preceding bytes, or 0 to start. `crc32c(b, crc32c(a))` is the CRC of `a` followed by
 * `b`.
 * @returns An unsigned 32-bit integer.
 */
export function crc32c(bytes: Uint8Array, seed = 0): number {
  if (bytes.length < NATIVE_BYTES_MIN) return crc32cSlicing(bytes, seed);
  if (bytes.length < FOLDING_BYTES_MIN) return crc32cMedium(bytes, seed);
  crc32cLong ??= folding() ?? crc32cMedium;
  return crc32cLong(bytes, seed);
}
