import type { ViteUserConfig } from "vitest/config";
import { integrationOptions } from "../../config/vitest.base.ts";

/** Runs the built command against the built server. */
const config: ViteUserConfig = { test: integrationOptions(import.meta.dirname) };

export default config;
