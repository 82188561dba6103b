/**
 * Regular expressions supplied by clients, in RE2 syntax as in Kafka. RE2 does not backtrack exponentially, but a call
 * into it cannot be interrupted. The limits here keep the slowest single call to 100 or 200 ms.
 */
import { RE2JS, RE2JSException, RE2JSSyntaxException } from "re2js";

const LENGTH_MAX = 8000;
/** Maximum size of the compiled program, in instructions. */
const PROGRAM_SIZE_MAX = 8000;
/** Maximum product of program size and text length. Every program can match the longest topic name. */
const MATCH_STEPS_MAX = 2_000_000;
/** Maximum of {@link estimateCompileCost}. One unit is about the time to compile one instruction. */
const COMPILE_COST_MAX = 50_000;
/** Cost of a Unicode class such as `\pL`, which expands to hundreds of ranges. */
const UNICODE_CLASS_COST = 200;
/** Cost of a case-insensitive range beyond ASCII, which is folded one code point at a time. */
const FOLDED_RANGE_COST = 10_000;
/**
 * An alternative that never matches. It keeps the program from starting with `^`, for which re2js tries to build a
 * one-pass matcher. That analysis takes a second for some expressions of under 1,000 characters.
 */
const NO_ONE_PASS = "\\b\\B|";

/** A regular expression is invalid or exceeds a limit. */
export class RegexError extends Error {
  override readonly name = "RegexError";
}

/**
 * Returns a function that tests whether a whole text matches. It throws {@link RegexError} if the text is too long for
 * an expression of this size.
 *
 * @throws RegexError if the expression is invalid or too large.
 */
export function compileRegex(source: string): (text: string) => boolean {
  if (source.length > LENGTH_MAX) {
    throw new RegexError(`the regular expression has ${source.length} characters; use at most ${LENGTH_MAX}`);
  }
  const regex = estimateCompileCost(source) > COMPILE_COST_MAX ? null : compile(source);
  if (regex === null || regex.programSize() > PROGRAM_SIZE_MAX) {
    throw new RegexError("the regular expression is too large; use fewer alternatives, repetitions or Unicode classes");
  }
  return (text) => {
    if (regex.programSize() * text.length > MATCH_STEPS_MAX) {
      throw new RegexError(`the regular expression is too large for a text of ${text.length} characters; simplify it`);
    }
    // Unlike `testExact`, a matcher does not build a DFA, whose cache can take megabytes per expression.
    return regex.matcher(text).matches();
  };
}

function compile(source: string): RE2JS {
  try {
    return RE2JS.compile(NO_ONE_PASS + source);
  } catch (cause) {
    if (!(cause instanceof RE2JSException)) throw cause;
    const reason = cause instanceof RE2JSSyntaxException ? cause.getDescription() : cause.message;
    throw new RegexError(`the regular expression is not valid RE2 syntax: ${reason}`, { cause });
  }
}

/**
 * Returns an upper bound on the work of compiling, because re2js itself allows more than a million instructions. The
 * expression is not parsed: anything that looks expensive is counted, even if it is escaped, and a repetition that may
 * apply to a group is assumed to repeat everything before it.
 */
function estimateCompileCost(source: string): number {
  let size = 0;
  let scanned = 0;
  for (const { index, 1: min, 2: max } of source.matchAll(/\{(\d+)(?:,(\d*))?\}/g)) {
    const count = Math.max(1, Number(min), Number(max ?? 0));
    const mayRepeatGroup = source.endsWith(")", index) || source.endsWith("\\E", index);
    size += index - scanned;
    size = mayRepeatGroup ? size * count : size + 2 * count;
    scanned = index;
  }
  size += source.length - scanned;
  const occurrences = (pattern: RegExp): number => source.match(pattern)?.length ?? 0;
  const foldedRanges = /\(\?[msU-]*i/.test(source) ? occurrences(/-(?:\\x\{|\P{ASCII})/gu) : 0;
  return size + occurrences(/\\p/gi) * UNICODE_CLASS_COST + foldedRanges * FOLDED_RANGE_COST;
}
