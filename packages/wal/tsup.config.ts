import { defineConfig } from "tsup";
import { libraryOptions } from "../../config/tsup.base.ts";

export default defineConfig({
  ...libraryOptions,
  entry: [
    "src/index.ts",
    "src/inspect/index.ts",
    "src/internal.ts",
    "src/nodejs/index.ts",
    "src/nodejs/internal.ts",
    "src/raft/index.ts",
    "src/repair/index.ts",
    "src/testing/index.ts",
  ],
});
