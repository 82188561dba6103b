/**
 * Replaces invisible characters in untrusted text with visible symbols. Otherwise control characters would vanish and
 * bidirectional marks could make one name look like another.
 */
export function visible(text: string): string {
  return text.replace(UNSEEN, (character) => {
    const code = character.charCodeAt(0);
    if (code < 0x20) return String.fromCharCode(0x2400 + code);
    return code === 0x7f ? "\u2421" : `\u2039${code.toString(16).padStart(4, "0")}\u203a`;
  });
}

// biome-ignore lint/suspicious/noControlCharactersInRegex: the pattern is meant to match them
const UNSEEN = /[\u0000-\u001f\u007f-\u009f\u00ad\u061c\u200b\u200e\u200f\u2028-\u202e\u2060-\u2069\ufeff]/g;

/** Like {@link visible}, but preserves line breaks and tabs. */
export function visibleLines(text: string): string {
  return text
    .split(/\r?\n/)
    .map((line) => line.split("\t").map(visible).join("\t"))
    .join("\n");
}
