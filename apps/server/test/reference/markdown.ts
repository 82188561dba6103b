const COLUMNS = 120;

/** Wraps a paragraph or a list item. Inline code is never split. */
export function wrap(text: string): string {
  const indent = text.startsWith("- ") ? "  " : "";
  const lines = [""];
  for (const word of text.match(/(?:`[^`]*`|\S)+/g) ?? []) {
    const line = lines.pop()!;
    if (line === "") lines.push(word);
    else if (line.length + 1 + word.length <= COLUMNS) lines.push(`${line} ${word}`);
    else lines.push(line, indent + word);
  }
  return lines.join("\n");
}

/** Joins Markdown blocks into a page. */
export function page(blocks: readonly string[]): string {
  return `${blocks.filter((block) => block !== "").join("\n\n")}\n`;
}

/** Replaces what a hand-written page has between `<!-- generated: name -->` and the next `<!-- end -->`. */
export function withGeneratedPart(text: string, name: string, part: string): string {
  const begin = `<!-- generated: ${name} -->\n`;
  const [before, rest] = text.split(begin);
  if (rest === undefined) throw new Error(`the page has no marker ${begin}`);
  return `${before}${begin}\n${part}\n\n${rest.slice(rest.indexOf("<!-- end -->"))}`;
}

export function fenced(code: string, language: string): string {
  return `\`\`\`${language}\n${code}\n\`\`\``;
}

export const GENERATED = "<!-- Generated from the code by `npm run verify reference -- --update`. Do not edit. -->";
