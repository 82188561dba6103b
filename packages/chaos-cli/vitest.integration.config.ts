import type { ViteUserConfig } from "vitest/config";

/** Runs the built command against the built server, one test file at a time. */
const config: ViteUserConfig = {
  test: {
    include: ["test/**/*.integration.test.ts"],
    fileParallelism: false,
    testTimeout: 120_000,
    hookTimeout: 60_000,
  },
};

export default config;
