// Serves the site on the loopback interface.
import { existsSync, readFileSync, rmSync, watchFile } from "node:fs";
import { join } from "node:path";
import { preview } from "vite";
import { createServer } from "vitepress";
import { root } from "../../scripts/bootstrap.ts";
import { collectContent } from "./content.mjs";
import { SITE, STAGE } from "./paths.mjs";
import { SiteError } from "./site-error.mjs";
import { stageDownloads, stagePages } from "./stage.mjs";

const host = "127.0.0.1";

/**
 * Serves the pages from their sources. Dead links are only printed, because a page may be half written.
 * @param {number} port
 */
export async function serveSources(port) {
  const watched = new Set();
  const update = () => {
    const content = collectContent();
    for (const problem of content.deadLinks) console.warn(problem);
    stagePages(content);
    stageDownloads(content);
    for (const path of [...content.pages.keys(), ...content.files]) {
      // Polling keeps working when an editor replaces the file.
      if (!watched.has(path)) watchFile(join(root, path), { interval: 500 }, ({ nlink }) => nlink > 0 && update());
      watched.add(path);
    }
  };
  rmSync(STAGE, { recursive: true, force: true });
  update();
  const start = async () => {
    const server = await createServer(SITE, { host, port, strictPort: true }, () => server.close().then(start));
    (await server.listen()).printUrls();
  };
  await start();
}

/**
 * Serves a built site under the base path that it was built with.
 * @param {string} outDir
 * @param {number} port
 */
export function serveBuild(outDir, port) {
  const home = join(outDir, "index.html");
  if (!existsSync(home)) throw new SiteError(`${home} does not exist; run node site/main.mjs build first`);
  const [, base] = /href="([^"]*)logo\.svg"/.exec(readFileSync(home, "utf8"));
  const options = { host, port, strictPort: true };
  return preview({ configFile: false, root: SITE, base, appType: "mpa", build: { outDir }, preview: options });
}
