// Copies the content to the directory that VitePress builds from.
import { cpSync, existsSync, mkdirSync, readFileSync, writeFileSync } from "node:fs";
import { dirname, join, posix } from "node:path";
import { createSync as createArchive } from "tar";
import { root } from "../../scripts/bootstrap.mjs";
import { downloadAddress, pageAddress } from "./addresses.ts";
import type { Content } from "./content.ts";
import { archiveAddress, filePage, listing } from "./file-pages.ts";
import { SITE, STAGE } from "./paths.ts";

export function stagePages({ pages, files, directories }: Content): void {
  for (const [path, text] of pages) {
    const directory = posix.dirname(path);
    const listed = path.endsWith("/README.md") ? directories.get(directory) : undefined;
    writePage(path, listed ? `${text}\n## Download the files\n\n${listing(directory, listed)}` : text);
  }
  const generated = ["search: false", "aside: false", "prev: false", "next: false", "pageClass: file-page"];
  for (const [directory, listed] of directories) {
    const path = `${directory}/README.md`;
    if (!pages.has(path)) writePage(path, `# \`${directory}\`\n\n${listing(directory, listed)}`, generated);
  }
  for (const path of files) {
    const directory = [...directories].find(([, listed]) => listed.includes(path))?.[0];
    writePage(path, filePage(path, directory), generated);
  }
}

export function stageDownloads({ images, files, directories }: Content): void {
  const downloads = join(STAGE, "public");
  cpSync(join(SITE, "public"), downloads, { recursive: true });
  for (const path of [...images, ...files]) {
    writeIfChanged(join(downloads, downloadAddress(path)), readFileSync(join(root, path)));
  }
  for (const [directory, listed] of directories) {
    const parent = posix.dirname(directory);
    const file = join(downloads, archiveAddress(directory));
    mkdirSync(dirname(file), { recursive: true });
    const entries = listed.map((path) => posix.relative(parent, path));
    createArchive({ file, cwd: join(root, parent), gzip: true, portable: true, noMtime: true }, entries);
  }
}

/** Writes a page. Its front matter names its source, from which its links are resolved. */
function writePage(path: string, text: string, frontMatter: string[] = []): void {
  const file = join(STAGE, pageAddress(path).replace(/\/$/, "/index.html").replace(/html$/, "md"));
  const header = ["---", `source: ${JSON.stringify(path)}`, ...frontMatter].join("\n");
  const staged = text.startsWith("---\n") ? header + text.slice("---".length) : `${header}\n---\n\n${text}`;
  writeIfChanged(file, Buffer.from(staged));
}

/** The development server reloads the browser for each file that is written. */
function writeIfChanged(file: string, bytes: Buffer): void {
  if (existsSync(file) && readFileSync(file).equals(bytes)) return;
  mkdirSync(dirname(file), { recursive: true });
  writeFileSync(file, bytes);
}
