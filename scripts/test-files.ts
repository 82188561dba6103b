// Finds test files by their text, which is much faster than loading them.
import { readdirSync, readFileSync } from "node:fs";
import { posix } from "node:path";

/** Returns the paths of the test files below a directory whose text satisfies a condition. */
export function findTests(directory: string, matches: (text: string) => boolean): string[] {
  return readdirSync(directory, { withFileTypes: true }).flatMap((entry) => {
    const path = posix.join(directory, entry.name);
    if (entry.isDirectory()) return /^(\.|node_modules$|dist$)/.test(entry.name) ? [] : findTests(path, matches);
    return path.endsWith(".test.ts") && matches(readFileSync(path, "utf8")) ? [path] : [];
  });
}

export function hasModuleTag(text: string, tag: string): boolean {
  return text.includes(`* @module-tag ${tag}`);
}

/** A tag can be written in many ways, so any use of the word counts. */
export function mayHaveLongTests(text: string): boolean {
  return /\blong\b/i.test(text);
}
