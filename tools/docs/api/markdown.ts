const COLUMNS = 120;
const LIST_MARKER = /^ *(?:[-*]|\d+\.) /;

export function fenced(code: string): string {
  return `\`\`\`ts\n${code}\n\`\`\``;
}

export function code(text: string): string {
  return text.includes("`") ? `\`\` ${text} \`\`` : `\`${text}\``;
}

/** Returns a list item. Further paragraphs, lists and code blocks of the text are indented to stay in the item. */
export function listItem(text: string): string {
  return `- ${text.trim().replace(/\n(?!\n)/g, "\n  ")}`;
}

/** Returns the anchor that GitHub gives to the first heading with this text. */
export function slug(heading: string): string {
  return heading
    .toLowerCase()
    .replace(/[^\w -]/g, "")
    .replaceAll(" ", "-");
}

/** Joins blocks into a page, and wraps its paragraphs and list items. */
export function joinBlocks(blocks: readonly string[]): string {
  const parts = blocks
    .filter((block) => block !== "")
    .join("\n\n")
    .split(/(^ *```.*?^ *```$)/ms);
  // A paragraph or list item ends before an empty line or the next item.
  const paragraph = /^.+(?:\n(?! *(?:[-*]|\d+\.) ).+)*/gm;
  return `${parts.map((part, index) => (index % 2 === 1 ? part : part.replace(paragraph, wrap))).join("")}\n`;
}

function wrap(paragraph: string): string {
  if (/^ *[|#<>]/.test(paragraph)) return paragraph;
  const prefix = (LIST_MARKER.exec(paragraph) ?? /^ */.exec(paragraph)!)[0];
  // Inline code is not split, and a word that would start a list or a quotation stays on the line before.
  const words = paragraph.slice(prefix.length).match(/(?:``.*?``|`[^`]*`|\s+(?:[-+*>]|\d+\.)(?=\s)|\S)+/g) ?? [];
  const lines: string[] = [];
  for (const word of words.map((text) => text.replace(/\s*\n\s*/g, " "))) {
    const last = lines.at(-1);
    if (last === undefined) lines.push(prefix + word);
    else if (last.length + 1 + word.length <= COLUMNS) lines[lines.length - 1] = `${last} ${word}`;
    else lines.push(" ".repeat(prefix.length) + word);
  }
  return lines.join("\n");
}
