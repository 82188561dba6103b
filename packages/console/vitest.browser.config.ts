import { defineConfig } from "vitest/config";
import { baseConfig } from "../../config/vitest.base.ts";

/** Tests in a real browser: `npm run verify console`. */
export default defineConfig({
  ...baseConfig,
  test: {
    ...baseConfig.test,
    include: ["test/**/*.browser.ts"],
    // The files share the browser, and the machine may be slow.
    fileParallelism: false,
    // Timeouts only stop hung tests. A browser on a busy machine can be slow.
    testTimeout: 600_000,
    hookTimeout: 600_000,
    expect: { poll: { timeout: 120_000 } },
  },
});
