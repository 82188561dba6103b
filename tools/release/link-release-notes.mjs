// changesets/action copies a package's changelog entry into a GitHub release, where its relative links lead nowhere.
// This makes them absolute. PUBLISHED_PACKAGES is the action's output of that name.
import { root } from "../../scripts/bootstrap.mjs";
import { absoluteLinks } from "./absolute-links.mjs";
import { publicPackages, readManifest } from "./public-packages.mjs";
import { releasedRepository } from "./repository.mjs";
import { pathInRepository } from "./stage.mjs";

const { GITHUB_API_URL, GITHUB_REPOSITORY, GITHUB_TOKEN, PUBLISHED_PACKAGES } = process.env;
const repository = releasedRepository(root, process.env);
for (const { name, version } of JSON.parse(PUBLISHED_PACKAGES)) {
  const directory = publicPackages().find((one) => readManifest(one).name === name);
  const release = await request("GET", `tags/${encodeURIComponent(`${name}@${version}`)}`);
  const body = absoluteLinks(release.body ?? "", `${pathInRepository(directory)}/CHANGELOG.md`, repository);
  await request("PATCH", release.id, JSON.stringify({ body }));
}

/** @type {(method: string, path: string | number, body?: string) => Promise<{ id: number, body: string | null }>} */
async function request(method, path, body) {
  const url = `${GITHUB_API_URL}/repos/${GITHUB_REPOSITORY}/releases/${path}`;
  const headers = { authorization: `Bearer ${GITHUB_TOKEN}`, "content-type": "application/json" };
  const response = await fetch(url, { method, headers, body });
  if (!response.ok) throw new Error(`${method} ${url} returned ${response.status}: ${await response.text()}`);
  return response.json();
}
