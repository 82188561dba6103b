// Maps the files of the repository, and the links between them, to addresses on the site.
import { existsSync, statSync } from "node:fs";
import { join, posix } from "node:path";
import { root } from "../../scripts/bootstrap.mjs";
import { CONTENTS, HOME } from "./paths.ts";

interface Target {
  /** A directory with a README is a page. */
  readonly kind: "page" | "image" | "file" | "directory" | "missing";
  readonly path: string;
  /** The anchor with its `#`, or an empty string. */
  readonly hash: string;
}

/**
 * Resolves a link as GitHub does. Returns undefined for an external link.
 *
 * @param source The path of the page that contains the link.
 */
export function resolveLink(source: string, href: string): Target | undefined {
  if (/^([a-z][a-z\d+.-]*:|\/\/)/i.test(href)) return undefined;
  const [, file = "", hash = ""] = /^([^#]*)(.*)$/.exec(decodeURI(href))!;
  const directory = file.startsWith("/") ? "." : posix.dirname(source);
  let path = file === "" ? source : posix.join(directory, file).replace(/\/$/, "");
  if (path.startsWith("..") || !existsSync(join(root, path))) return { kind: "missing", path, hash };
  if (statSync(join(root, path)).isDirectory()) {
    if (!existsSync(join(root, path, "README.md"))) return { kind: "directory", path, hash };
    path = posix.join(path, "README.md");
  }
  // The root README is not on the site. The home page replaces it.
  if (path === "README.md") path = HOME;
  if (path.endsWith(".md")) return { kind: "page", path, hash };
  return { kind: /\.(png|jpe?g|gif|webp|svg)$/.test(path) ? "image" : "file", path, hash };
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
