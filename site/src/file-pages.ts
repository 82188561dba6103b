// Writes the Markdown of the pages that display a file or list a directory.
import { posix } from "node:path";
import { downloadAddress } from "./addresses.ts";
import { isListed } from "./content.ts";
import { read } from "./paths.ts";

/** A link with this title is a download, and its target is an address on the site. */
export const DOWNLOAD = "Download";

/** The language for highlighting, by file name extension. */
const LANGUAGES: Record<string, string> = {
  Dockerfile: "dockerfile",
  js: "js",
  json: "json",
  mjs: "js",
  properties: "properties",
  service: "ini",
  sh: "sh",
  ts: "ts",
  yaml: "yaml",
  yml: "yaml",
};

export const archiveAddress = (directory: string) => `${downloadAddress(directory)}.tar.gz`;

/** @param directory The listed directory that contains the file. */
export function filePage(path: string, directory: string | undefined): string {
  const text = read(path).trimEnd();
  const language = LANGUAGES[posix.basename(path).split(".").at(-1)!] ?? "text";
  const fence = "`".repeat(Math.max(2, ...(text.match(/`+/g) ?? []).map((run) => run.length)) + 1);
  const others = directory === undefined ? "" : `, or see all of [\`${directory}\`](/${directory})`;
  const download = `[Download this file](${downloadAddress(path)} "${DOWNLOAD}")${others}.`;
  return `# \`${path}\`\n\n${download}\n\n${fence}${language}\n${text}\n${fence}\n`;
}

export function listing(directory: string, files: string[]): string {
  const archive = archiveAddress(directory);
  const items = files
    .filter((path) => isListed(path) && path !== `${directory}/README.md`)
    .map((path) => `- [\`${posix.relative(directory, path)}\`](/${path})\n`);
  return `Download all files as [${posix.basename(archive)}](${archive} "${DOWNLOAD}"), or open one:\n\n${items.join("")}`;
}
