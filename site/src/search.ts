// Configures the search, which runs in the browser. Each setting and each metric is a result of its own.

import type { DefaultTheme } from "vitepress";
import type { StateCore } from "./markdown-types.ts";

/** The pages that list settings or metrics, one per list item. */
const LISTS = ["docs/reference/configuration.md", "docs/reference/metrics.md"];

/** A markdown-it rule that gives each setting and metric its name as an anchor. A repeated name gets a number. */
export function anchorEntries({ tokens, env }: StateCore): void {
  if (!LISTS.includes(env.frontmatter?.source)) return;
  const taken = new Set(tokens.map((token) => token.attrGet("id")));
  for (const [index, token] of tokens.entries()) {
    if (token.type !== "list_item_open") continue;
    const [first, second] = tokens[index + 2]!.children ?? [];
    if (first?.type !== "code_inline" || !/^(:| \()/.test(second?.content ?? "")) continue;
    const name = /^[a-z][\w.]*/.exec(first.content)?.[0];
    if (name === undefined) continue;
    let id = name;
    for (let count = 1; taken.has(id); count++) id = `${name}-${count}`;
    taken.add(id);
    token.attrSet("id", id);
  }
}

/** The browser gets these functions as source text. */
export const searchOptions: DefaultTheme.LocalSearchOptions = {
  _render(source, env, md) {
    const html = md.render(source, env);
    if (env.frontmatter?.search === false) return "";
    // VitePress starts a result at each heading.
    return html.replace(/<li id="(.+?)">\s*(?:<p>)?<code>([\w.]+)/g, '\n<h6>$2<a href="#$1"></a></h6>\n');
  },
  miniSearch: {
    options: {
      // A name such as log.retention.ms is indexed both whole and by its words, so that the exact name ranks first.
      tokenize: (text) => [
        ...(text.match(/[\p{L}\p{N}]+/gu) ?? []),
        ...(text.match(/[a-z\d]+(?:[._][a-z\d]+)+/gi) ?? []),
      ],
      // Every word of a query must match, so filler words are dropped.
      processTerm: (term) => (/^(a|an|the|how|do|i|to)$/i.test(term) ? null : term.toLowerCase()),
    },
    searchOptions: {
      combineWith: "AND",
      fuzzy: (term) => (term.length > 5 && !/[._]/.test(term) ? 1 : false),
      boostDocument: (id, term, stored) => {
        const { title, titles } = stored as { title: string; titles: string[] };
        if (term === title && /[._]/.test(term)) return 10;
        // Prefers the start of a page to its sections, and the manual to the libraries and the internals.
        return (titles.length === 0 ? 2 : 1) * (/\/(internals|packages)\/|CHANGELOG|CONTRIBUTING/.test(id) ? 0.4 : 1);
      },
    },
  },
};
