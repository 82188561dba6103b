// Checks a package as the registry serves it.
import assert from "node:assert/strict";
import { execFileSync } from "node:child_process";
import { readFileSync } from "node:fs";
import { join, posix } from "node:path";
import { root } from "../../../scripts/bootstrap.mjs";
import { git } from "../git.ts";
import { installingFromNpm } from "../install-source.ts";
import { readManifest } from "../public-packages.ts";
import type { Repository } from "../repository.ts";
import { pathInRepository } from "../stage.ts";

interface Rehearsal {
  /** The registry's URL. */
  readonly address: string;
  readonly repository: Repository;
  /** A complete Markdown parser, as a check on the release's own scanner. */
  readonly render: (markdown: string) => string;
}

interface PublishedManifest {
  readonly description?: string;
  readonly keywords?: string[];
  readonly license?: string;
  readonly repository?: object;
  readonly homepage?: string;
  readonly bugs?: object;
}

/** The registry's document about all versions of a package. */
interface Packument {
  readonly "dist-tags": { readonly latest: string };
  readonly versions: Record<string, PublishedManifest & { readonly dist: { readonly tarball: string } }>;
  readonly readme: string;
}

export async function fetchPackument(address: string, name: string): Promise<Packument> {
  return (await download(`${address}/${name}`)).json() as Promise<Packument>;
}

export async function checkPublished(directory: string, rehearsal: Rehearsal): Promise<void> {
  const { name, version } = readManifest(directory);
  const packument = await fetchPackument(rehearsal.address, name);
  assert.equal(packument["dist-tags"].latest, version);
  const listed = packument.versions[version]!;
  const input = Buffer.from(await (await download(listed.dist.tarball)).arrayBuffer());
  const extract = (file: string) => execFileSync("tar", ["-xzOf", "-", `package/${file}`], { input, encoding: "utf8" });
  for (const manifest of [listed, JSON.parse(extract("package.json"))]) checkManifest(manifest, directory, rehearsal);
  assert.equal(packument.readme.trim(), extract("README.md").trim(), "the registry does not show the packed README");
  assert.match(extract("LICENSE"), /Apache License/);
  for (const file of ["README.md", "CHANGELOG.md"]) checkPage(extract(file), join(directory, file), rehearsal);
}

function checkManifest(manifest: PublishedManifest, directory: string, { repository: { url } }: Rehearsal): void {
  const path = pathInRepository(directory);
  for (const field of ["description", "keywords", "license"] as const)
    assert.ok(manifest[field]?.length, `it has no ${field}`);
  assert.deepEqual(manifest.repository, { type: "git", url: `git+${url}.git`, directory: path });
  assert.equal(manifest.homepage, `${url}/tree/main/${path}#readme`);
  assert.deepEqual(manifest.bugs, { url: `${url}/issues` });
  assert.doesNotMatch(JSON.stringify(manifest), /"workspace:/);
}

function checkPage(published: string, source: string, { repository, render }: Rehearsal): void {
  const [html, original] = [render(published), render(installingFromNpm(readFileSync(source, "utf8")))];
  const page = pathInRepository(source);
  const target = /(<(?:a|img|source)\b[^>]*?\s(?:href|src|srcset)=)["']([^"']*)["']/g;
  assert.equal(html.replace(target, "$1"), original.replace(target, "$1"), `${page}: more than its links changed`);
  // Ignored files, such as build output, exist here but not on GitHub.
  const files = git(root, "ls-files", "-z", "--cached", "--others", "--exclude-standard").split("\0");
  const prefixes = ["blob", "raw"].map((view) => `${repository.url}/${view}/${repository.commit}/`);
  for (const [, , link = ""] of html.matchAll(target)) {
    assert.match(link, /^(?:https?:\/\/|mailto:|#)/, `${page}: the link to ${link} is relative`);
    if (!link.startsWith(repository.url)) continue;
    const prefix = prefixes.find((one) => link.startsWith(one));
    assert.ok(prefix, `${page}: ${link} is not at the released commit`);
    const path = decodeURI(link.slice(prefix.length).replace(/[?#].*/, ""));
    const exists = path === "" || files.some((file) => file === path || file.startsWith(posix.join(path, "/")));
    assert.ok(exists, `${page} links to ${path}, which is not in the repository`);
  }
}

async function download(url: string): Promise<Response> {
  // The checks block the event loop for so long that the registry closes an idle connection unnoticed.
  const response = await fetch(url, { headers: { connection: "close" } });
  assert.equal(response.status, 200, `GET ${url} returned ${response.status}`);
  return response;
}
