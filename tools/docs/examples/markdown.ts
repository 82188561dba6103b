import { readFileSync } from "node:fs";

const BLOCK = /^```(\w*)\n(.*?)^```$/gms;

export interface Block {
  readonly language: string;
  readonly code: string;
  /** The preceding line of text. */
  readonly above: string;
  /** The heading of its section. */
  readonly heading: string | undefined;
}

/** Returns a page's code blocks in order. */
export function codeBlocks(file: string): Block[] {
  return parseCodeBlocks(readFileSync(file, "utf8"));
}

/** Like {@link codeBlocks}, for the text of a page. */
export function parseCodeBlocks(page: string): Block[] {
  return [...page.matchAll(BLOCK)].map(({ 1: language, 2: code, index }) => {
    const above = page.slice(0, index).trimEnd().split("\n").at(-1)!;
    const heading = [...page.slice(0, index).matchAll(/^## (.+)$/gm)].at(-1)?.[1];
    return { language: language!, code: code!, above, heading };
  });
}
