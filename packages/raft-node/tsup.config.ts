import { defineConfig } from "tsup";
import { libraryOptions } from "../../config/tsup.base.ts";

export default defineConfig({
  ...libraryOptions,
  platform: "node",
  entry: ["src/index.ts", "src/sqlite/index.ts", "src/testing/index.ts"],
});
