/**
 * Builds one CommonJS bundle, which Jest can load, and an ES module that re-exports it. The bundle includes the broker,
 * because a seed is valid for one version of it only.
 */
import { cpSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import type { Plugin } from "esbuild";
import { defineConfig } from "tsup";
import { baseOptions, tsc } from "../../config/tsup.base.ts";
import { licenses } from "../../config/tsup.licenses.ts";

/** Chronik's own test code. The simulated disk needs testkit's random number generator, as in `@chronik/wal`. */
const TEST_CODE = [
  /^src\/.*\/testing\/|\.test\.ts$/,
  /^\.\.\/testkit\/(?!src\/seeded-random\.ts$)/,
  /\/node_modules\/@?vitest\//,
];
const BUNDLE_BYTES_MAX = 5_600_000;

const checkContents: Plugin = {
  name: "check-contents",
  setup(build) {
    build.onEnd(({ metafile }) => {
      const errors = Object.entries(metafile?.outputs ?? {}).flatMap(([bundle, { inputs, bytes }]) => [
        ...Object.entries(inputs)
          .filter(([file, { bytesInOutput }]) => bytesInOutput > 0 && TEST_CODE.some((rule) => rule.test(file)))
          .map(([file]) => `${file} must not be bundled`),
        ...(bytes > BUNDLE_BYTES_MAX ? [`${bundle} has ${bytes} bytes; the limit is ${BUNDLE_BYTES_MAX}`] : []),
      ]);
      return { errors: errors.map((text) => ({ text })) };
    });
  },
};

/** The command loads the library's bundle, instead of containing a second copy of it. */
const shareBundle: Plugin = {
  name: "share-bundle",
  setup(build) {
    build.onResolve({ filter: /^\.\.\/index\.ts$/ }, ({ importer }) =>
      /compare[\\/]cli\.ts$/.test(importer) ? { path: "./index.js", external: true } : undefined,
    );
  },
};

/** protobufjs loads `long` if it can, but Chronik's codecs read and write 64-bit fields as numbers. */
const omitLong: Plugin = {
  name: "omit-long",
  setup(build) {
    build.onResolve({ filter: /^long$/ }, ({ importer }) =>
      /[\\/]protobufjs[\\/]/.test(importer) ? { path: "long", namespace: "omitted" } : undefined,
    );
    build.onLoad({ filter: /.*/, namespace: "omitted" }, () => ({ contents: "module.exports = null;" }));
  },
};

export default defineConfig({
  ...baseOptions,
  entry: { index: "src/index.ts", cli: "src/compare/cli.ts" },
  format: "cjs",
  outDir: "dist/cjs",
  outExtension: () => ({ js: ".js" }),
  platform: "node",
  splitting: false,
  removeNodeProtocol: false,
  noExternal: [/^@chronik\//],
  // The bundle is readable, and test runners would parse a source map for every stack trace that passes through it.
  sourcemap: false,
  define: { "import.meta.url": "__filename" },
  esbuildOptions(options, context) {
    baseOptions.esbuildOptions?.(options, context);
    options.conditions = ["source"];
    // Names and lines stay, so stack traces remain readable.
    options.minifySyntax = true;
  },
  esbuildPlugins: [shareBundle, omitLong, checkContents, licenses],
  async onSuccess() {
    await writeDeclarations();
    writeFileSync("dist/cjs/package.json", '{ "type": "commonjs" }\n');
    for (const file of ["dist/index.js", "dist/index.d.ts"]) writeFileSync(file, 'export * from "./cjs/index.js";\n');
  },
});

/** Writes the declarations of the entry point and of the files that they import. */
async function writeDeclarations(): Promise<void> {
  const scratch = mkdtempSync(join("node_modules", ".declarations-"));
  try {
    await tsc("-p", "tsconfig.build.json", "--outDir", scratch);
    const files = new Set(["index.d.ts"]);
    for (const file of files) {
      const text = readFileSync(join(scratch, file), "utf8");
      for (const [, specifier = ""] of text.matchAll(/(?:^(?:import|export) .*?from |^import |import\()"(.+?)"/gm)) {
        if (!specifier.startsWith(".")) throw new Error(`the public declarations in ${file} import ${specifier}`);
        files.add(join(file, "..", specifier.replace(/\.ts$/, ".d.ts")));
      }
      cpSync(join(scratch, file), join("dist/cjs", file));
    }
  } finally {
    rmSync(scratch, { recursive: true });
  }
}
