import { availableParallelism } from "node:os";
import { posix } from "node:path";
import { fileURLToPath } from "node:url";
import type { ViteUserConfig } from "vitest/config";
import { INTEGRATION_WORKERS } from "../apps/server/test/integration-workers.ts";
import { findTests, hasModuleTag, mayHaveLongTests } from "../scripts/test-files.ts";

const TAGS = [
  { name: "long", description: "Takes more than a few seconds. Only `npm run verify tests` runs it." },
  { name: "repository", description: "Reads files outside its package and its dependencies, so it is never cached." },
];

const pathOf = (file: string): string => fileURLToPath(new URL(file, import.meta.url));

/** Returns the files whose tests this run skips. Vitest would otherwise load each of them with its imports. */
function findSkippedFiles(directory = "."): string[] {
  const isSkipped = (text: string): boolean =>
    process.argv.includes("--tags-filter=long") ? !mayHaveLongTests(text) : hasModuleTag(text, "long");
  if (!process.argv.some((arg) => /^--tags-filter=!?long$/.test(arg))) return [];
  return findTests(directory, isSkipped).map((file) => posix.relative(directory, file));
}

export const reporters: string[] = [
  "default",
  ...(process.env.CHRONIK_TEST_FAILURES ? [pathOf("vitest.failures.ts")] : []),
];

/**
 * Keeps the compiled modules between runs. An installation deletes them. Every root configuration must name this path
 * too. Otherwise Vitest keeps its hash of the lockfile elsewhere, finds it outdated at every start after an
 * installation, and empties the cache while another run is writing to it.
 */
export const moduleCache: NonNullable<ViteUserConfig["test"]> = {
  fsModuleCache: true,
  fsModuleCachePath: pathOf("../node_modules/.cache/vitest"),
};

/** The options of unit and integration tests alike. */
const common: NonNullable<ViteUserConfig["test"]> = {
  tags: TAGS,
  reporters,
  setupFiles: process.env.CHRONIK_TEST_TIMES ? [pathOf("vitest.times.ts")] : [],
  ...moduleCache,
  // Long enough for a loaded machine: this timeout is meant only to stop a test that hangs.
  testTimeout: 120_000,
};

/** Returns the options of the tests that use the build of the package in a directory. */
export const integrationOptions = (directory: string): NonNullable<ViteUserConfig["test"]> => ({
  ...common,
  include: ["test/**/*.integration.test.ts"],
  exclude: findSkippedFiles(directory),
  // These tests mostly wait. All packages need the same number to share one pool.
  maxWorkers: INTEGRATION_WORKERS,
  hookTimeout: 60_000,
});

/**
 * The test options of all packages. The `source` condition resolves sibling packages to their TypeScript sources, so no
 * build is needed.
 */
export const baseConfig: ViteUserConfig = {
  ssr: { resolve: { conditions: ["source", "node", "default"] } },
  test: {
    ...common,
    include: ["**/*.test.ts"],
    exclude: ["**/*.integration.test.ts", "**/node_modules/**", "**/dist/**", "examples/**", ...findSkippedFiles()],
    globalSetup: pathOf("../scripts/generate-protobuf.mjs"),
    // Not threads: while one thread spawns a process, the child holds a copy of every thread's sockets until it calls
    // exec. A listener that another test has just closed would still accept connections and occupy its port.
    pool: "forks",
    // One more than the cores, because tests with real sockets wait for timers.
    maxWorkers: availableParallelism() + 1,
    // Simulations allocate many short-lived objects, which a larger young generation collects less often.
    execArgv: ["--max-semi-space-size=64"],
    // The test files share their modules instead of reloading them. This is safe because no module keeps
    // state between tests, and mocks and stubs are restored before each test.
    isolate: false,
    restoreMocks: true,
    unstubEnvs: true,
    unstubGlobals: true,
    hookTimeout: 120_000,
  },
};
