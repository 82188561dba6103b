import { readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { fileURLToPath } from "node:url";

export const PACKAGES = fileURLToPath(new URL("../../../", import.meta.url));
/** Files that are not product code. */
const OTHER = /\.test\.ts$|[\\/](testing|generated)[\\/]/;

/** A text replacement in a source file. */
export interface Edit {
  /** Must occur exactly once in the package's sources. Whitespace is ignored. */
  readonly find: string;
  readonly replace: string;
}

/** A source mutation that removes one safeguard. It is applied only to a copy of the source. */
export interface InjectedBug extends Edit {
  /** What goes wrong, with a reference to any real-world occurrence. */
  readonly name: string;
  /** The directory under `packages/`. */
  readonly package: string;
  /** Path relative to the package's `src/`, if the text alone is ambiguous. */
  readonly file?: string;
  /** Further edits, if a second safeguard backs up the first. */
  readonly also?: readonly Edit[];
}

/**
 * Returns the contents of the files that the bug changes, by path.
 *
 * @throws {Error} if a search text does not occur exactly once in the package.
 */
export function injectBug(bug: InjectedBug): ReadonlyMap<string, string> {
  const directory = join(PACKAGES, bug.package, "src");
  const sources = sourcesOf(directory);
  const changed = new Map<string, string>();
  for (const { find, replace } of [bug, ...(bug.also ?? [])]) {
    const pattern = patternOf(find);
    let count = 0;
    for (const [path, original] of sources) {
      if (bug.file !== undefined && path !== join(directory, bug.file)) continue;
      const source = changed.get(path) ?? original;
      const mutated = source.replace(pattern, () => {
        count++;
        return replace;
      });
      if (mutated !== source) changed.set(path, mutated);
    }
    if (count !== 1)
      throw new Error(
        `"${bug.name}" must match packages/${bug.package} exactly once, but matches ${count} times: "${find}"`,
      );
  }
  return changed;
}

const read = new Map<string, ReadonlyMap<string, string>>();

/** Returns a package's product sources, cached from the first call. */
function sourcesOf(directory: string): ReadonlyMap<string, string> {
  let sources = read.get(directory);
  if (sources === undefined) {
    const files = readdirSync(directory, { recursive: true, encoding: "utf8" });
    const product = files.filter((file) => file.endsWith(".ts") && !OTHER.test(file));
    sources = new Map(product.map((file) => [join(directory, file), readFileSync(join(directory, file), "utf8")]));
    read.set(directory, sources);
  }
  return sources;
}

/** Builds a pattern that matches the same tokens with any whitespace, and any trailing commas that a formatter adds. */
function patternOf(text: string): RegExp {
  const parts = text.match(/\w+|[^\w\s]/g) ?? [];
  let pattern = "";
  let isWord = false;
  for (const part of parts) {
    const wasWord = isWord;
    isWord = /\w/.test(part);
    if (pattern !== "") pattern += wasWord && isWord ? "\\s+" : "\\s*";
    if (/[)\]}]/.test(part)) pattern += ",?\\s*";
    pattern += isWord ? part : `\\${part}`;
  }
  return new RegExp(`(?<!\\w)${pattern}${isWord ? "(?!\\w)" : ""}`, "g");
}
