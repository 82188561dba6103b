// Derives the sidebar from the manual's indexes, so that there is only one table of contents.
import { addressOf, pageAddress, resolveLink } from "./addresses.ts";
import { manualPages } from "./content.ts";
import { linksIn, parse } from "./github-markdown.ts";
import type { Token } from "./markdown-types.ts";
import { API_INDEX, CONTENTS, read } from "./paths.ts";

interface Item {
  readonly text: string;
  readonly link?: string;
  readonly items?: Item[];
  readonly collapsed?: boolean;
}

interface Group extends Item {
  readonly items: Item[];
}

const OPERATIONS = "docs/operations/README.md";
/** Each of these pages lists the pages of the directory with its name, which appear below it. */
const NESTED_INDEXES = ["docs/reference/cli.md", API_INDEX];
const DECISIONS = "docs/internals/adr/README.md";

export function sidebar(): Item[] {
  const seen = new Set<string>();
  const groups = readIndex(CONTENTS, seen);
  const operations = groups.find(({ items }) => items.some(({ link }) => link === pageAddress(OPERATIONS)));
  operations?.items.push(...readIndex(OPERATIONS, seen));
  for (const path of NESTED_INDEXES) {
    const entry = groups.flatMap(({ items }) => items).find(({ link }) => link === pageAddress(path));
    Object.assign(entry!, { items: nestedPages(path), collapsed: true });
  }
  return groups.map((group, index) => ({ ...group, collapsed: index > 0 }));
}

/** Returns the pages in `docs/` that are neither in the sidebar nor in the index of design decisions. */
export function omittedPages(): string[] {
  const linksOf = (item: Item): (string | undefined)[] => [
    item.link?.split("#")[0],
    ...(item.items ?? []).flatMap(linksOf),
  ];
  const decisions = linksIn(parse(read(DECISIONS)))
    .map(({ token, attribute }) => resolveLink(DECISIONS, token.attrGet(attribute)!))
    .flatMap((target) => (target?.path.startsWith("docs/internals/adr/") ? pageAddress(target.path) : []));
  const reached = new Set([pageAddress(CONTENTS), ...sidebar().flatMap(linksOf), ...decisions]);
  return manualPages().filter((path) => !reached.has(pageAddress(path)));
}

/** Makes an entry of the first link to each page in the directory that has the index's name. */
function nestedPages(path: string): Item[] {
  const items = new Map<string, Item>();
  for (const children of parse(read(path)).map((block) => block.children ?? [])) {
    for (const [start, token] of children.entries()) {
      const target = token.type === "link_open" ? resolveLink(path, token.attrGet("href")!) : undefined;
      if (target?.hash !== "" || !target.path.startsWith(path.replace(/\.md$/, "/")) || items.has(target.path))
        continue;
      const end = children.findIndex(({ type }, index) => index > start && type === "link_close");
      items.set(target.path, { text: labelOf(children.slice(start, end)), link: addressOf(target) });
    }
  }
  return [...items.values()];
}

/**
 * Makes a group of each `##` or `###` heading, and an entry of the first link in each list item.
 *
 * @param seen The addresses that have an entry. A second one would make the "Next page" links loop.
 */
function readIndex(path: string, seen: Set<string>): Group[] {
  const groups: Group[] = [];
  let group: Group | undefined;
  const tokens = parse(read(path));
  for (const [index, token] of tokens.entries()) {
    if (token.type === "heading_open" && token.tag !== "h1") {
      group = { text: labelOf(tokens[index + 1]!.children!), items: [], collapsed: true };
      (token.tag === "h2" ? groups : (groups.at(-1)?.items ?? groups)).push(group);
    } else if (token.type === "list_item_open" && group !== undefined) {
      const inline = tokens[index + 2]!.children ?? [];
      const start = inline.findIndex(({ type }) => type === "link_open");
      const end = inline.findIndex(({ type }) => type === "link_close");
      if (start < 0) continue;
      const href = inline[start]!.attrGet("href")!;
      const target = resolveLink(path, href);
      const link = target === undefined ? href : addressOf(target);
      if (!seen.has(link)) group.items.push({ text: labelOf(inline.slice(start, end)), link });
      seen.add(link);
    }
  }
  return groups.filter(({ items }) => items.length > 0);
}

/** Returns the text of inline tokens as HTML, which is what the theme expects. */
function labelOf(tokens: Token[]): string {
  const text = tokens.map((token) => (token.type === "softbreak" ? " " : token.content)).join("");
  return text.replaceAll("&", "&amp;").replaceAll("<", "&lt;");
}
