// Makes VitePress render the repository's Markdown as GitHub does.
import { slug } from "github-slugger";
import type { MarkdownOptions } from "vitepress";
import { addressOf, resolveLink } from "./addresses.ts";
import { DOWNLOAD } from "./file-pages.ts";
import { linksIn, withoutHtml } from "./github-markdown.ts";
import type { StateCore } from "./markdown-types.ts";
import { anchorEntries } from "./search.ts";
import { narrowTables } from "./tables.ts";

export function markdownOptions(base: string): MarkdownOptions {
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

function rewriteLinks({ tokens, env }: StateCore, base: string): void {
  const source = env.frontmatter?.source;
  if (source === undefined) return;
  for (const { token, attribute } of linksIn(tokens)) {
    const href = token.attrGet(attribute)!;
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
