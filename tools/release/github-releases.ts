// Creates the GitHub release of each package's current version, unless it exists. One request creates both the release
// and its git tag, so a run that fails leaves nothing that the next one cannot complete.
import { existsSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { root } from "../../scripts/bootstrap.mjs";
import { absoluteLinks } from "./absolute-links.ts";
import { publicPackages, readManifest } from "./public-packages.ts";
import { releasedRepository } from "./repository.ts";
import { pathInRepository } from "./stage.ts";

const { GITHUB_API_URL, GITHUB_REPOSITORY, GITHUB_TOKEN } = process.env;
const repository = releasedRepository(root, process.env);
for (const directory of publicPackages()) {
  const { name, version } = readManifest(directory);
  const tag = `${name}@${version}`;
  if ((await request(`releases/tags/${encodeURIComponent(tag)}`, [200, 404])).ok) continue;
  const changelog = `${pathInRepository(directory)}/CHANGELOG.md`;
  await request("releases", [201], {
    name: tag,
    tag_name: tag,
    target_commitish: repository.commit,
    body: absoluteLinks(entryOf(changelog, version), changelog, repository),
    prerelease: version.includes("-"),
    make_latest: name.endsWith("/server") ? "legacy" : "false",
  });
  console.log(`created the release ${tag}`);
}

/** Returns the text under a version's heading. A package that has never had a changeset has none. */
function entryOf(changelog: string, version: string): string {
  const file = join(root, changelog);
  const entries = existsSync(file) ? readFileSync(file, "utf8").split(/^## /m) : [];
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
