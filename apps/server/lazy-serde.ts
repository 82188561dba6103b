import { build, type Plugin } from "esbuild";
import { licenses } from "../../config/tsup.licenses.ts";

const FILE = "schema-serde.cjs";
const NAMESPACE = "lazy-serde";

/**
 * Makes `import("@chronik/schema-registry/serde")` load a separate bundle, so that the schema formats are not parsed
 * until they are used. It loads with `require`, because Jest does not support `import()` by default.
 */
export const lazySerde: Plugin = {
  name: NAMESPACE,
  setup(build) {
    build.onResolve({ filter: /^@chronik\/schema-registry\/serde$/ }, ({ kind }) => {
      return kind === "dynamic-import" ? { path: "exports", namespace: NAMESPACE } : null;
    });
    build.onResolve({ filter: /^loader$/, namespace: NAMESPACE }, ({ path }) => ({ path, namespace: NAMESPACE }));
    // Only CommonJS can re-export names that are unknown at build time, and only ESM has `import.meta`.
    build.onLoad({ filter: /.*/, namespace: NAMESPACE }, ({ path }) => ({
      contents:
        path === "exports"
          ? 'module.exports = require("loader").default;'
          : `import { createRequire } from "node:module"; export default createRequire(import.meta.url)("./${FILE}");`,
    }));
  },
};

export async function writeSerde(): Promise<void> {
  await build({
    entryPoints: ["../../packages/schema-registry/src/serde/index.ts"],
    outfile: `dist/${FILE}`,
    bundle: true,
    format: "cjs",
    platform: "node",
    target: "node26",
    metafile: true,
    plugins: [licenses],
  });
}
