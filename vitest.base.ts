import { readdirSync, readFileSync } from "node:fs";
import { fileURLToPath } from "node:url";
import type { ViteUserConfig } from "vitest/config";

/**
 * Slow tests that `npm test` skips and `npm run verify tests` runs: multi-process clusters, code generators,
 * tests of the verification tools, and most files that take more than a few seconds.
 */
export const LONG = [{ name: "long" }];

/** Returns the files whose tests this run skips as long. Vitest would otherwise load each of them with its imports. */
export function findSkippedFiles(directory = ""): string[] {
  if (!process.argv.includes("--tags-filter=!long")) return [];
  return readdirSync(`./${directory}`, { withFileTypes: true }).flatMap((entry) => {
    const path = directory + entry.name;
    if (entry.isDirectory()) return /^(\.|node_modules$|dist$)/.test(entry.name) ? [] : findSkippedFiles(`${path}/`);
    return path.endsWith(".test.ts") && readFileSync(path, "utf8").includes("* @module-tag long") ? [path] : [];
  });
}

/**
 * The test options of all packages. The `source` condition resolves sibling packages to their TypeScript sources, so no
 * build is needed.
 */
export const baseConfig: ViteUserConfig = {
  ssr: { resolve: { conditions: ["source", "node", "default"] } },
  test: {
    include: ["**/*.test.ts"],
    exclude: ["**/*.integration.test.ts", "**/node_modules/**", "**/dist/**", "examples/**", ...findSkippedFiles()],
    globalSetup: fileURLToPath(new URL("scripts/generate-protobuf.mjs", import.meta.url)),
    reporters: ["default"],
    tags: LONG,
    // Not threads: while one thread spawns a process, the child holds a copy of every thread's sockets until it calls
    // exec. A listener that another test has just closed would still accept connections and occupy its port.
    pool: "forks",
    maxWorkers: "100%",
    // The test files share their modules instead of reloading them. This is safe because no module keeps
    // state between tests, and mocks and stubs are restored before each test.
    isolate: false,
    restoreMocks: true,
    unstubEnvs: true,
    unstubGlobals: true,
    // Long enough for a loaded machine: this timeout is meant only to stop a test that hangs.
    testTimeout: 120_000,
    hookTimeout: 120_000,
  },
};
