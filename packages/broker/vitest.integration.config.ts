import type { ViteUserConfig } from "vitest/config";
import { integrationOptions } from "../../config/vitest.base.ts";

/** Tests of what is built. */
const config: ViteUserConfig = { test: integrationOptions(import.meta.dirname) };

export default config;
