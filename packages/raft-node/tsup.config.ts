import { defineConfig } from "tsup";
import { libraryOptions } from "../../config/tsup.base.ts";

export default defineConfig({
  ...libraryOptions,
  platform: "node",
  // `node:sqlite` does not exist without its prefix.
  removeNodeProtocol: false,
  entry: ["src/index.ts", "src/sqlite/index.ts", "src/testing/index.ts"],
});
