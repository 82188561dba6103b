// Does what `npm install` does, but takes the @chronik packages from this clone instead of the registry.
import { type SpawnSyncReturns, type StdioOptions, spawnSync } from "node:child_process";
import { cpSync, existsSync, mkdtempSync, readdirSync, realpathSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { packPackage } from "../tools/release/pack-package.ts";
import { publicPackages, readManifest } from "../tools/release/public-packages.ts";
import { root, run } from "./bootstrap.mjs";

const USAGE = `Usage: node ${join(root, "scripts/install.mjs")} [options of npm install] <package>...

Builds the named @chronik packages in this clone, and installs them with npm, together with any other named packages.
Run it in your project, which keeps the package files in chronik-packages/, or pass --global.`;

const directories = new Map(publicPackages().map((directory) => [readManifest(directory).name, directory]));
const args = process.argv.slice(2);
if (args.includes("--help") || args.includes("-h")) {
  console.log(USAGE);
  process.exit(0);
}
const requested = args.filter((arg) => arg.startsWith("@chronik/"));
const others = args.filter((arg) => !requested.includes(arg));
const unknown = requested.find((name) => !directories.has(name));
if (requested.length === 0 || unknown !== undefined) {
  const problem = unknown === undefined ? "no @chronik package is named" : `this clone has no package ${unknown}`;
  fail(`${problem}; name any of these, without a version: ${[...directories.keys()].join(", ")}\n\n${USAGE}`);
}

// npm would look for a missing dependency in the registry. The iteration includes the names that it adds.
const names = new Set(requested);
for (const name of names) {
  const { dependencies = {} } = readManifest(directories.get(name)!);
  for (const dependency of Object.keys(dependencies)) if (directories.has(dependency)) names.add(dependency);
}

const project = findProject();
run(process.execPath, [join(root, "scripts/run.ts"), "build", ...requested.map((name) => `--filter=${name}`)]);
const scratch = mkdtempSync(join(tmpdir(), "chronik-install-"));
process.on("exit", () => rmSync(scratch, { recursive: true, force: true }));
process.exitCode = project === null ? install(others, packInto(scratch, names)) : installInProject(project);

/** Returns the project that npm would change, or null for a global installation. */
function findProject(): string | null {
  if (others.some((arg) => ["--global", "-g", "--location=global"].includes(arg))) return null;
  const prefix = others.filter((arg, index) => /^--prefix(=|$)/.test(arg) || others[index - 1] === "--prefix");
  const { status, stdout } = npm(["prefix", ...prefix], ["ignore", "pipe", "inherit"]);
  if (status !== 0) fail("npm prefix failed, so the project's directory is unknown; see the messages above");
  const directory = stdout.trim();
  if (existsSync(directory) && realpathSync(directory) === realpathSync(root)) {
    fail("this directory belongs to the clone; run the command in your own project, or pass --global");
  }
  return directory;
}

/** Keeps the package files in the project, because its package.json refers to them. Returns the exit code. */
function installInProject(directory: string): number {
  const destination = join(directory, "chronik-packages");
  if (existsSync(destination)) cpSync(destination, scratch, { recursive: true });
  // With --save-dev, npm would also move a dependency that the project needs in production to its devDependencies.
  const productionOf = () =>
    (existsSync(join(directory, "package.json")) && readManifest(directory).dependencies) || {};
  const before = productionOf();
  const status = install(others, packInto(destination, names));
  if (status !== 0 || others.includes("--dry-run")) {
    // The lockfile still has the checksums of the earlier files.
    rmSync(destination, { recursive: true });
    if (readdirSync(scratch).length > 0) cpSync(scratch, destination, { recursive: true });
    return status;
  }
  const after = productionOf();
  const moved = [...names].filter((name) => !requested.includes(name) && name in before && !(name in after));
  return moved.length === 0 ? 0 : install(["--save-prod", "--prefix", directory], packInto(destination, moved));
}

function packInto(destination: string, packages: Iterable<string>): string[] {
  return Array.from(packages, (name) => packPackage(directories.get(name)!, destination));
}

function install(options: string[], files: string[]): number {
  return npm(["install", ...options, ...files], "inherit").status ?? 1;
}

function npm(args: string[], stdio: StdioOptions): SpawnSyncReturns<string> {
  const options = { stdio, encoding: "utf8" } as const;
  // On Windows, npm is a batch file, which only a shell can run.
  const result =
    process.platform === "win32"
      ? spawnSync(["npm", ...args.map((arg) => `"${arg}"`)].join(" "), { ...options, shell: true })
      : spawnSync("npm", args, options);
  if (result.error) fail(`cannot run npm: ${result.error.message}`);
  return result;
}

function fail(message: string): never {
  console.error(message);
  process.exit(2);
}
