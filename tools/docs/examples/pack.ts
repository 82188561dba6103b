import { cpSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { root, toolEnvironment } from "../../../scripts/bootstrap.mjs";
import { command } from "../../release/command.ts";
import { installingFromNpm } from "../../release/install-source.ts";
import { runCommand } from "./steps.ts";

/** Packs a workspace package as `npm publish` would, and returns the path of the tarball. */
export function pack(packageDirectory: string, tarball: string): string {
  command("pnpm", ["pack", "--out", tarball], { cwd: join(root, packageDirectory), env: toolEnvironment() });
  return tarball;
}

/** Copies a project from `examples/`, and installs it with these dependencies added or replaced. */
export async function installExample(
  name: string,
  project: string,
  {
    dependencies,
    devDependencies,
  }: { dependencies?: Record<string, string>; devDependencies?: Record<string, string> },
): Promise<void> {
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
export function withTarballs(code: string, tarballs: Record<string, string>): string {
  const tarballOf = (name: string, shortName: string) => {
    if (!Object.hasOwn(tarballs, shortName)) throw new Error(`the page installs ${name}, which was not packed`);
    return tarballs[shortName]!;
  };
  return installingFromNpm(code).replace(/^npm install .*$/gm, (line) =>
    line.replace(/@chronik\/([\w-]+)(?:@\S+)?/g, tarballOf),
  );
}
