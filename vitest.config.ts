import { defineConfig } from "vitest/config";

/**
 * `npx vitest <part of a file name>` runs the tests of any package. Integration tests have their own configurations.
 */
export default defineConfig({
  test: { projects: ["packages/*/vitest.config.ts", "apps/*/vitest.config.ts", "tools/vitest.config.ts"] },
});
