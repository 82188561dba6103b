import { readdirSync, readFileSync, statSync, writeFileSync } from "node:fs";
import { join, relative } from "node:path";
import { brotliCompressSync } from "node:zlib";

/** Skips the preallocated 10 MB indexes of active segments, which the import does not need. */
const FILE_BYTES_MAX = 1_000_000;

/**
 * Archives a log directory as a test fixture: compressed JSON that maps each path to its contents in hex. Returns the
 * size.
 */
export function writeSample(directory: string, file: string): number {
  const entries = readdirSync(directory, { recursive: true, withFileTypes: true });
  const paths = entries.filter((entry) => entry.isFile()).map((entry) => join(entry.parentPath, entry.name));
  const kept = paths.filter((path) => statSync(path).size < FILE_BYTES_MAX).sort();
  const contents = kept.map((path) => [relative(directory, path), readFileSync(path, "hex")]);
  const packed = brotliCompressSync(JSON.stringify(Object.fromEntries(contents)));
  writeFileSync(file, packed);
  return packed.length;
}
