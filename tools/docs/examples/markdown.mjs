import { readFileSync } from "node:fs";

const BLOCK = /^```(\w*)\n(.*?)^```$/gms;

/**
 * @returns A page's code blocks in order, each with its language, the preceding line of text, and its section heading.
 */
export function codeBlocks(file) {
  return parseCodeBlocks(readFileSync(file, "utf8"));
}

/** Like {@link codeBlocks}, for the text of a page. @param {string} page */
export function parseCodeBlocks(page) {
  return [...page.matchAll(BLOCK)].map(({ 1: language, 2: code, index }) => {
    const above = page.slice(0, index).trimEnd().split("\n").at(-1);
    const heading = [...page.slice(0, index).matchAll(/^## (.+)$/gm)].at(-1)?.[1];
    return { language, code, above, heading };
  });
}
