import { defineConfig } from "vitest/config";
import { baseConfig } from "../../vitest.base.ts";

// Test files share their modules even though they open real sockets. Each test closes its own, and reloading the server
// for each file would take half a minute.
export default defineConfig(baseConfig);
