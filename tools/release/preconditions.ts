// The conditions that a commit must meet to be released. Needs no installed dependencies.
import { readdirSync } from "node:fs";
import { join } from "node:path";
import { hasFullHistory, missingReleases } from "./bundled-changes.ts";
import { git } from "./git.ts";
import { pagesInstallingFromClone } from "./install-source.ts";
import { allPackages, readManifest } from "./public-packages.ts";

/** Returns the reasons why the checkout cannot be published. */
export function checkoutProblems(checkout: string): string[] {
  if (!hasFullHistory(checkout))
    return ["a release needs the full git history: use a git clone, and run git fetch --unshallow if it is shallow"];
  const pending = readdirSync(join(checkout, ".changeset")).filter((name) => /(?<!^README)\.md$/.test(name));
  // Their changes would be omitted, or published under an existing version.
  if (pending.length > 0)
    return [
      `changesets are pending (${pending.length}): run npx changeset version, commit the result, and release that`,
    ];
  if (git(checkout, "status", "--porcelain", "--untracked-files=no") !== "")
    return ["the checkout has uncommitted changes, but the packages link to its commit: commit or discard them"];
  // A package whose version is already in the registry is not published again, even if its bundle has changed.
  const problems = missingReleases(checkout, []);
  if (pagesInstallingFromClone(checkout).length > 0)
    problems.push("the pages still install from a clone: run npm run release -- switch-to-npm, and commit the result");
  return problems;
}

/**
 * Returns the reasons why a tag cannot release the current commit. `v1.2.3` names the server's version. If that has not
 * changed, `queue-v1.2.3` names the version of another package.
 */
export function tagProblems(checkout: string, tag: string): string[] {
  if (git(checkout, "rev-list", "--max-count=1", "HEAD", "^refs/remotes/origin/main") !== "")
    return [`the commit of ${tag} is not on main: push it to main first`];
  const server = readManifest(join(checkout, "apps/server"));
  const serverTag = `v${server.version}`;
  if (tag === serverTag) return [];
  // Only the server's tag publishes the image and the chart, so no other tag may publish a new server to npm.
  if (git(checkout, "tag", "--merged", "HEAD", "--list", serverTag) === "")
    return [`this commit releases ${server.name} ${server.version}, so its tag must be ${serverTag}, not ${tag}`];
  const libraryTags = allPackages(checkout)
    .map(readManifest)
    .filter((manifest) => !manifest.private && manifest.name !== server.name)
    .map(({ name, version }) => `${name.split("/")[1]}-v${version}`);
  if (libraryTags.includes(tag)) return [];
  return [`${tag} matches no package's version at this commit: use one of ${libraryTags.join(", ")}`];
}
