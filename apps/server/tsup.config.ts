import { cpSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { build } from "esbuild";
import { defineConfig } from "tsup";
import { baseOptions, tsc } from "../../config/tsup.base.ts";
import { licenses } from "../../config/tsup.licenses.ts";
import { allApis } from "../../packages/kafka-protocol/src/all-apis.ts";
import { errorCodes } from "../../packages/kafka-protocol/src/errors.ts";
import { withAsciiComments } from "./ascii-comments.ts";
import { buildConsolePage } from "./console-page.ts";
import { lazySerde, writeSerde } from "./lazy-serde.ts";
import { requiredBuiltins } from "./required-builtins.ts";

/** The public type declarations. They import nothing else. */
const DECLARATIONS = ["index.d.ts", ...["connect", "start", "types"].map((name) => `embedded/${name}.d.ts`)];

export default defineConfig({
  ...baseOptions,
  // The first entry loads the second for client commands. The workers run on threads.
  entry: {
    chronik: "src/chronik.ts",
    "client-commands": "../../packages/cli/src/client-commands.ts",
    index: "src/index.ts",
    "network-worker": "src/adapters/network/network-worker.ts",
    "peer-worker": "src/adapters/peers/peer-worker.ts",
    "records-worker": "src/adapters/threads/records-worker.ts",
    "recompression-worker": "src/adapters/threads/recompression-worker.ts",
    "compaction-worker": "src/adapters/threads/compaction-worker.ts",
    "console-worker": "../../packages/console/src/server/console-worker.ts",
    "registry-worker": "src/schema-registry/registry-worker.ts",
    "store-worker": "../../packages/credentials/src/stores/store-worker.ts",
  },
  splitting: false,
  platform: "node",
  // Bundling all workspace packages into one file speeds up startup by a third. npm packages under dependencies stay
  // external; those under devDependencies are bundled and tree-shaken.
  noExternal: [/^@chronik\//],
  // jks-js requires it only on Node.js versions before 12.
  external: ["node-rsa"],
  esbuildOptions(options, context) {
    baseOptions.esbuildOptions?.(options, context);
    options.conditions = ["source"];
    options.inject = [...(options.inject ?? []), "./own-timers.ts"];
    options.banner = { js: "#!/usr/bin/env node" };
  },
  esbuildPlugins: [lazySerde, licenses, requiredBuiltins],
  plugins: [{ name: "ascii-comments", renderChunk: async (code) => ({ code: await withAsciiComments(code) }) }],
  onSuccess: async () => {
    await Promise.all([writeCommonJs(), writeSdks(), writeSerde(), writeDeclarations(), buildConsolePage()]);
  },
});

/** Builds the library for `require`. It must be next to the workers, which it loads by relative path. */
async function writeCommonJs(): Promise<void> {
  await build({
    entryPoints: ["dist/index.js"],
    outfile: "dist/index.cjs",
    format: "cjs",
    platform: "node",
    target: "node26",
    define: { "import.meta.url": "importMetaUrl" },
    // The banner precedes esbuild's own directive, which then has no effect.
    banner: { js: '"use strict";\nconst importMetaUrl = require("node:url").pathToFileURL(__filename).href;' },
  });
}

/** The SDKs of OpenTelemetry and AWS are built as CommonJS, because they load Node.js modules with `require`. */
async function writeSdks(): Promise<void> {
  await build({
    entryPoints: {
      opentelemetry: "src/telemetry/otlp/sdk.ts",
      "object-store-worker": "../../packages/backup/src/nodejs/store-worker.ts",
    },
    outdir: "dist",
    outExtension: { ".js": ".cjs" },
    conditions: ["source"],
    bundle: true,
    minify: true,
    format: "cjs",
    platform: "node",
    target: "node26",
    metafile: true,
    plugins: [licenses],
  });
}

/** The nearest `package.json` determines whether a declaration file is ESM or CommonJS. */
async function writeDeclarations(): Promise<void> {
  const scratch = mkdtempSync(join("node_modules", ".declarations-"));
  try {
    await tsc("-p", "tsconfig.build.json", "--outDir", scratch);
    for (const directory of ["dist", "dist/cjs"]) {
      for (const file of DECLARATIONS) cpSync(join(scratch, file), join(directory, file));
      writeFileSync(join(directory, "embedded/protocol-names.d.ts"), protocolNames());
    }
    writeFileSync("dist/cjs/package.json", '{ "type": "commonjs" }\n');
  } finally {
    rmSync(scratch, { recursive: true });
  }
}

/** Returns the declarations of `src/embedded/protocol-names.ts`. */
function protocolNames(): string {
  const union = (type: string, names: string[]) => `export type ${type} = "${names.join('" | "')}";\n`;
  const apiNames = Array.from(allApis.values(), ({ name }) => name);
  return union("KnownApiName", apiNames) + union("KnownErrorName", Object.keys(errorCodes));
}
