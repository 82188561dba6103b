import { execFile } from "node:child_process";

import { createRequire } from "node:module";
import { dirname, join, resolve } from "node:path";
import { promisify } from "node:util";

import type { Options } from "tsup";

/** The build options of all packages: one ESM file per entry. `tsc` writes the declarations next to it. */
export const baseOptions: Options = {
  entry: ["src/index.ts"],
  format: "esm",
  target: "node26",
  platform: "neutral",
  dts: false,
  sourcemap: true,
  clean: true,
  // Removes the simulator's coverage marks (packages/testkit/sometimes.d.ts) from published code.
  esbuildOptions: (options) => {
    options.dropLabels = ["SIMULATION"];
  },
};

/** The build options of a library: ES modules and their declarations in `dist`. */
export const libraryOptions: Options = {
  ...baseOptions,
  onSuccess: () => tsc("-p", "tsconfig.build.json"),
};

/** Runs the compiler's script with Node.js, because on Windows `tsc` is a `.cmd` file, which needs a shell. */
export async function tsc(...args: string[]): Promise<void> {
  const script = join(dirname(createRequire(resolve("package.json")).resolve("typescript/package.json")), "bin/tsc");
  await promisify(execFile)(process.execPath, [script, ...args]).catch(showOutput);
}

function showOutput({ stdout, stderr }: { stdout: string; stderr: string }): never {
  throw new Error(`tsc failed\n${stdout}${stderr}`);
}
