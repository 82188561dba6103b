// Makes the relative links of a Markdown file absolute, because npmjs.com shows a README outside its repository.
// Only the destinations change: the rest of the text stays the same, byte for byte.
import { posix } from "node:path";
import type { Repository } from "./repository.ts";

/** A URL with a scheme or a host, or an anchor on the same page. */
const NOT_RELATIVE = /^(?:[a-z][a-z\d+.-]*:|\/\/|#|$)/i;
const IMAGE_FILE = /\.(?:png|jpe?g|gif|svg|webp|avif)$/i;
const DESTINATION = String.raw`<[^<>\n]*>|(?:[^\s()]|\([^\s()]*\))+`;
/** Escapes, code spans and comments are matched too, so that nothing inside them is taken for a link. */
const INLINE = new RegExp(
  [
    String.raw`\\.`,
    "(?<!`)(?<ticks>`+)(?!`)(?:(?!\\n\\s*\\n)[^])+?(?<!`)\\k<ticks>(?!`)",
    "<!--[^]*?-->",
    String.raw`(?<tag><(?:a|img|source)\s[^>]*>)`,
    String.raw`(?<before>\]\(\s*|^ *\[(?!\^)[^\]\n]+\]:\s*)(?<destination>${DESTINATION})`,
  ].join("|"),
  "gm",
);
const ATTRIBUTE = /(\s(?:href|src|srcset)=["'])([^"'\s]*)/g;

/**
 * @param file The path of the Markdown file in the repository, with forward slashes.
 * @throws Error if a link leads out of the repository.
 */
export function absoluteLinks(markdown: string, file: string, repository: Repository): string {
  const resolve = (target: string) => absoluteUrl(target, file, repository);
  const rewrite = (match: string, ...rest: unknown[]) => {
    const { tag, before = "", destination } = rest.at(-1) as Record<string, string | undefined>;
    if (tag !== undefined) return tag.replace(ATTRIBUTE, (_, name, target) => name + resolve(target));
    if (destination === undefined) return match;
    return before + (destination.startsWith("<") ? `<${resolve(destination.slice(1, -1))}>` : resolve(destination));
  };
  return splitAtCodeBlocks(markdown)
    .map(({ text, isCode }) => (isCode ? text : text.replace(INLINE, rewrite)))
    .join("");
}

function absoluteUrl(target: string, file: string, { url, commit }: Repository): string {
  if (NOT_RELATIVE.test(target)) return target;
  const [, path = "", suffix] = /^([^?#]*)(.*)$/.exec(target)!;
  const resolved = posix.join(path.startsWith("/") ? "." : posix.dirname(file), path);
  if (resolved.split("/")[0] === "..") throw new Error(`${file}: the link to ${target} leads out of the repository`);
  // `blob` is a web page around the file, which an <img> cannot show. For a directory, it redirects to the listing.
  const view = IMAGE_FILE.test(path) ? "raw" : "blob";
  return `${url}/${view}/${commit}/${resolved.replace(/^\.\/?$/, "")}${suffix}`;
}

function splitAtCodeBlocks(markdown: string): { text: string; isCode: boolean }[] {
  const parts: { text: string; isCode: boolean }[] = [];
  /** The marker that opened the current fenced block. */
  let fence: string | undefined;
  /** The columns at which the text of the enclosing list items starts. Indented code is four columns further in. */
  let margins: number[] = [];
  let inParagraph = false;
  for (const line of markdown.split(/(?<=\n)/)) {
    const [, prefix = "", text = ""] = /^((?:[\s>]|(?:[-*+]|\d+[.)]) )*)(.*)/.exec(line)!;
    const indent = line.search(/\S/);
    let isCode = true;
    if (fence !== undefined) {
      if (text.startsWith(fence) && /^[`~]+\s*$/.test(text)) fence = undefined;
    } else {
      if (indent >= 0) margins = margins.filter((margin) => margin <= indent);
      if (inParagraph || indent < (margins.at(-1) ?? 0) + 4) {
        if (/[^\s>]/.test(prefix)) margins.push(prefix.length);
        fence = /^(?:`{3,}(?!.*`)|~{3,})/.exec(text)?.[0];
        isCode = fence !== undefined;
      }
    }
    inParagraph = !isCode && text !== "" && !text.startsWith("#");
    if (parts.at(-1)?.isCode === isCode) parts.at(-1)!.text += line;
    else parts.push({ text: line, isCode });
  }
  return parts;
}
