/** Command-line flags that the benchmarks share. */
import { tmpdir } from "node:os";

export const OUTPUT_FLAGS = {
  json: { type: "boolean", default: false },
} as const;

/** `--folder` is a deprecated alias of `--directory`. */
export const DIRECTORY_FLAGS = {
  directory: { type: "string" },
  folder: { type: "string", default: tmpdir() },
} as const;
