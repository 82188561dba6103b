import { defineConfig } from "tsup";
import { baseOptions } from "../../config/tsup.base.ts";

export default defineConfig({
  ...baseOptions,
  entry: {
    index: "src/index.ts",
    cli: "src/cli.ts",
    "copier-process": "src/copier-process.ts",
    "crowd-process": "src/crowd-process.ts",
    "worker-process": "src/worker-process.ts",
    // Reads JKS and PKCS12 files.
    "store-worker": "../credentials/src/stores/store-worker.ts",
  },
  platform: "node",
  // The workspace packages under devDependencies are bundled, so that this package can be installed on its own.
  esbuildOptions(options, context) {
    baseOptions.esbuildOptions?.(options, context);
    options.conditions = ["source"];
    options.sourcesContent = false;
  },
});
