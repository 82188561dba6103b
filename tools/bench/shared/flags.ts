/** Command-line flags that the benchmarks share. */
import { tmpdir } from "node:os";

export const OUTPUT_FLAGS = {
  json: { type: "boolean", default: false },
  help: { type: "boolean", default: false },
} as const;

/** `--folder` is a deprecated alias of `--directory`. */
export const DIRECTORY_FLAGS = {
  directory: { type: "string" },
  folder: { type: "string", default: tmpdir() },
} as const;

/** Parses the value of a flag. Exits if it is not a positive integer. */
export function positiveInteger(flag: string, text: string): number {
  const value = Number(text);
  if (Number.isSafeInteger(value) && value >= 1) return value;
  console.error(`--${flag} takes a positive integer`);
  process.exit(1);
}
