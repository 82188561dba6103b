// Serves the site on the loopback interface.
import { existsSync, readFileSync, rmSync, watchFile } from "node:fs";
import { join } from "node:path";
import { type PreviewServer, preview } from "vite";
import { createServer } from "vitepress";
import { root } from "../../scripts/bootstrap.mjs";
import { generateApiPages } from "./api-pages.ts";
import { collectContent } from "./content.ts";
import { SITE, STAGE } from "./paths.ts";
import { SiteError } from "./site-error.ts";
import { stageDownloads, stagePages } from "./stage.ts";

const host = "127.0.0.1";

/** Serves the pages from their sources. Dead links are only printed, because a page may be half written. */
export async function serveSources(port: number): Promise<void> {
  const watched = new Set<string>();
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
  generateApiPages();
  rmSync(STAGE, { recursive: true, force: true });
  update();
  const start = async (): Promise<void> => {
    const server = await createServer(SITE, { host, port, strictPort: true }, () => server.close().then(start));
    (await server.listen()).printUrls();
  };
  await start();
}

/** Serves a built site under the base path that it was built with. */
export function serveBuild(outDir: string, port: number): Promise<PreviewServer> {
  const home = join(outDir, "index.html");
  if (!existsSync(home)) throw new SiteError(`${home} does not exist; run node site/main.ts build first`);
  const base = /href="([^"]*)logo\.svg"/.exec(readFileSync(home, "utf8"))![1]!;
  const options = { host, port, strictPort: true };
  return preview({ configFile: false, root: SITE, base, appType: "mpa", build: { outDir }, preview: options });
}
