// Parses Markdown that was written for GitHub.
import MarkdownIt from "markdown-it";
import type { MarkdownRenderer } from "vitepress";
import type { StateBlock, Token } from "./markdown-types.ts";

/**
 * A markdown-it plugin that drops HTML comments and treats all other HTML as text. Vue would otherwise compile a
 * placeholder such as `<name>` as an element.
 */
export function withoutHtml(md: MarkdownRenderer): void {
  const commentBlock = (state: StateBlock, line: number, endLine: number, silent: boolean) => {
    if (!state.src.startsWith("<!--", state.bMarks[line]! + state.tShift[line]!)) return false;
    if (silent) return true;
    while (line < endLine - 1 && !state.src.slice(state.bMarks[line], state.eMarks[line]).includes("-->")) line++;
    state.line = line + 1;
    return true;
  };
  md.block.ruler.at("html_block", commentBlock, { alt: ["paragraph", "reference", "blockquote"] });
  md.inline.ruler.at("html_inline", (state) => {
    const end = state.src.startsWith("<!--", state.pos) ? state.src.indexOf("-->", state.pos) : -1;
    if (end >= 0) state.pos = end + "-->".length;
    return end >= 0;
  });
}

// This is a later version than the one inside VitePress. Their types differ, but not in what the site uses.
const parser = (new MarkdownIt() as unknown as MarkdownRenderer).use(withoutHtml);

export const parse = (text: string) => parser.parse(text, {});

/** Returns the links and images among block tokens, each with the name of the attribute that holds its target. */
export function linksIn(tokens: Token[]): { token: Token; attribute: string }[] {
  return tokens
    .flatMap((token) => token.children ?? [])
    .filter(({ type }) => type === "link_open" || type === "image")
    .map((token) => ({ token, attribute: token.type === "image" ? "src" : "href" }));
}
