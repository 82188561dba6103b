// Creates the GitHub release of the tag that started the workflow, unless it exists.
//
// It names no commit and creates no tag. If the workflows on `main` have changed since the released commit, GitHub
// allows either only with the permission to modify workflows, which a workflow's own token cannot have.
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { root } from "../../scripts/bootstrap.mjs";
import { absoluteLinks } from "./absolute-links.ts";
import { publicPackages, readManifest } from "./public-packages.ts";
import { releasedRepository } from "./repository.ts";
import { pathInRepository } from "./stage.ts";

const { GITHUB_API_URL, GITHUB_REF_NAME: tag = "", GITHUB_REPOSITORY, GITHUB_TOKEN } = process.env;
const repository = releasedRepository(root, process.env);
const packages = publicPackages().map((directory) => ({
  ...readManifest(directory),
  changelog: `${pathInRepository(directory)}/CHANGELOG.md`,
}));
const isServer = /^v\d/.test(tag);
const tagged = packages.find(
  ({ name, version }) => `${name.split("/")[1]}-v${version}` === (isServer ? `server-${tag}` : tag),
);
if (tagged === undefined) throw new Error(`the tag "${tag}" in GITHUB_REF_NAME names no package's version`);

if (!(await request(`releases/tags/${encodeURIComponent(tag)}`, [200, 404])).ok) {
  const entry = absoluteLinks(entryOf(tagged.changelog, tagged.version), tagged.changelog, repository);
  const versions = packages.map(({ name, version, changelog }) => `- [\`${name}\` ${version}](${changelog})`);
  await request("releases", [201], {
    name: `${tagged.name} ${tagged.version}`,
    tag_name: tag,
    body: [entry, "### Packages", absoluteLinks(versions.join("\n"), "README.md", repository)].join("\n\n"),
    prerelease: tagged.version.includes("-"),
    make_latest: isServer ? "legacy" : "false",
  });
  console.log(`created the release ${tag}`);
}

/** Returns the text under a version's heading. */
function entryOf(changelog: string, version: string): string {
  const entries = readFileSync(join(root, changelog), "utf8").split(/^## /m);
  const entry = entries.find((text) => text.startsWith(`${version}\n`));
  return entry?.slice(version.length).trim() ?? "";
}

async function request(path: string, statuses: number[], body?: object): Promise<{ ok: boolean }> {
  const url = `${GITHUB_API_URL}/repos/${GITHUB_REPOSITORY}/${path}`;
  const method = body === undefined ? "GET" : "POST";
  const headers = { authorization: `Bearer ${GITHUB_TOKEN}`, "content-type": "application/json" };
  const response = await fetch(url, { method, headers, body: JSON.stringify(body) });
  const text = await response.text();
  if (!statuses.includes(response.status)) throw new Error(`${method} ${url} returned ${response.status}: ${text}`);
  return response;
}
