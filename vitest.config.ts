import { defineConfig } from "vitest/config";
import { baseConfig } from "./config/vitest.base.ts";

/**
 * The unit tests of all packages, or of the one in the current directory. They form one project, so that each module is
 * compiled once and all cores stay busy until the end. Integration tests have their own configurations.
 */
export default defineConfig(baseConfig);
