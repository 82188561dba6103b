import { defineConfig } from "tsup";
import { libraryOptions } from "../../config/tsup.base.ts";
import { licenses } from "../../config/tsup.licenses.ts";

export default defineConfig({
  ...libraryOptions,
  entry: ["src/index.ts", "src/inspect/index.ts", "src/internal.ts", "src/nodejs/index.ts", "src/testing/index.ts"],
  esbuildPlugins: [licenses],
});
