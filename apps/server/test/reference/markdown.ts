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

export function fenced(code: string, language: string): string {
  return `\`\`\`${language}\n${code}\n\`\`\``;
}

export const GENERATED = "<!-- Generated from the code by `npm run verify reference -- --update`. Do not edit. -->";
