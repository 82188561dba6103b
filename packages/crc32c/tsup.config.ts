import { defineConfig } from "tsup";
import { libraryOptions } from "../../config/tsup.base.ts";

export default defineConfig({ ...libraryOptions, platform: "node" });
