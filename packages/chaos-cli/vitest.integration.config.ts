import type { ViteUserConfig } from "vitest/config";
import { LONG } from "../../vitest.base.ts";

/** Runs the built command against the built server, one test file at a time. */
const config: ViteUserConfig = {
  test: {
    include: ["test/**/*.integration.test.ts"],
    fileParallelism: false,
    tags: LONG,
    testTimeout: 120_000,
    hookTimeout: 60_000,
  },
};

export default config;
