import { defineConfig } from "tsup";
import { libraryOptions } from "../../config/tsup.base.ts";

export default defineConfig({ ...libraryOptions, entry: ["src/index.ts", "src/serde/index.ts"], platform: "node" });
