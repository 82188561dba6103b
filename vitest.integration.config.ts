import { defineConfig } from "vitest/config";

/** The integration tests of all packages. Run `npm run build` first. */
export default defineConfig({
  test: { projects: ["packages/*/vitest.integration.config.ts", "apps/*/vitest.integration.config.ts"] },
});
