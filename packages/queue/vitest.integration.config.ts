import type { ViteUserConfig } from "vitest/config";
import { LONG } from "../../vitest.base.ts";

/** Runs the built package against the built server. */
const config: ViteUserConfig = {
  test: {
    include: ["test/**/*.integration.test.ts"],
    tags: LONG,
    // Node.js loads the bundles itself, which is much faster than transforming them.
    server: { deps: { external: [/\/dist\//] } },
    testTimeout: 120_000,
    hookTimeout: 60_000,
  },
};

export default config;
