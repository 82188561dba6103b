import { cpSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { root, toolEnvironment } from "../../../scripts/bootstrap.mjs";
import { command } from "../../release/command.mjs";
import { runCommand } from "./steps.mjs";

/** Packs a workspace package as `npm publish` would, and returns the path of the tarball. */
export function pack(packageDirectory, tarball) {
  command("pnpm", ["pack", "--out", tarball], { cwd: join(root, packageDirectory), env: toolEnvironment() });
  return tarball;
}

/** Copies a project from `examples/`, and installs it with these dependencies added or replaced. */
export async function installExample(name, project, { dependencies, devDependencies }) {
  cpSync(join(root, "examples", name), project, { recursive: true });
  const file = join(project, "package.json");
  const manifest = JSON.parse(readFileSync(file, "utf8"));
  manifest.dependencies = { ...manifest.dependencies, ...dependencies };
  manifest.devDependencies = { ...manifest.devDependencies, ...devDependencies };
  writeFileSync(file, JSON.stringify(manifest, null, 2));
  await runCommand("npm install --no-audit --no-fund", project);
}

/** The path that the docs use for the packed server. */
export const TARBALL_IN_DOCS = "/path/to/chronik/packed/chronik-server.tgz";
