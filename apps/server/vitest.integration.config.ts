import type { ViteUserConfig } from "vitest/config";
import { baseConfig, integrationOptions } from "../../config/vitest.base.ts";

/**
 * Tests that run the built CLI as child processes. Several files run in parallel, because they mostly wait for
 * elections and timeouts.
 */
const config: ViteUserConfig = {
  ...(baseConfig.ssr && { ssr: baseConfig.ssr }),
  test: {
    ...integrationOptions(import.meta.dirname),
    // The files share the client-side modules, and each stops its own processes.
    isolate: false,
  },
};

export default config;
