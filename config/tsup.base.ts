import { execFile } from "node:child_process";
import { cpSync, readdirSync, writeFileSync } from "node:fs";
import { createRequire } from "node:module";
import { dirname, join, resolve } from "node:path";
import { promisify } from "node:util";
import { build } from "esbuild";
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

/** The build options of a library: ESM and declarations in `dist`, and CommonJS in `dist/cjs`. */
export const libraryOptions: Options = {
  ...baseOptions,
  onSuccess: async () => {
    await Promise.all([writeCommonJs(), tsc("-p", "tsconfig.build.json")]);
    copyDeclarations();
  },
};

/** Runs the compiler's script with Node.js, because on Windows `tsc` is a `.cmd` file, which needs a shell. */
export async function tsc(...args: string[]): Promise<void> {
  const script = join(dirname(createRequire(resolve("package.json")).resolve("typescript/package.json")), "bin/tsc");
  await promisify(execFile)(process.execPath, [script, ...args]).catch(showOutput);
}

/** Converts each built file separately, so that entries share modules as they do in ESM. */
async function writeCommonJs(): Promise<void> {
  await build({
    entryPoints: filesIn("dist", ".js"),
    outbase: "dist",
    outdir: "dist/cjs",
    format: "cjs",
    platform: "node",
    target: "node26",
    sourcemap: true,
    define: { "import.meta.url": "__filename" },
  });
  writeFileSync("dist/cjs/package.json", '{ "type": "commonjs", "sideEffects": false }\n');
}

/** The nearest `package.json` determines whether a declaration file is ESM or CommonJS. */
function copyDeclarations(): void {
  for (const file of filesIn("dist", ".d.ts")) cpSync(file, join("dist/cjs", file.slice("dist/".length)));
}

function filesIn(directory: string, ending: string): string[] {
  const names = readdirSync(directory, { recursive: true, encoding: "utf8" });
  return names.filter((name) => name.endsWith(ending) && !name.startsWith("cjs")).map((name) => `${directory}/${name}`);
}

function showOutput({ stdout, stderr }: { stdout: string; stderr: string }): never {
  throw new Error(`tsc failed\n${stdout}${stderr}`);
}
