// Builds the site, and verifies its links and its navigation.
import { rmSync } from "node:fs";
import { build } from "vitepress";
import { generateApiPages } from "./api-pages.ts";
import { collectContent } from "./content.ts";
import { deadLinks } from "./dead-links.ts";
import { readEnvironment } from "./environment.ts";
import { CONTENTS, SITE, STAGE } from "./paths.ts";
import { omittedPages } from "./sidebar.ts";
import { failOn } from "./site-error.ts";
import { stageDownloads, stagePages } from "./stage.ts";

/** @param outDir Is removed if the build fails, so that a broken site cannot be published. */
export async function buildSite(outDir: string): Promise<void> {
  const { base } = readEnvironment();
  for (const directory of [outDir, STAGE]) rmSync(directory, { recursive: true, force: true });
  generateApiPages();
  const content = collectContent();
  const omitted = omittedPages().map((path) => `${path}: no index lists this page; add a list item to ${CONTENTS}`);
  failOn("The site cannot be built", [...content.deadLinks, ...omitted]);
  stagePages(content);
  stageDownloads(content);
  try {
    await build(SITE, { outDir });
    failOn("The site has dead links", deadLinks(outDir, base));
  } catch (error) {
    rmSync(outDir, { recursive: true, force: true });
    throw error;
  }
}
