/** Command-line flags that the benchmarks share. */
import { tmpdir } from "node:os";

export const OUTPUT_FLAGS = {
  json: { type: "boolean", default: false },
} as const;

export const DIRECTORY_FLAGS = {
  directory: { type: "string", default: tmpdir() },
} as const;
