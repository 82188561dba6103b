import type { ViteUserConfig } from "vitest/config";

/** Runs the built package against the built server. */
const config: ViteUserConfig = {
  test: {
    include: ["test/**/*.integration.test.ts"],
    testTimeout: 120_000,
    hookTimeout: 60_000,
  },
};

export default config;
