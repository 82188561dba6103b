// Publishes the packages whose version is not in the registry yet. See docs/internals/releasing.md.
import { writeFileSync } from "node:fs";
import { join, relative } from "node:path";
import getReleasePlan from "@changesets/get-release-plan";
import { root, run, toolEnvironment } from "../../scripts/bootstrap.mjs";
import { hasFullHistory, missingReleases } from "./bundled-changes.mjs";
import { publicPackages, readManifest } from "./public-packages.mjs";

const flags = process.argv.slice(2).join(" ");
if (flags === "") await release();
else if (flags === "--rehearse") rehearse();
else {
  console.error(
    `npm run release takes no arguments, but got ${flags}; set npm_config_registry to use another registry`,
  );
  process.exit(1);
}

/** Publishes the current versions to a local registry. */
function rehearse() {
  if (!/^http:\/\/127\.0\.0\.1:\d+/.test(process.env.npm_config_registry ?? "")) {
    console.error("--rehearse publishes only to a registry on 127.0.0.1; use npm run release:check, which starts one");
    process.exit(1);
  }
  run("changeset", ["publish", "--no-git-tag"]);
}

async function release() {
  await requireVersions();
  requireBundledChanges();
  const repository = provenanceRepository();
  if (repository) nameRepository(repository);
  else console.log("publishing without provenance: this is not a CI run that can attest the build");
  run("changeset", ["publish"], {
    env: { ...toolEnvironment(), ...(repository && { NPM_CONFIG_PROVENANCE: "true" }) },
  });
}

/** Pending changesets would be omitted, or published under an existing version. */
async function requireVersions() {
  const { changesets } = await getReleasePlan(root);
  if (changesets.length === 0) return;
  console.error(
    `${changesets.length} changesets are pending: run npx changeset version, commit the result, and release that`,
  );
  process.exit(1);
}

/** A package whose version is already in the registry is not published again, even if its bundle has changed. */
function requireBundledChanges() {
  const problems = hasFullHistory(root)
    ? missingReleases(root, [])
    : ["a release needs the full git history: use a git clone, and run git fetch --unshallow if it is shallow"];
  if (problems.length === 0) return;
  console.error(problems.join("\n"));
  process.exit(1);
}

/** Returns the repository URL if the CI provider can sign npm provenance (GitHub Actions and GitLab CI). */
function provenanceRepository() {
  const { env } = process;
  if (env.GITHUB_ACTIONS && env.ACTIONS_ID_TOKEN_REQUEST_URL)
    return `${env.GITHUB_SERVER_URL}/${env.GITHUB_REPOSITORY}`;
  if (env.GITLAB_CI && env.SIGSTORE_ID_TOKEN) return env.CI_PROJECT_URL;
  return undefined;
}

/** npm accepts provenance only for packages that name the repository that built them. */
function nameRepository(address) {
  for (const directory of publicPackages()) {
    const repository = { type: "git", url: `git+${address}.git`, directory: relative(root, directory) };
    writeFileSync(join(directory, "package.json"), JSON.stringify({ ...readManifest(directory), repository }, null, 2));
  }
}
