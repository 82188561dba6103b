// Finds what the site contains: the manual, the pages of the published packages, and everything that they link to.
import { existsSync, readdirSync, statSync } from "node:fs";
import { join, posix, relative } from "node:path";
import { root } from "../../scripts/bootstrap.mjs";
import { git } from "../../tools/release/git.ts";
import { publicPackages } from "../../tools/release/public-packages.ts";
import { resolveLink } from "./addresses.ts";
import { linksIn, parse } from "./github-markdown.ts";
import { HOME, read } from "./paths.ts";

export interface Content {
  /** The Markdown of each page, by path. */
  readonly pages: Map<string, string>;
  readonly images: Set<string>;
  /** Files to display and to offer for download. */
  readonly files: Set<string>;
  /** The files of each directory that has a listing. */
  readonly directories: Map<string, string[]>;
  readonly deadLinks: string[];
}

/** The READMEs whose readers need the whole directory, not only the files that are linked. */
const PROJECT_README = /^(deploy|examples\/.+)\/README\.md$/;

const slashed = (path: string) => path.replaceAll("\\", "/");

/** Returns the paths of the pages in `docs/`. */
export function manualPages(): string[] {
  return filesBelow("docs").filter((path) => path.endsWith(".md"));
}

export function collectContent(): Content {
  const content: Content = {
    pages: new Map(),
    images: new Set(),
    files: new Set(),
    directories: new Map(),
    deadLinks: [],
  };
  // The home page names its image in its front matter.
  content.images.add("docs/images/console-cluster.webp");
  const packages = publicPackages().map((directory) => slashed(relative(root, directory)));
  const readmes = packages.map((directory) => `${directory}/README.md`);
  const pending = new Set([HOME, ...manualPages(), ...readmes, "CONTRIBUTING.md", "SECURITY.md"]);
  const addDirectory = (directory: string) => {
    const files = committedFiles(directory);
    content.directories.set(directory, files);
    for (const file of files.filter(isListed)) (file.endsWith(".md") ? pending : content.files).add(file);
  };
  // The iteration includes the pages that it adds.
  for (const path of pending) {
    const text = readmes.includes(path) ? withChangelog(path) : read(path);
    content.pages.set(path, text);
    if (PROJECT_README.test(path)) addDirectory(posix.dirname(path));
    for (const { token, attribute } of linksIn(parse(text))) {
      const target = resolveLink(path, token.attrGet(attribute)!);
      if (target?.kind === "page") pending.add(target.path);
      else if (target?.kind === "image") content.images.add(target.path);
      else if (target?.kind === "file") content.files.add(target.path);
      else if (target?.kind === "directory") addDirectory(target.path);
      else if (target?.kind === "missing") content.deadLinks.push(`${path}: there is no ${target.path}`);
    }
  }
  return content;
}

/** Whether a listing shows the file. Many web servers do not serve dotfiles, so those are only in the archive. */
export const isListed = (path: string) => !path.includes("/.");

/** @param readme The README of a published package. */
function withChangelog(readme: string): string {
  const text = read(readme);
  const needsLink = !text.includes("](CHANGELOG.md") && existsSync(join(root, readme, "../CHANGELOG.md"));
  return needsLink ? `${text}\nThe [changelog](CHANGELOG.md) lists the changes in each release.\n` : text;
}

/** Asks git, so that the site never publishes an untracked file, such as a key. An exported tree has no such files. */
function committedFiles(directory: string): string[] {
  if (!existsSync(join(root, ".git"))) return filesBelow(directory).filter((path) => !path.includes("/node_modules/"));
  const output = git(root, "ls-files", "-z", "--", directory);
  return output.split("\0").filter((path) => path !== "" && existsSync(join(root, path)));
}

function filesBelow(directory: string): string[] {
  return readdirSync(join(root, directory), { recursive: true, encoding: "utf8" })
    .map((name) => `${directory}/${slashed(name)}`)
    .filter((path) => statSync(join(root, path)).isFile())
    .sort();
}
