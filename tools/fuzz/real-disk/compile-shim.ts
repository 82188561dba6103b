import { execFileSync } from "node:child_process";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { UnsupportedHostError } from "./unsupported-host-error.ts";

/**
 * Compiles `<name>.c` into a library for LD_PRELOAD in this directory, and returns its path.
 *
 * @throws {UnsupportedHostError} If there is no C compiler.
 */
export function compileShim(name: string, directory: string): string {
  const source = fileURLToPath(new URL(`${name}.c`, import.meta.url));
  const library = join(directory, `${name}.so`);
  try {
    execFileSync("cc", ["-shared", "-fPIC", "-O1", "-o", library, source, "-ldl"], { stdio: "pipe" });
  } catch (cause) {
    throw new UnsupportedHostError(`${name}.c needs a C compiler (${(cause as Error).message.trim()})`);
  }
  return library;
}
