// Copies the published packages into a temporary workspace, and makes the edits for npm there, so that even a killed
// release leaves the checkout unchanged.
import { mkdirSync, readdirSync, readFileSync, writeFileSync } from "node:fs";
import { join, relative, sep } from "node:path";
import { root, toolEnvironment } from "../../scripts/bootstrap.mjs";
import { absoluteLinks } from "./absolute-links.ts";
import { command } from "./command.ts";
import { installingFromNpm } from "./install-source.ts";
import { publicPackages, readManifest } from "./public-packages.ts";
import type { Repository } from "./repository.ts";

export const pathInRepository = (directory: string): string => relative(root, directory).replaceAll(sep, "/");

/** @param workspace An empty directory, in which `changeset publish` can run afterwards. */
export function stagePackages(workspace: string, repository: Repository): void {
  const paths = publicPackages().map(pathInRepository);
  for (const path of paths) stagePackage(workspace, path, repository);
  writeJson(join(workspace, "package.json"), { name: "release", private: true, workspaces: paths });
  // With this lockfile, Changesets publishes with npm, which implements provenance and trusted publishing.
  writeJson(join(workspace, "package-lock.json"), { lockfileVersion: 3, packages: {} });
  mkdirSync(join(workspace, ".changeset"));
  writeJson(join(workspace, ".changeset/config.json"), { access: "public" });
}

function stagePackage(workspace: string, path: string, repository: Repository): void {
  const directory = join(workspace, path);
  mkdirSync(directory, { recursive: true });
  // Packing applies `files` and `publishConfig`, and replaces the `workspace:` ranges with versions.
  command("pnpm", ["pack", "--out", `${directory}.tgz`], { cwd: join(root, path), env: toolEnvironment() });
  command("tar", ["-xzf", `${directory}.tgz`, "--strip-components=1"], { cwd: directory });
  // The devDependencies include private packages, and the scripts need the sources.
  const { devDependencies, scripts, ...manifest } = readManifest(directory);
  if (Object.keys(manifest.publishConfig ?? {}).some((key) => key.endsWith("registry")))
    throw new Error(`${path}/package.json names a registry, which would override the rehearsal's: remove it`);
  writeJson(join(directory, "package.json"), {
    ...manifest,
    // npm accepts provenance only for a package that names the repository that built it.
    repository: { type: "git", url: `git+${repository.url}.git`, directory: path },
    homepage: `${repository.url}/tree/main/${path}#readme`,
    bugs: { url: `${repository.url}/issues` },
  });
  for (const name of readdirSync(directory).filter((one) => one.endsWith(".md"))) {
    const file = join(directory, name);
    // A release requires the switch to npm, but the rehearsal also runs before it.
    const page = installingFromNpm(readFileSync(file, "utf8"));
    writeFileSync(file, absoluteLinks(page, `${path}/${name}`, repository));
  }
}

function writeJson(file: string, value: object): void {
  writeFileSync(file, `${JSON.stringify(value, null, 2)}\n`);
}
