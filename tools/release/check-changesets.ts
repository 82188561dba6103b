// The server bundles other packages, so their changes reach its users only with a server release, which changesets do
// not derive from devDependencies. Each changeset for a bundled package must therefore also list the server.
// Private packages have no changesets, so bundled-changes.ts finds their changes in the git history.
import { join } from "node:path";
import getReleasePlan from "@changesets/get-release-plan";
import { root } from "../../scripts/bootstrap.mjs";
import { hasFullHistory, missingReleases } from "./bundled-changes.ts";
import { readManifest } from "./public-packages.ts";

const SERVER = "@chronik/server";
const { devDependencies = {} } = readManifest(join(root, "apps/server"));
const bundled = Object.keys(devDependencies).filter((name) => name.startsWith("@chronik/"));

const { changesets, releases } = await getReleasePlan(root);
const silent = missingServer(changesets);
for (const id of silent) {
  console.error(
    `.changeset/${id}.md lists a package that ${SERVER} bundles, but not ${SERVER}: add "${SERVER}": patch (or ` +
      "minor, major), or none if its users are unaffected",
  );
}
// Changesets bump a package's major version when one of its peer dependencies leaves the declared range.
const requested = changesets.flatMap((one) => one.releases).filter(({ type }) => type === "major");
const unrequested = releases.filter(
  ({ name, type }) => type === "major" && !requested.some((one) => one.name === name),
);
for (const { name, newVersion } of unrequested) {
  console.error(
    `${name} would become ${newVersion}, which no changeset requests: widen the range of its peer dependencies`,
  );
}
const canCompare = hasFullHistory(root);
if (!canCompare) console.log("changes to private packages were not checked, because the git history is incomplete");
const missing = canCompare ? missingReleases(root, releases) : [];
for (const message of missing) console.error(message);
const invalid = silent.length + unrequested.length;
console.log(`changesets: ${changesets.length} read, ${invalid} invalid, ${missing.length} missing`);
if (invalid + missing.length > 0) process.exit(1);

function missingServer(all: typeof changesets): string[] {
  const names = ({ releases }: (typeof all)[number]) => releases.map(({ name }) => name);
  return all
    .filter((one) => names(one).some((name) => bundled.includes(name)) && !names(one).includes(SERVER))
    .map(({ id }) => id);
}
