import { cpSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { root, toolEnvironment } from "../../../scripts/bootstrap.ts";
import { command } from "../../release/command.mjs";
import { installingFromNpm } from "../../release/install-source.mjs";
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

/**
 * Makes the installation commands of a page install packages that are already packed.
 *
 * @param tarballs The packed file of each package, by its name without the scope.
 */
export function withTarballs(code, tarballs) {
  const tarballOf = (name, shortName) => {
    if (!Object.hasOwn(tarballs, shortName)) throw new Error(`the page installs ${name}, which was not packed`);
    return tarballs[shortName];
  };
  return installingFromNpm(code).replace(/^npm install .*$/gm, (line) =>
    line.replace(/@chronik\/([\w-]+)(?:@\S+)?/g, tarballOf),
  );
}
