/**
 * Runs patterns of `java.util.regex.Pattern` on RE2. RE2 rejects what it lacks, such as lookarounds and back references.
 * This file also rejects what RE2 would accept with another meaning.
 */
import { RE2JS, RE2JSSyntaxException } from "re2js";

/** An escape sequence, a counted repetition, the start of a class or a group, or one character. */
const TOKEN = /\\Q.*?(?:\\E|$)|\\[pPx]\{[^}]*\}|\\.|\{\d+(?:,\d*)?\}|\[\^?\]?|\(\?[a-zA-Z-]+[:)]|&&|./gsu;

/** Octal escapes and back references, `\v`, classes other than Unicode's general categories, and the flag `U`. */
const DIFFERENT = /^(?:\\[\dv]|\\[pP]\{(?![CLMNPSZ][a-z]?\})|\(\?.*U)/;
/** Flags, and an empty quotation. */
const MATCHES_NOTHING = /^(?:\(\?.*\)|\\Q\\E)$/;
/** With `(?i)`, Java ignores only the case of ASCII letters. These tokens can stand for other letters. */
const BEYOND_ASCII = /^\\[pPx]|\P{ASCII}/u;
/** Line terminators and the vertical tab, which differ for `.`, `$` and `\s`, and what RE2 folds to ASCII `k` and `s`. */
const DIFFERENT_IN_TEXT = /[\n\v\r\x85\u2028\u2029\u212a\u017f]/;

/** @throws SyntaxError if the pattern is invalid, or if RE2 cannot match it as Java does. */
export function compileJavaRegex(pattern: string): RE2JS {
  try {
    const regex = RE2JS.compile(pattern);
    rejectDifferences(pattern);
    return regex;
  } catch (cause) {
    if (!(cause instanceof RE2JSSyntaxException)) throw cause;
    throw new SyntaxError(`${cause.getDescription()}: ${cause.getPattern()}`, { cause });
  }
}

/** Returns whether patterns that {@link compileJavaRegex} accepts have the same result for this text as in Java. */
export function isMatchedAsInJava(text: string, patterns: string): boolean {
  // Java counts a combining mark as part of a word.
  return !DIFFERENT_IN_TEXT.test(text) && !(/\p{M}/u.test(text) && /\\[bB]/.test(patterns));
}

function rejectDifferences(pattern: string): void {
  const groupStarts: number[] = [];
  let isInClass = false;
  let ignoresCase = false;
  for (const { 0: token, index } of pattern.matchAll(TOKEN)) {
    if (DIFFERENT.test(token)) throw unsupported(token);
    const next = pattern[index + token.length] ?? "";
    // RE2 would repeat what precedes these tokens.
    if (MATCHES_NOTHING.test(token) && /[*+?{]/.test(next)) throw unsupported(token + next);
    if (ignoresCase && BEYOND_ASCII.test(token)) throw unsupported(`${token} after (?i)`);
    if (isInClass) {
      if (token === "&&" || token.startsWith("[")) throw unsupported(`an unescaped ${token} in a character class`);
      isInClass = token !== "]";
    } else if (token.startsWith("[")) {
      isInClass = true;
    } else if (token === "{") {
      throw unsupported("an unescaped { that does not start a repetition");
    } else if (token.startsWith("(")) {
      ignoresCase ||= token.includes("i");
      if (!token.endsWith(")")) groupStarts.push(index);
    } else if (token === ")") {
      // Java ends a loop after an iteration that matches no text, whereas RE2 tries the other alternatives.
      const group = pattern.slice(groupStarts.pop(), index + 1);
      const isRepeated = /[*+{]/.test(next);
      if (isRepeated && canBeEmpty(group)) throw unsupported(`repeating ${group}, which can match empty text,`);
    }
  }
}

/** The second test is for a group that matches no text only at a word boundary. */
function canBeEmpty(group: string): boolean {
  return RE2JS.matches(group, "") || RE2JS.matches(`${group}a`, "a");
}

function unsupported(construct: string): SyntaxError {
  return new SyntaxError(`${construct} is not supported`);
}
