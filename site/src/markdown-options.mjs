// Makes VitePress render the repository's Markdown as GitHub does.
import { slug } from "github-slugger";
import { addressOf, resolveLink } from "./addresses.mjs";
import { DOWNLOAD } from "./file-pages.mjs";
import { linksIn, withoutHtml } from "./github-markdown.mjs";
import { anchorEntries } from "./search.mjs";
import { narrowTables } from "./tables.mjs";

/**
 * @param {string} base
 * @returns {import("vitepress").MarkdownOptions}
 */
export function markdownOptions(base) {
  return {
    anchor: { slugify: (title) => slug(title) },
    attrs: { disable: true },
    theme: { light: "github-light-default", dark: "github-dark-default" },
    config(md) {
      md.use(withoutHtml).use(narrowTables).disable(["emoji", "snippet", "toc"]);
      md.core.ruler.push("site_links", (state) => rewriteLinks(state, base));
      md.core.ruler.push("site_entries", anchorEntries);
      // Vue would evaluate `{{ x }}`.
      const render = md.renderer.render.bind(md.renderer);
      md.renderer.render = (...args) => render(...args).replaceAll("{{", "&#123;&#123;");
    },
  };
}

/**
 * @param {import("markdown-it").StateCore} state
 * @param {string} base
 */
function rewriteLinks({ tokens, env }, base) {
  const source = env.frontmatter?.source;
  if (source === undefined) return;
  for (const { token, attribute } of linksIn(tokens)) {
    const href = token.attrGet(attribute);
    if (token.attrGet("title") === DOWNLOAD) {
      // VitePress leaves a download alone: it neither routes it nor adds the base.
      token.attrSet("download", "");
      token.attrSet(attribute, base + href.slice(1));
      continue;
    }
    const target = resolveLink(source, href);
    if (target !== undefined && !href.startsWith("#")) token.attrSet(attribute, addressOf(target));
  }
}
