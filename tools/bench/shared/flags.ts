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
  if (!Number.isSafeInteger(value) || value < 1) fail(`--${flag} takes a positive integer`);
  return value;
}

/** Applies `--only`: returns the measurements whose name contains the text. Exits if there are none. */
export function select<Item>(items: readonly Item[], text: string, nameOf: (item: Item) => string): Item[] {
  const chosen = items.filter((item) => nameOf(item).includes(text));
  if (chosen.length === 0) fail(`no measurement contains "${text}": ${items.map(nameOf).join("; ")}`);
  return chosen;
}

function fail(message: string): never {
  console.error(message);
  process.exit(1);
}
