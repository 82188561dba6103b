// Packs every publishable package as pnpm would publish it. Checks the tarball with publint and "are the types wrong?",
// and the bundle with size-limit if the package declares a limit.
import { mkdtempDisposableSync, readdirSync, readFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join, posix } from "node:path";
import { isDeepStrictEqual } from "node:util";
import { root, toolEnvironment } from "../../scripts/bootstrap.mjs";
import { command } from "./command.ts";
import { type Manifest, publicPackages, readManifest } from "./public-packages.ts";

requireSameAsServer();
let passed = 0;
let failed = 0;
for (const directory of publicPackages()) {
  using scratch = mkdtempDisposableSync(join(tmpdir(), "chronik-pack-"));
  try {
    tool(directory, "pnpm", ["pack", "--pack-destination", scratch.path]);
    const tarball = join(
      scratch.path,
      readdirSync(scratch.path).find((name) => name.endsWith(".tgz")) ?? "missing.tgz",
    );
    tool(directory, "publint", [tarball, "--strict"]);
    const manifest = readManifest(directory);
    if (manifest.exports)
      tool(directory, "attw", [tarball, "--profile", manifest.exports["."]?.require ? "node16" : "esm-only"]);
    if (manifest["size-limit"]) tool(directory, "size-limit", []);
    requireNoMarks(join(directory, "dist"));
    loadEntryPoints(directory);
    passed++;
  } catch (error) {
    failed++;
    console.error(`${directory}: ${(error as Error).message}`);
  }
}
console.log(`packages: ${passed} passed, ${failed} failed`);
if (failed > 0 || passed === 0) process.exit(1);

/**
 * Checks that installing from git exposes the same entry points as @chronik/server, and has everything that the server
 * bundles.
 */
function requireSameAsServer(): void {
  const server = readManifest(join(root, "apps/server"));
  const text = JSON.stringify({ bin: server.bin, exports: server.publishConfig?.exports });
  const wanted = JSON.parse(text.replaceAll('"./dist/', '"./apps/server/dist/'));
  wanted.dependencies = server.dependencies;
  const manifest = readManifest(root);
  for (const [field, value] of Object.entries(wanted)) {
    if (isDeepStrictEqual(manifest[field as keyof Manifest], value)) continue;
    fail(`"${field}" must match apps/server/package.json: ${JSON.stringify(value, null, 2)}`);
  }
  const installed = { ...manifest.dependencies, ...manifest.devDependencies };
  for (const [name, version] of Object.entries(neededFromNpm(server))) {
    if (installed[name] === version) continue;
    fail(`the server's build needs "${name}": "${version}", so the root package needs it among its devDependencies`);
  }
}

/**
 * Returns the npm packages that the server's build needs: its bundled devDependencies, their types, and the
 * dependencies of bundled workspace packages.
 */
function neededFromNpm({ devDependencies = {} }: Manifest): Record<string, string> {
  const licenses = readFileSync(join(root, "apps/server/dist/THIRD-PARTY-LICENSES.txt"), "utf8");
  const isNeeded = ([name, version]: [string, string]) =>
    name.startsWith("@types/") || licenses.includes(`${name} ${version}\n`);
  const all = Object.entries(devDependencies).filter(isNeeded);
  for (const name of Object.keys(devDependencies).filter((one) => one.startsWith("@chronik/"))) {
    const { dependencies = {} } = readManifest(join(root, "packages", name.slice("@chronik/".length)));
    all.push(...Object.entries(dependencies).filter(([one]) => !one.startsWith("@chronik/")));
  }
  return Object.fromEntries(all);
}

function fail(message: string): never {
  console.error(`package.json: ${message}`);
  process.exit(1);
}

/** Loads every entry point with `require`, which fails for an ES module that has a top-level `await`. */
function loadEntryPoints(directory: string): void {
  const { name, publishConfig } = readManifest(directory);
  const specifiers = Object.keys(publishConfig?.exports ?? {}).map((subpath) => posix.join(name, subpath));
  const script = "for (const specifier of process.argv.slice(1)) require(specifier);";
  command(process.execPath, ["-e", script, ...specifiers], { cwd: directory });
}

/** Coverage marks must be stripped from builds, so that they cost nothing in production. */
function requireNoMarks(directory: string): void {
  const built = readdirSync(directory, { recursive: true, encoding: "utf8" }).filter((name) => name.endsWith(".js"));
  if (built.length === 0) throw new Error(`${directory} contains no built files`);
  for (const name of built) {
    if (readFileSync(join(directory, name), "utf8").includes("chronikSometimes")) {
      throw new Error(
        `${join(directory, name)} contains a simulator coverage mark: the SIMULATION label was not dropped`,
      );
    }
  }
}

function tool(cwd: string, name: string, args: string[]): void {
  command(name, args, { cwd, env: toolEnvironment() });
}
