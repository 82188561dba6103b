// Builds the site, and verifies its links and its navigation.
import { rmSync } from "node:fs";
import { build } from "vitepress";
import { collectContent } from "./content.mjs";
import { deadLinks } from "./dead-links.mjs";
import { readEnvironment } from "./environment.mjs";
import { CONTENTS, SITE, STAGE } from "./paths.mjs";
import { omittedPages } from "./sidebar.mjs";
import { failOn } from "./site-error.mjs";
import { stageDownloads, stagePages } from "./stage.mjs";

/** @param {string} outDir Is removed if the build fails, so that a broken site cannot be published. */
export async function buildSite(outDir) {
  const { base } = readEnvironment();
  for (const directory of [outDir, STAGE]) rmSync(directory, { recursive: true, force: true });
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
