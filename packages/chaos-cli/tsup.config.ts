import { defineConfig } from "tsup";
import { baseOptions } from "../../tsup.base.ts";

export default defineConfig({
  ...baseOptions,
  entry: ["src/index.ts", "src/cli.ts", "src/copier-process.ts", "src/crowd-process.ts", "src/worker-process.ts"],
  platform: "node",
});
