import { RE2JS, RE2JSException } from "re2js";
import { InvalidSchemaError } from "../format.ts";
import type { Spend } from "./budget.ts";
import { quote } from "./values.ts";

/** Bounds the time to compile a pattern, in which a repetition such as `a{1000}` is expanded. */
const MAX_LENGTH = 4096;
/** The number of RE2 instructions that take about as long as one step of a comparison or validation. */
const INSTRUCTIONS_PER_STEP = 100;

/**
 * A regular expression from a schema. It runs on RE2, in linear time. It is compiled on first use, so that a schema
 * can be registered with a pattern that RE2 cannot express.
 */
export class Pattern {
  readonly source: string;
  readonly #path: string;
  #compiled: RE2JS | undefined;

  constructor(source: string, path: string) {
    this.source = source;
    this.#path = path;
  }

  /** @throws InvalidSchemaError if RE2 cannot express the pattern. */
  test(text: string, spend: Spend): boolean {
    if (this.#compiled === undefined) {
      this.#compiled = this.#compile();
      spend(this.#compiled.programSize());
    }
    spend(1 + (this.#compiled.programSize() * text.length) / INSTRUCTIONS_PER_STEP);
    return this.#compiled.test(text);
  }

  /** Returns false if no string can match both patterns, as with `^a_` and `^b_`. */
  mayOverlap(other: Pattern): boolean {
    const [a, b] = [literalPrefix(this.source), literalPrefix(other.source)];
    return a.startsWith(b) || b.startsWith(a);
  }

  #compile(): RE2JS {
    const failure = `${this.#path}: cannot evaluate the pattern ${quote(this.source)}`;
    if (this.source.length > MAX_LENGTH) {
      throw new InvalidSchemaError(`${failure}: it is longer than ${MAX_LENGTH} characters`);
    }
    try {
      return RE2JS.compile(RE2JS.translateRegExp(this.source));
    } catch (error) {
      if (!(error instanceof RE2JSException)) throw error;
      throw new InvalidSchemaError(
        `${failure} (${error.message}); use RE2 syntax, which has no lookahead, lookbehind or backreferences`,
      );
    }
  }
}

/** Checks the syntax that all dialects share: groups, character classes and escapes must be complete. */
export function isBalanced(source: string): boolean {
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
