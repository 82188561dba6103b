import type { ViteUserConfig } from "vitest/config";
import { baseConfig, findSkippedFiles, LONG } from "../../vitest.base.ts";
import { INTEGRATION_WORKERS } from "./test/integration-workers.ts";

/**
 * Tests that run the built CLI as child processes. Several files run in parallel, because they mostly wait for
 * elections and timeouts.
 */
const config: ViteUserConfig = {
  ...(baseConfig.ssr && { ssr: baseConfig.ssr }),
  test: {
    include: ["test/**/*.integration.test.ts"],
    exclude: findSkippedFiles(),
    tags: LONG,
    // The files share the client-side modules, and each stops its own processes.
    isolate: false,
    maxWorkers: INTEGRATION_WORKERS,
    testTimeout: 120_000,
    hookTimeout: 60_000,
  },
};

export default config;
