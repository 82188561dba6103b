import { defineConfig } from "vitest/config";
import { experimental, reporters } from "./vitest.base.ts";

/** The integration tests of all packages. Run `npm run build` first. */
export default defineConfig({
  test: {
    reporters,
    experimental,
    projects: ["packages/*/vitest.integration.config.ts", "apps/*/vitest.integration.config.ts"],
  },
});
