// Installs the workspace if, and only if, it differs from the lockfile. Needs only Node.js and npm, so that `npm start`
// and `npm test` work in a fresh clone. This is JavaScript for the reason given in prepare.mjs.
import "./require-node.mjs";
import { spawnSync } from "node:child_process";
import { createHash } from "node:crypto";
import { existsSync, readdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { delimiter, dirname, join } from "node:path";

export const root = dirname(import.meta.dirname);
const modules = join(root, "node_modules");
const stampFile = join(modules, ".chronik-install");

/**
 * Whether `node_modules` was installed by pnpm. npm and yarn install only the root package's dependencies, not the
 * workspace.
 */
export function hasWorkspace() {
  const has = (/** @type {string} */ name) => existsSync(join(modules, name));
  return has(".modules.yaml") && !has(".package-lock.json") && !has(".yarn-integrity");
}

/** Installs the workspace if necessary. Exits with an explanation if that fails. */
export function ensureInstalled() {
  const wanted = stamp();
  if (hasWorkspace() && existsSync(stampFile) && readFileSync(stampFile, "utf8") === wanted) return;
  const { packageManager } = manifest();
  console.log(`installing dependencies with ${packageManager} (first run, or the lockfile changed) …`);
  if (!hasWorkspace()) rmSync(modules, { recursive: true, force: true });
  const result = spawnSync("npx", ["-y", packageManager, "install", "--frozen-lockfile"], {
    cwd: root,
    stdio: "inherit",
    shell: process.platform === "win32",
  });
  if (result.status !== 0) {
    console.error("The installation failed; see the messages above. It needs access to the npm registry.");
    process.exit(1);
  }
  // The compiled modules contain resolved import paths, which depend on the manifests.
  // A running test may still write there.
  rmSync(join(modules, ".cache/vitest"), { recursive: true, force: true, maxRetries: 5 });
  writeFileSync(stampFile, wanted);
  // An accidental `npm install` reads this file first; without it, npm fails on pnpm's layout. scripts/prepare.mjs then
  // restores the workspace.
  writeFileSync(join(root, "package-lock.json"), JSON.stringify({ lockfileVersion: 3, packages: {} }));
}

/** Generates the code that is not committed, if it is out of date. */
export function ensureGenerated() {
  run(process.execPath, [join(root, "scripts/generate-protobuf.mjs")]);
}

/**
 * Runs a command with the workspace's tools first on PATH. Exits with its code if it fails. Returns piped output.
 *
 * @param {string} command
 * @param {readonly string[]} args
 * @param {import("node:child_process").SpawnSyncOptions} options
 */
export function run(command, args, options = {}) {
  const [program, ...first] = process.platform === "win32" ? withoutShim(command) : [command];
  const result = spawnSync(program, [...first, ...args], {
    cwd: root,
    stdio: "inherit",
    env: toolEnvironment(),
    ...options,
    encoding: "utf8",
  });
  if (result.error) {
    console.error(`cannot run ${command}: ${result.error.message}`);
    process.exit(1);
  }
  if (result.status !== 0) process.exit(result.status ?? 1);
  return result.stdout;
}

/**
 * On Windows, the files in `node_modules/.bin` are `.cmd` shims, which only a shell can run. Returns what they run.
 *
 * @param {string} command
 * @returns {[string, ...string[]]}
 */
function withoutShim(command) {
  const file = join(modules, command, "package.json");
  if (!existsSync(file)) return [command];
  // Its `bin` is a shell script or a native program.
  if (command === "pnpm") return [process.execPath, join(modules, "pnpm/bin/pnpm.mjs")];
  const { bin } = JSON.parse(readFileSync(file, "utf8"));
  return [process.execPath, join(modules, command, typeof bin === "string" ? bin : bin[command])];
}

/** @returns {NodeJS.ProcessEnv} */
export function toolEnvironment() {
  const bin = join(root, "node_modules", ".bin");
  const PATH = `${bin}${delimiter}${process.env.PATH ?? ""}`;
  // turbo.json makes the version part of every task's hash, so that no result is reused on another version.
  return { TURBO_TELEMETRY_DISABLED: "1", ...process.env, PATH, TOOLS_NODE_VERSION: process.version };
}

/** @returns {{ packageManager: string }} */
function manifest() {
  return JSON.parse(readFileSync(join(root, "package.json"), "utf8"));
}

/** Hashes all inputs that determine the installation. */
function stamp() {
  const hash = createHash("sha256");
  hash.update(manifest().packageManager).update(process.version).update(process.arch);
  const files = ["pnpm-lock.yaml", "pnpm-workspace.yaml", "package.json", "tools/package.json"];
  for (const group of ["packages", "apps"]) {
    for (const name of readdirSync(join(root, group)).sort()) files.push(join(group, name, "package.json"));
  }
  for (const file of files) {
    if (existsSync(join(root, file))) hash.update(file).update(readFileSync(join(root, file)));
  }
  return hash.digest("hex");
}
