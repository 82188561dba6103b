import { cpSync, globSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { build, type Plugin } from "esbuild";
import { defineConfig } from "tsup";
import { baseOptions, tsc } from "../../config/tsup.base.ts";
import { licenses } from "../../config/tsup.licenses.ts";

/** The only files that may be bundled. Tree shaking must remove the readers of TLS stores and their libraries. */
const BUNDLED = [
  /^(src|\.\.\/(client|common|crc32c|kafka-protocol))\//,
  /\/(sasl-name|scram-crypto)\.ts$/,
  // The verification of CAs that share a name, which uses only Node.js.
  /\/credentials\/src\/(chains\/(der|other-paths|path-rules)|stores\/certificates)\.ts$/,
  /\/hysnappy\//,
];

const TIMERS = ["setTimeout", "clearTimeout", "setInterval", "clearInterval", "setImmediate", "clearImmediate"];

/**
 * Captures the real timers when the package is loaded, so that a test that fakes timers does not stall the queue. This
 * is a banner, because esbuild's `inject` would add code to the modules that tree shaking must remove.
 * The fake timers of Jest and Vitest, which may already be installed, have a `clock` property.
 * `node:timers` has no `queueMicrotask`. Only a fake one is replaced with `setImmediate`, which does not run between
 * the continuations of handlers, so that the worker cannot renew locks there.
 */
const OWN_TIMERS = `import { ${TIMERS.map((name) => `${name} as node_${name}`)} } from "node:timers";
const hasFakeTimers = "clock" in globalThis.setTimeout;
const ownTimers = hasFakeTimers ? { ${TIMERS.map((name) => `${name}: node_${name}`)} } : globalThis;
const { ${TIMERS} } = ownTimers;
const queueMicrotask = hasFakeTimers ? setImmediate : globalThis.queueMicrotask;`;

const checkContents: Plugin = {
  name: "check-contents",
  setup(build) {
    build.onEnd(({ metafile }) => {
      const inputs = Object.values(metafile?.outputs ?? {}).flatMap((output) => Object.entries(output.inputs));
      const isAllowed = (file: string) => BUNDLED.some((pattern) => pattern.test(file));
      const unwanted = inputs.filter(([file, { bytesInOutput }]) => bytesInOutput > 0 && !isAllowed(file));
      return { errors: unwanted.map(([file]) => ({ text: `${file} must not be bundled` })) };
    });
  },
};

export default defineConfig({
  ...baseOptions,
  platform: "node",
  splitting: false,
  removeNodeProtocol: false,
  noExternal: [/^@chronik\//],
  esbuildOptions(options, context) {
    baseOptions.esbuildOptions?.(options, context);
    options.conditions = ["source"];
    options.banner = { js: OWN_TIMERS };
    options.sourcesContent = false;
  },
  esbuildPlugins: [checkContents, licenses],
  async onSuccess() {
    await tsc("-p", "tsconfig.build.json");
    await writeCommonJs();
  },
});

/** Converts the bundle for Jest, which cannot require an ES module. */
async function writeCommonJs(): Promise<void> {
  // The nearest `package.json` determines whether a declaration file is ESM or CommonJS.
  for (const file of globSync("**/*.d.ts", { cwd: "dist" })) cpSync(join("dist", file), join("dist/cjs", file));
  writeFileSync("dist/cjs/package.json", '{ "type": "commonjs", "sideEffects": false }\n');
  await build({
    entryPoints: ["dist/index.js"],
    outdir: "dist/cjs",
    format: "cjs",
    platform: "node",
    target: "node26",
    sourcemap: true,
    define: { "import.meta.url": "__filename" },
  });
}
