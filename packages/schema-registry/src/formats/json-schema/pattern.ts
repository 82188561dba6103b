/**
 * The regular expressions of a schema. Most run on RE2, in linear time. Lookarounds and backreferences need
 * backtracking, which can take exponential time. Both are charged to the budget of the operation.
 */
import { RE2JS, RE2JSException } from "re2js";
import { InvalidSchemaError } from "../format.ts";
import { BacktrackingPattern } from "./backtracking.ts";
import type { Spend } from "./budget.ts";
import { quote } from "./values.ts";

/** These bound the time to compile a pattern, in which RE2 expands a repetition such as `a{1000}`. */
const MAX_LENGTH = 4096;
const MAX_EXPANDED_LENGTH = 100_000;
/** The number of RE2 instructions that take about as long as one step of a comparison or validation. */
const INSTRUCTIONS_PER_STEP = 100;
/** The total number of instructions in the programs that are kept for later operations. */
const CACHED_INSTRUCTIONS = 50_000;
/** Lookarounds, backreferences and empty classes. RE2 rejects some of these, and gives others another meaning. */
const BEYOND_RE2 = /\(\?<?[=!]|\\[1-9k]|\[\^?\]/;
/** The ranges of `\s` and `\S`. In RE2, only ASCII characters are spaces. */
const SHORTHANDS: Readonly<Record<string, string>> = {
  "\\s": "\t-\r \xa0\u1680\u2000-\u200a\u2028\u2029\u202f\u205f\u3000\ufeff",
  "\\S":
    "\0-\b\x0e-\x1f!-\x9f\xa1-\u167f\u1681-\u1fff\u200b-\u2027\u202a-\u202e\u2030-\u205e\u2060-\u2fff\u3001-\ufefe\uff00-\u{10ffff}",
};

/**
 * Tests whether a pattern matches any part of a text.
 *
 * @throws InvalidSchemaError if the pattern cannot be evaluated.
 */
export type Matches = (pattern: string, text: string) => boolean;

type Test = (text: string) => boolean;

/** Returns a matcher for one operation. */
export function createMatcher(spend: Spend): Matches {
  const tests = new Map<string, Test>();
  return (pattern, text) => tests.getOrInsertComputed(pattern, () => compile(pattern, spend))(text);
}

/** Checks the syntax that all dialects share: groups, character classes and escapes must be complete. */
export function isWellFormed(pattern: string): boolean {
  // In Java's dialect, anything may occur in a quotation, or in a comment after the flag `x`.
  if (/^\(\?[a-wyzA-Z]*x/.test(pattern) || isBalanced(pattern)) return true;
  return isBalanced(pattern.replace(/\\Q.*?(?:\\E|$)|\\./gs, "a"));
}

/** Returns false if no string can match both patterns, as with `^a_` and `^b_`. */
export function mayOverlap(first: string, second: string): boolean {
  const a = literalPrefix(first);
  const b = literalPrefix(second);
  return a.startsWith(b) || b.startsWith(a);
}

function isBalanced(source: string): boolean {
  let groups = 0;
  let inClass = false;
  let index = 0;
  for (; index < source.length && groups >= 0; index++) {
    const character = source[index];
    if (character === "\\") index++;
    else if (inClass) inClass = character !== "]";
    else if (character === "[") inClass = true;
    else if (character === "(") groups++;
    else if (character === ")") groups--;
  }
  return groups === 0 && !inClass && index === source.length;
}

/** Returns text with which every match starts. */
function literalPrefix(source: string): string {
  const start = source.slice(0, MAX_LENGTH);
  return start !== source || start.includes("|") ? "" : (/^\^([\w-]*)(?![?*{])/.exec(start)?.[1] ?? "");
}

function compile(pattern: string, spend: Spend): Test {
  const fail = (reason: string): never => {
    throw new InvalidSchemaError(`cannot evaluate the pattern ${quote(pattern)}: ${reason}`);
  };
  if (pattern.length > MAX_LENGTH) fail(`it is longer than ${MAX_LENGTH} characters`);
  spend(pattern.length);
  const test = BEYOND_RE2.test(pattern)
    ? (compileBacktracking(pattern, spend, fail) ?? compileLinear(pattern, spend))
    : (compileLinear(pattern, spend) ?? compileBacktracking(pattern, spend, fail));
  return test ?? fail("use the syntax of ECMA-262");
}

function compileLinear(pattern: string, spend: Spend): Test | undefined {
  // An upper bound, because the repetitions need not be nested. RE2 rejects a product above 1,000.
  let copies = 1;
  for (const [, count] of pattern.matchAll(/[{,](\d+),?\}/g)) copies = Math.min(1000, copies * (Number(count) || 1));
  const program = pattern.length * copies > MAX_EXPANDED_LENGTH ? undefined : compileProgram(pattern);
  if (!program) return undefined;
  spend(program.programSize());
  return (text) => {
    spend(1 + (program.programSize() * text.length) / INSTRUCTIONS_PER_STEP);
    // Unlike `test`, `find` builds no automaton, which would grow by up to 8 MiB for each pattern.
    return program.matcher(text).find();
  };
}

const cache = { programs: new Map<string, RE2JS>(), instructions: 0 };

function compileProgram(pattern: string): RE2JS | undefined {
  let program = cache.programs.get(pattern);
  if (program) return program;
  try {
    program = RE2JS.compile(RE2JS.translateRegExp(expandShorthands(pattern)));
  } catch (error) {
    if (error instanceof RE2JSException) return undefined;
    throw error;
  }
  cache.instructions += program.programSize() + pattern.length;
  cache.programs.set(pattern, program);
  if (cache.instructions > CACHED_INSTRUCTIONS) {
    cache.programs.clear();
    cache.instructions = 0;
  }
  return program;
}

/** Spells out `\s`, `\S` and `.` with the characters that they have in ECMA-262. */
function expandShorthands(pattern: string): string {
  const dot = /\(\?[a-z]*s/.test(pattern) ? "." : "[^\n\r\u2028\u2029]";
  return pattern.replace(/\\Q.*?(?:\\E|$)|\\.|\[(?:\[:\^?[a-z]{4,6}:\]|\\.|[^\]\\])*\]?|\./gs, (token) => {
    if (token[0] === "[") return token.replace(/\\./gs, (escaped) => SHORTHANDS[escaped] ?? escaped);
    return token === "." ? dot : token in SHORTHANDS ? `[${SHORTHANDS[token]}]` : token;
  });
}

function compileBacktracking(pattern: string, spend: Spend, fail: (reason: string) => never): Test | undefined {
  const [prefix = "", flags = ""] = /^\(\?([ims]+)\)/.exec(pattern) ?? [];
  const legacy = pattern.slice(prefix.length);
  // Unicode mode forbids needless escapes such as `\_`, which are common.
  const unicode = legacy.replace(/\\(?:([ -/:-@[-`{-~])|.)/gs, (all, punctuation?: string) =>
    punctuation ? `\\x${punctuation.charCodeAt(0).toString(16)}` : all,
  );
  const isUnicode = isValid(unicode, `${flags}u`);
  // The legacy mode allows more, but reads an unknown escape such as `\p` or Java's `\A` as a letter.
  const hasUnknownEscape = /\\[aeghijlmopqyzAC-RT-VX-Z]|\\c(?![a-zA-Z])/.test(unicode);
  if (!isUnicode && (hasUnknownEscape || !isValid(legacy, flags))) return undefined;
  const compiled = new BacktrackingPattern(isUnicode ? unicode : legacy, isUnicode ? `${flags}u` : flags, spend, fail);
  return (text) => compiled.test(text);
}

/** Checks the syntax of a pattern. `RegExp` compiles it only on first use. */
function isValid(source: string, flags: string): boolean {
  try {
    return Boolean(new RegExp(source, flags));
  } catch (error) {
    if (error instanceof SyntaxError) return false;
    throw error;
  }
}
