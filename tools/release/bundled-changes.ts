// A private package has no version and no changesets: its code reaches users only in the bundles of published packages.
// This finds the published packages that need a new version because a private package in their bundle has changed.
import { spawnSync } from "node:child_process";
import { git } from "./git.ts";
import { allPackages, type Manifest, readManifest } from "./public-packages.ts";

interface Package extends Manifest {
  readonly directory: string;
}

/** Git pathspecs of the files in a private package that may be bundled. */
const BUNDLED_FILES = [".", ":!test/", ":!src/testing/", ":!src/*/testing/*", ":!*.test.ts", ":!*.test.tsx", ":!*.md"];
/** Most packages use testkit in their tests, but bundles contain only its main entry point. */
const BUNDLED_TESTKIT_FILES = ["src/index.ts", "src/manual-time.ts", "src/seeded-random.ts"];

/** Returns whether the directory is the root of a git clone that is not shallow. */
export function hasFullHistory(repository: string): boolean {
  const args = ["rev-parse", "--is-shallow-repository", "--show-prefix"];
  return spawnSync("git", args, { cwd: repository, encoding: "utf8" }).stdout?.trim() === "false";
}

/**
 * Returns a message for each published package that has no pending release, although a private package that it bundles
 * has changed since the commit that set its version. Uncommitted changes to tracked files count too.
 *
 * @param releases The releases that the pending changesets produce.
 */
export function missingReleases(repository: string, releases: readonly { name: string; type: string }[]): string[] {
  const packages = allPackages(repository).map((directory) => ({ ...readManifest(directory), directory }));
  const isPending = ({ name }: Package) => releases.some((release) => release.name === name && release.type !== "none");
  return packages.flatMap((published) => {
    if (published.private || isPending(published)) return [];
    const commit = versionCommit(published);
    // `changeset version` has just set the version, which therefore includes every change.
    if (commit === "") return [];
    const changed = bundledBy(published, packages).filter((bundled) => hasChanged(bundled, commit));
    if (changed.length === 0) return [];
    const { name, version } = published;
    return (
      `${name} bundles ${changed.map((one) => one.name).join(", ")}, which changed after version ${version} ` +
      `(commit ${commit}): add a changeset with "${name}": patch (or minor, major)`
    );
  });
}

/**
 * Returns the private packages that a published package bundles. It lists them among its devDependencies, whereas the
 * devDependencies of a private package serve only its tests and its build.
 */
function bundledBy(published: Package, packages: Package[]): Package[] {
  const found = new Set([published]);
  for (const user of found) {
    const used: Manifest["dependencies"] = { ...user.dependencies, ...(user === published && user.devDependencies) };
    for (const other of packages) if (other.private && other.name in used) found.add(other);
  }
  return [...found].slice(1);
}

/** Returns the commit that set the package's current version, or an empty string if that is not committed yet. */
function versionCommit({ directory, version }: Package): string {
  return git(directory, "log", "-1", "--format=%h", `-S"version": "${version}"`, "--", "package.json");
}

function hasChanged({ name, directory }: Package, commit: string): boolean {
  const files = name === "@chronik/testkit" ? BUNDLED_TESTKIT_FILES : BUNDLED_FILES;
  return git(directory, "diff", "--name-only", commit, "--", ...files) !== "";
}
