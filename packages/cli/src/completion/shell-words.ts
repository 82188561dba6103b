/**
 * Shell quoting for completion. Shells pass words as they were typed, with quotes and backslashes. Bash also inserts a
 * suggestion verbatim, so an unquoted group id would become part of the command line.
 */
import type { Suggestion } from "./suggest.ts";

type Quote = "'" | '"';

/** A command line up to the cursor. */
export interface ShellLine {
  /** The words without quoting. The last one is being completed. */
  readonly words: readonly string[];
  /** Number of characters at the start of the last word that the shell does not replace. */
  readonly keptLength: number;
  /** The quote that is still open at the cursor. */
  readonly openQuote: Quote | null;
}

interface Unquoted {
  readonly text: string;
  readonly openQuote: Quote | null;
  /** Position in `text` at which the open quote starts. */
  readonly openedAt: number;
}

/** Reads the words of zsh or fish, which replace the whole last word and quote it themselves. */
export function readWords(typed: readonly string[]): ShellLine {
  return { words: typed.map((word) => unquote(word).text), keptLength: 0, openQuote: null };
}

/** Reads `COMP_WORDS`. Bash splits words at an unquoted `=` or `:`, and replaces only the last piece. */
export function readBashWords(typed: readonly string[]): ShellLine {
  const words: string[] = [];
  let followsSeparator = false;
  let keptLength = 0;
  let openQuote: Quote | null = null;
  for (const piece of typed) {
    const isSeparator = /^[=:]+$/.test(piece);
    const start = isSeparator || followsSeparator ? (words.pop() ?? "") : "";
    const unquoted = unquote(piece);
    words.push(start + unquoted.text);
    openQuote = unquoted.openQuote;
    keptLength = start.length + (isSeparator ? piece.length : openQuote === null ? 0 : unquoted.openedAt);
    followsSeparator = isSeparator;
  }
  return { words, keptLength, openQuote };
}

/** Returns what bash has to insert, or null if the suggestion cannot be written inside the open quote. */
export function quoteForBash({ word, isOpen }: Suggestion, { keptLength, openQuote }: ShellLine): string | null {
  const text = word.slice(keptLength);
  if (openQuote !== null) return (openQuote === "'" ? /'/ : /["$`\\!]/).test(text) ? null : text;
  // The `=` after the name of a setting stays unquoted, so that bash treats the value as the next piece.
  const special = isOpen ? /[^\w./,+=\P{ASCII}-]/gu : /[^\w./,+\P{ASCII}-]/gu;
  return text.replace(special, "\\$&");
}

function unquote(word: string): Unquoted {
  let text = "";
  let openQuote: Quote | null = null;
  let openedAt = 0;
  for (let at = 0; at < word.length; at++) {
    const character = word[at]!;
    const escapes = openQuote === null || (openQuote === '"' && /["$`\\]/.test(word[at + 1] ?? ""));
    if (character === "\\" && escapes) text += word[++at] ?? "";
    else if (character === openQuote) openQuote = null;
    else if (openQuote === null && (character === "'" || character === '"')) {
      openQuote = character;
      openedAt = text.length;
    } else text += character;
  }
  return { text, openQuote, openedAt };
}
