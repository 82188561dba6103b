// Does what `npm install` does, but takes the @chronik packages from this clone instead of the registry.
import { spawnSync } from "node:child_process";
import { mkdtempSync, realpathSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { packPackage } from "../tools/release/pack-package.mjs";
import { publicPackages, readManifest } from "../tools/release/public-packages.mjs";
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
  const { dependencies = {} } = readManifest(directories.get(name));
  for (const dependency of Object.keys(dependencies)) if (directories.has(dependency)) names.add(dependency);
}

const destination = chooseDestination();
run(process.execPath, [join(root, "scripts/run.mjs"), "build", ...requested.map((name) => `--filter=${name}`)]);
const files = [...names].map((name) => packPackage(directories.get(name), destination));
process.exitCode = npm(["install", ...others, ...files], "inherit").status ?? 1;

/** Returns the directory for the package files. A project keeps them, because its package.json refers to them. */
function chooseDestination() {
  if (others.some((arg) => ["--global", "-g", "--location=global"].includes(arg))) {
    const temporary = mkdtempSync(join(tmpdir(), "chronik-install-"));
    process.on("exit", () => rmSync(temporary, { recursive: true, force: true }));
    return temporary;
  }
  const { status, stdout } = npm(["prefix"], ["ignore", "pipe", "inherit"]);
  if (status !== 0) fail("npm prefix failed, so the project's directory is unknown; see the messages above");
  const project = stdout.trim();
  if (realpathSync(project) === realpathSync(root)) {
    fail("this directory belongs to the clone; run the command in your own project, or pass --global");
  }
  return join(project, "chronik-packages");
}

/** @type {(args: string[], stdio: import("node:child_process").StdioOptions) => { status: number | null, stdout: string }} */
function npm(args, stdio) {
  const options = { stdio, encoding: "utf8" };
  // On Windows, npm is a batch file, which only a shell can run.
  const result =
    process.platform === "win32"
      ? spawnSync(["npm", ...args.map((arg) => `"${arg}"`)].join(" "), { ...options, shell: true })
      : spawnSync("npm", args, options);
  if (result.error) fail(`cannot run npm: ${result.error.message}`);
  return result;
}

/** @type {(message: string) => never} */
function fail(message) {
  console.error(message);
  process.exit(2);
}
