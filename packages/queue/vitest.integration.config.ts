import type { ViteUserConfig } from "vitest/config";
import { integrationOptions } from "../../config/vitest.base.ts";

/** Runs the built package against the built server. */
const config: ViteUserConfig = {
  test: {
    ...integrationOptions(import.meta.dirname),
    // Node.js loads the bundles itself, which is much faster than transforming them.
    server: { deps: { external: [/\/dist\//] } },
  },
};

export default config;
