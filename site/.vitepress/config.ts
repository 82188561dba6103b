import { join } from "node:path";
import { defineConfig } from "vitepress";
import { readEnvironment } from "../src/environment.ts";
import { markdownOptions } from "../src/markdown-options.ts";
import { STAGE, WORK } from "../src/paths.ts";
import { searchOptions } from "../src/search.ts";
import { sidebar } from "../src/sidebar.ts";

const { base, siteUrl, repositoryUrl } = readEnvironment();

// The theme's named icons can be fetched from another host.
const CODE_ICON =
  '<svg viewBox="0 0 24 24"><path d="m8 6-6 6 6 6m8-12 6 6-6 6" fill="none" stroke="currentColor" stroke-width="2"/></svg>';

export default defineConfig({
  title: "Chronik",
  description: "A Kafka-compatible message broker written in TypeScript, for tests and for replicated clusters.",
  lang: "en-US",
  base,
  srcDir: STAGE,
  cacheDir: join(WORK, "vite"),
  // src/dead-links.ts checks the result instead, including its anchors.
  ignoreDeadLinks: true,
  // Keeps the sidebar and the list of pages out of every HTML file.
  metaChunk: true,
  // Otherwise every link in the sidebar is downloaded in advance.
  router: { prefetchLinks: false },
  ...(siteUrl !== undefined && { sitemap: { hostname: siteUrl } }),
  head: [["link", { rel: "icon", type: "image/svg+xml", href: `${base}logo.svg` }]],
  markdown: markdownOptions(base),
  // The search index is one large chunk, which is loaded only when the reader searches.
  vite: { build: { chunkSizeWarningLimit: 3000 } },
  themeConfig: {
    logo: { src: "/logo.svg", alt: "" },
    nav: [
      { text: "Get started", link: "/getting-started/install.html", activeMatch: "^/getting-started/" },
      { text: "Operations", link: "/operations/", activeMatch: "^/(operations|deploy)/" },
      { text: "Libraries", link: "/libraries/key-value-store.html", activeMatch: "^/(libraries|packages)/" },
      { text: "Testing", link: "/testing/nodejs.html", activeMatch: "^/testing/" },
      { text: "Reference", link: "/reference/cli.html", activeMatch: "^/reference/" },
      { text: "All pages", link: "/contents.html" },
    ],
    sidebar: sidebar(),
    outline: [2, 3],
    search: { provider: "local", options: searchOptions },
    socialLinks:
      repositoryUrl === undefined
        ? []
        : [{ icon: { svg: CODE_ICON }, link: repositoryUrl, ariaLabel: "Source repository" }],
    footer: { message: "Licensed under Apache-2.0." },
    notFound: { quote: "This page may have moved. Try the search." },
  },
});
