// Parses Markdown that was written for GitHub.
import MarkdownIt from "markdown-it";

/**
 * A markdown-it plugin that drops HTML comments and treats all other HTML as text. Vue would otherwise compile a
 * placeholder such as `<name>` as an element.
 * @param {MarkdownIt} md
 */
export function withoutHtml(md) {
  const commentBlock = (state, line, endLine, silent) => {
    if (!state.src.startsWith("<!--", state.bMarks[line] + state.tShift[line])) return false;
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

const parser = new MarkdownIt().use(withoutHtml);

/** @param {string} text */
export const parse = (text) => parser.parse(text, {});

/**
 * Returns the links and images among block tokens, each with the name of the attribute that holds its target.
 * @param {import("markdown-it").Token[]} tokens
 */
export function linksIn(tokens) {
  return tokens
    .flatMap((token) => token.children ?? [])
    .filter(({ type }) => type === "link_open" || type === "image")
    .map((token) => ({ token, attribute: token.type === "image" ? "src" : "href" }));
}
