// Prepares tables for narrow screens. The theme's wrapping.css has the styles.
import type { MarkdownRenderer } from "vitepress";
import type { Token } from "./markdown-types.ts";

/** A phone has room for this many columns. It shows each row of a wider table as a block of labeled cells. */
const PHONE_COLUMNS = 2;

export function narrowTables(md: MarkdownRenderer): void {
  md.core.ruler.push("site_tables", ({ tokens }) => labelCells(tokens));
  const renderCode = md.renderer.rules.code_inline!;
  // A browser does not break a name such as `log.retention.ms` or a path, which would then widen its column.
  md.renderer.rules.code_inline = (tokens, index, ...rest) => {
    const html = renderCode(tokens, index, ...rest);
    return tokens[index]!.meta?.isInCell ? html.replace(/(?<=\w[./_=,])(?=[a-zA-Z{])/g, "<wbr>") : html;
  };
}

function labelCells(tokens: Token[]): void {
  let headings: string[] = [];
  let column = 0;
  for (const [index, token] of tokens.entries()) {
    if (token.type === "table_open") headings = [];
    if (token.type === "tr_open") column = 0;
    if (token.type !== "th_open" && token.type !== "td_open") continue;
    const children = tokens[index + 1]!.children!;
    for (const child of children) child.meta = { ...child.meta, isInCell: true };
    if (token.type === "th_open") headings.push(children.map(({ content }) => content).join(""));
    else if (headings.length > PHONE_COLUMNS) token.attrSet("data-label", headings[column++]!);
  }
}
