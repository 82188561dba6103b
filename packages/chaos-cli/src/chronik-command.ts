import { existsSync } from "node:fs";
import { delimiter, join, resolve } from "node:path";
import { fileURLToPath } from "node:url";

/** A program and its first arguments. */
export type Command = readonly [program: string, ...args: string[]];

/** Path of the server bundle in a checkout. This package's source and bundle are at the same depth. */
const IN_CHECKOUT = fileURLToPath(new URL("../../../apps/server/dist/chronik.js", import.meta.url));

/**
 * Finds the `chronik` command: the given path, then this checkout's build, then PATH.
 *
 * @throws Error if there is none.
 */
export function findChronik(
  given: string | undefined,
  locations: { checkout: string; path: string } = { checkout: IN_CHECKOUT, path: process.env.PATH ?? "" },
): Command {
  if (given !== undefined) {
    if (existsSync(given)) return commandOf(resolve(given));
    throw new Error(`${given} does not exist: specify the path of a chronik command or its chronik.js`);
  }
  if (existsSync(locations.checkout)) return commandOf(locations.checkout);
  for (const directory of locations.path.split(delimiter)) {
    if (directory !== "" && existsSync(join(directory, "chronik"))) return [join(directory, "chronik")];
  }
  throw new Error(
    "chronik command not found: install @chronik/server, or specify it with --chronik; to test a running cluster " +
      "instead, use --cluster",
  );
}

function commandOf(path: string): Command {
  return /\.[cm]?js$/.test(path) ? [process.execPath, path] : [path];
}
