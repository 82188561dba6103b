import { defineConfig } from "vitest/config";

export default defineConfig({
  // Simulations are CPU-bound, and one test runs up to 500 seeds.
  test: { maxWorkers: "100%", testTimeout: 15 * 60_000 },
});
