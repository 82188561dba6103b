import { execFile } from "node:child_process";
import { mkdtempDisposableSync, readFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { promisify } from "node:util";
import { build } from "esbuild";

/** A file in a package's `examples/` directory that its README duplicates. */
export interface ReadmeExample {
  readonly code: string;
  /** All TypeScript code blocks of the README, in order. */
  readonly inReadme: readonly string[];
  /** Runs the example in a separate process and an empty directory. Resolves with the output of each run. */
  run(times?: number): Promise<string[]>;
}

/**
 * @param test The `import.meta.url` of a test in the package's `test/` directory.
 * @param readme The path of the README, relative to that test.
 */
export function readmeExample(test: string, name: string, readme = "../README.md"): ReadmeExample {
  const pathOf = (relative: string) => fileURLToPath(new URL(relative, test));
  const file = pathOf(`../examples/${name}`);
  return {
    code: readFileSync(file, "utf8"),
    inReadme: Array.from(readFileSync(pathOf(readme), "utf8").matchAll(/```ts\n([\s\S]*?)```/g), (block) => block[1]!),
    run: async (times = 1) => {
      using directory = mkdtempDisposableSync(join(tmpdir(), "chronik-example-"));
      const program = join(directory.path, "example.mjs");
      await bundle(file, program);
      const printed: string[] = [];
      while (printed.length < times) {
        printed.push((await promisify(execFile)(process.execPath, [program], { cwd: directory.path })).stdout);
      }
      return printed;
    },
  };
}

/** Bundles a TypeScript file with its imports. The bundle starts many times faster than the source. */
export async function bundle(file: string, program: string): Promise<void> {
  await build({
    entryPoints: [file],
    outfile: program,
    bundle: true,
    format: "esm",
    platform: "node",
    conditions: ["source"],
    // For bundled CommonJS modules.
    banner: { js: 'import { createRequire } from "node:module"; const require = createRequire(import.meta.url);' },
    logLevel: "warning",
  });
}
