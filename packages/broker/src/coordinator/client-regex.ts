/**
 * Regular expressions supplied by clients, in RE2 syntax as in Kafka. RE2 does not backtrack exponentially, but a call
 * into it cannot be interrupted. The limits here keep the slowest single call to 100 or 200 ms.
 */
import { RE2JS, RE2JSException, RE2JSSyntaxException } from "re2js";
import { COMPILE_COST_MAX, estimateCompileCost } from "./regex-cost.ts";

const LENGTH_MAX = 8000;
/** Maximum size of the compiled program, in instructions. */
const PROGRAM_SIZE_MAX = 8000;
/** Maximum product of program size and text length. Every program can match the longest topic name. */
const MATCH_STEPS_MAX = 2_000_000;
/** Maximum length of the invalid part of an expression that an error message quotes. */
const SHOWN_LENGTH_MAX = 100;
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
    // For some errors, the parser reports the whole expression instead of the invalid part.
    const part = cause instanceof RE2JSSyntaxException ? cause.getPattern() : null;
    const detail = part && part.length <= SHOWN_LENGTH_MAX && source.includes(part) ? `: ${part}` : "";
    throw new RegexError(`the regular expression is not valid RE2 syntax: ${reason}${detail}`, { cause });
  }
}
