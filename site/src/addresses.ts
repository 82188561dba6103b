// Maps the files of the repository, and the links between them, to addresses on the site.
import { existsSync, statSync } from "node:fs";
import { posix } from "node:path";
import { API_DIRECTORY, API_INDEX, CONTENTS, fileOf, HOME } from "./paths.ts";

interface Target {
  /** A directory with a README is a page. */
  readonly kind: "page" | "image" | "file" | "directory" | "missing";
  readonly path: string;
  /** The anchor with its `#`, or an empty string. */
  readonly hash: string;
}

/**
 * Resolves a link as GitHub does, unless it stands for an API page. Returns undefined for an external link.
 *
 * @param source The path of the page that contains the link.
 */
export function resolveLink(source: string, href: string): Target | undefined {
  if (/^([a-z][a-z\d+.-]*:|\/\/)/i.test(href)) return undefined;
  const [, file = "", fragment = ""] = /^([^#]*)(.*)$/.exec(decodeURI(href))!;
  const directory = file.startsWith("/") ? "." : posix.dirname(source);
  const linked = file === "" ? source : posix.join(directory, file).replace(/\/$/, "");
  let { path, hash } = apiPageOf(source, linked, fragment) ?? { path: linked, hash: fragment };
  if (path.startsWith("..") || !existsSync(fileOf(path))) return { kind: "missing", path, hash };
  if (statSync(fileOf(path)).isDirectory()) {
    if (!existsSync(fileOf(`${path}/README.md`))) return { kind: "directory", path, hash };
    path = posix.join(path, "README.md");
  }
  // The root README is not on the site. The home page replaces it.
  if (path === "README.md") path = HOME;
  if (path.endsWith(".md")) return { kind: "page", path, hash };
  return { kind: /\.(png|jpe?g|gif|webp|svg)$/.test(path) ? "image" : "file", path, hash };
}

/**
 * Returns the API page that a link stands for, if any. Only the site has these pages, and a link must work on GitHub
 * and npm too. Other pages therefore link to `api.md#<package>` or `api.md#<package>/<anchor>`, and that index links to
 * the README of each package.
 */
function apiPageOf(source: string, path: string, hash: string): Omit<Target, "kind"> | undefined {
  const viaIndex = path === API_INDEX ? /^#([^/]+)(?:\/(.+))?$/.exec(hash) : null;
  const viaReadme = source === API_INDEX ? /^(?:apps|packages)\/([^/]+)\/README\.md$/.exec(path) : null;
  const [, name, anchor] = viaIndex ?? viaReadme ?? [];
  if (name === undefined) return undefined;
  return { path: `${API_DIRECTORY}${name}.md`, hash: anchor === undefined ? "" : `#${anchor}` };
}

/**
 * Returns the address of a page, without the site's base path. For a file that is not Markdown, this is the page that
 * displays it.
 */
export function pageAddress(path: string): string {
  if (path === HOME) return "/";
  // Its regular address is taken by the home page.
  if (path === CONTENTS) return "/contents.html";
  const address = downloadAddress(path);
  return address.endsWith("/README.md")
    ? address.slice(0, -"README.md".length)
    : `${address.replace(/\.md$/, "")}.html`;
}

/** Returns the address at which a file is served unchanged. Many web servers hide names that start with a dot. */
export function downloadAddress(path: string): string {
  return `/${path.replace(/^docs\//, "")}`.replaceAll("/.", "/");
}

export function addressOf({ kind, path, hash }: Target): string {
  if (kind === "image") return downloadAddress(path);
  return (kind === "directory" ? `${downloadAddress(path)}/` : pageAddress(path)) + hash;
}
