import { defineConfig } from "vitest/config";
import { moduleCache, reporters } from "./config/vitest.base.ts";

/** The integration tests of all packages. Run `npm run build` first. */
export default defineConfig({
  test: {
    reporters,
    ...moduleCache,
    projects: ["packages/*/vitest.integration.config.ts", "apps/*/vitest.integration.config.ts"],
  },
});
