import { defineConfig, mergeConfig } from "vitest/config";
import { baseConfig } from "../../vitest.base.ts";

// Tests wait for conditions on real sockets, not for fixed durations. The timeout only ends hangs, and allows for a
// busy machine.
export default mergeConfig(baseConfig, defineConfig({ test: { testTimeout: 60_000 } }));
