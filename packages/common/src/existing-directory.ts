import { statSync } from "node:fs";
import { resolve } from "node:path";
import { UsageError } from "./usage-error.ts";

/**
 * Returns the absolute path.
 *
 * @throws UsageError if the directory does not exist.
 */
export function existingDirectory(argument: string): string {
  const directory = resolve(argument);
  if (statSync(directory, { throwIfNoEntry: false })?.isDirectory()) return directory;
  throw new UsageError(`directory ${directory} does not exist`);
}
