/**
 * Makes text safe to print. Group ids, client ids, user names, header keys and records are chosen by clients, and a
 * terminal would otherwise execute the escape sequences in them or show a forged line.
 */

/** Control characters other than tab, line and paragraph separators, and bidirectional overrides and isolates. */
const UNSAFE = /(?!\t)[\p{Cc}\u2028-\u202e\u2066-\u2069]/gu;

/**
 * Returns the text as one line, with each unsafe character replaced by its JSON escape. Applied to the output of
 * `JSON.stringify`, it returns JSON with the same value.
 */
export function escapeLine(text: string): string {
  return text.replace(UNSAFE, (character) => (character === "\n" ? "\\n" : unicodeEscape(character)));
}

/** Like {@link escapeLine}, but keeps line feeds. */
export function escapeLines(text: string): string {
  return text.split("\n").map(escapeLine).join("\n");
}

/** Escapes control characters and all whitespace except the plain space, so that they are visible in a message. */
export function visible(text: string): string {
  return text.replace(/(?! )[\p{C}\p{Z}]/gu, unicodeEscape);
}

function unicodeEscape(character: string): string {
  return `\\u${character.codePointAt(0)!.toString(16).padStart(4, "0")}`;
}

/** Quotes text as one argument of a command that is printed for the user to paste into a POSIX shell. */
export function shellWord(text: string): string {
  return /^[\w./:@+-]+$/.test(text) ? text : `'${text.replaceAll("'", "'\\''")}'`;
}
