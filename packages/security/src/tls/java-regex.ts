/**
 * Translates the syntax of `java.util.regex.Pattern` to JavaScript. The two dialects look alike but differ in many
 * details, so nothing is passed through: each construct is either rewritten with Java's meaning or rejected.
 */
import { ANY, complement, namedClass, rangeClass, SHORTHAND_CLASSES } from "./java-regex-classes.ts";

export interface JavaRegex {
  /** For the `u` flag. Java's group 1 is the named group `g1`, and so on. */
  readonly source: string;
  readonly groupCount: number;
  readonly groupNames: ReadonlyMap<string, number>;
  /** Groups that may capture different text than in Java, which keeps the captures of earlier attempts. */
  readonly unreliableGroups: ReadonlySet<number>;
}

/** @throws SyntaxError if the pattern is invalid or cannot be translated. */
export function translateJavaRegex(pattern: string): JavaRegex {
  return new Translator(pattern).translate();
}

/** A translated part of the pattern. */
interface Part {
  readonly source: string;
  readonly canBeEmpty: boolean;
  /** Whether it can match in more than one way. */
  readonly hasChoice: boolean;
  /** The number of the capturing group that the part is. */
  readonly group?: number | undefined;
  /** All capturing groups in the part. */
  readonly groups: readonly number[];
  /** The groups that capture whenever the part matches. */
  readonly certainGroups: readonly number[];
}

const END = `(?!${ANY})`;
const START = `(?<!${ANY})`;
const NOT_IN_CRLF = "(?!(?<=\\r)\\n)";
const CONTROL_ESCAPES: Readonly<Record<string, number>> = { a: 7, t: 9, n: 10, f: 12, r: 13, e: 27 };

class Translator {
  readonly #pattern: string;
  #at = 0;
  #flags = "";
  #groupCount = 0;
  #atomicCount = 0;
  #isInLookbehind = false;
  /** The groups that have certainly captured at the current position. */
  #captured: readonly number[] = [];
  readonly #names = new Map<string, number>();
  readonly #unreliable = new Set<number>();
  /** Groups in a lookaround or an atomic group. Java does not reset them when it backtracks. */
  readonly #neverReset = new Set<number>();
  /** Repeated groups of fixed length. In an outer loop, Java keeps what they captured in its first iteration. */
  readonly #fixedLoops = new Set<number>();
  readonly #referenced: number[] = [];

  constructor(pattern: string) {
    const quote = (text: string) => Array.from(text, (char) => `\\x{${char.codePointAt(0)!.toString(16)}}`).join("");
    this.#pattern = pattern.replace(/\\Q(.*?)(?:\\E|$)|\\./gs, (all, text?: string) => {
      return text === undefined ? all : quote(text);
    });
  }

  translate(): JavaRegex {
    const { source, certainGroups } = this.#alternatives();
    if (this.#at < this.#pattern.length) throw new SyntaxError("a closing parenthesis has no opening one");
    for (const group of this.#neverReset) if (!certainGroups.includes(group)) this.#unreliable.add(group);
    if (this.#referenced.some((group) => this.#unreliable.has(group))) {
      throw unsupported("a back reference to a group in a repetition or a lookaround");
    }
    return { source, groupCount: this.#groupCount, groupNames: this.#names, unreliableGroups: this.#unreliable };
  }

  #alternatives(): Part {
    const before = this.#captured;
    const parts: Part[] = [];
    do {
      this.#captured = before;
      parts.push(this.#sequence());
    } while (this.#take(/\|/y));
    if (parts.length === 1) return parts[0]!;
    return {
      source: parts.map(({ source }) => source).join("|"),
      canBeEmpty: parts.some(({ canBeEmpty }) => canBeEmpty),
      hasChoice: true,
      groups: parts.flatMap(({ groups }) => groups),
      certainGroups: [],
    };
  }

  #sequence(): Part {
    const parts: Part[] = [];
    for (this.#skipComments(); !this.#take(/(?=[|)]|$)/y); this.#skipComments()) {
      const flags = this.#take(/\(\?([a-zA-Z]*)(?:-([a-zA-Z]*))?\)/y);
      if (flags) {
        this.#setFlags(flags[1]!, flags[2]);
        continue;
      }
      const before = this.#captured;
      const part = this.#quantified(this.#atom());
      this.#captured = [...before, ...part.certainGroups];
      parts.push(part);
    }
    return {
      source: parts.map(({ source }) => source).join(""),
      canBeEmpty: parts.every(({ canBeEmpty }) => canBeEmpty),
      hasChoice: parts.some(({ hasChoice }) => hasChoice),
      groups: parts.flatMap(({ groups }) => groups),
      certainGroups: parts.flatMap(({ certainGroups }) => certainGroups),
    };
  }

  #quantified(atom: Part): Part {
    this.#skipComments();
    const found = this.#take(/([?*+])|\{(\d{1,9})(,(\d{0,9}))?\}/y);
    if (!found) return atom;
    this.#skipComments();
    const mode = this.#take(/[?+]/y)?.[0];
    const [written, sign, from, comma, to] = found;
    const min = sign === undefined ? Number(from) : Number(sign === "+");
    const max = sign === "?" ? 1 : sign === undefined && comma === undefined ? min : Number(to || Infinity);
    if (max < min) throw new SyntaxError(`the range ${written} is reversed`);
    if (max === Infinity && this.#isInLookbehind) throw unsupported("a lookbehind without a maximum length");
    // JavaScript discards an iteration that matches no text, whereas Java accepts it and ends the loop.
    if (atom.canBeEmpty && sign !== "?") throw unsupported(`${written} after a group that can match empty text`);
    if (sign !== "?") this.#markRepeatedGroups(atom);
    const { source } = mode === "+" ? this.#atomic(atom) : atom;
    const optional = mode === "?" ? `(?:|${source})` : `(?:${source}|)`;
    const part: Part = {
      source: sign === "?" ? optional : `(?:${source})${written}${mode === "?" ? "?" : ""}`,
      canBeEmpty: atom.canBeEmpty || min === 0,
      hasChoice: atom.hasChoice || min < max,
      groups: atom.groups,
      certainGroups: min === 0 ? [] : atom.certainGroups,
    };
    return mode === "+" ? this.#atomic(part) : part;
  }

  /** JavaScript clears the groups inside a loop at each iteration and restores them when it backtracks. */
  #markRepeatedGroups({ group: own, groups, certainGroups, hasChoice }: Part): void {
    for (const group of groups) {
      const isSameInJava =
        group === own || (hasChoice && certainGroups.includes(group) && !this.#fixedLoops.has(group));
      if (!isSameInJava) this.#unreliable.add(group);
    }
    if (own !== undefined && !hasChoice) this.#fixedLoops.add(own);
  }

  /** JavaScript has no atomic groups, but it never backtracks into a lookahead. */
  #atomic(part: Part): Part {
    if (this.#isInLookbehind) throw unsupported("an atomic group or a possessive quantifier in a lookbehind");
    for (const group of part.groups) this.#neverReset.add(group);
    const name = `a${++this.#atomicCount}`;
    return { ...part, source: `(?=(?<${name}>${part.source}))\\k<${name}>` };
  }

  #atom(): Part {
    if (this.#take(/\(/y)) return this.#group();
    if (this.#take(/\[/y)) return character(this.#class());
    if (this.#take(/\./y)) return character(this.#flags.includes("s") ? ANY : complement(this.#lineEnd()));
    const anchor = this.#take(/[$^]|\\[AZzB]|\\b(?!\{g)/y)?.[0];
    if (anchor !== undefined) return { ...character(this.#anchor(anchor)), canBeEmpty: true };
    const reference = this.#take(/\\(?:([1-9])|k<(\w+)>)/y);
    if (reference) return this.#backReference(reference[1], reference[2]);
    const stray = this.#take(/[?*+{]/y)?.[0];
    if (stray !== undefined) throw new SyntaxError(`${stray} is not a valid quantifier here; escape it`);
    return character(this.#predefinedClass() ?? this.#range(this.#codePoint()));
  }

  #group(): Part {
    const flags = this.#flags;
    const wasInLookbehind = this.#isInLookbehind;
    const kind = this.#take(/\?(<?[=!]|>)/y)?.[1];
    const scoped = kind === undefined && this.#take(/\?([a-zA-Z]*)(?:-([a-zA-Z]*))?:/y);
    if (scoped) this.#setFlags(scoped[1]!, scoped[2]);
    const group = kind === undefined && !scoped ? this.#openCapture() : undefined;
    this.#isInLookbehind ||= kind?.startsWith("<") ?? false;
    const body = this.#alternatives();
    if (!this.#take(/\)/y)) throw new SyntaxError("a group is not closed");
    [this.#flags, this.#isInLookbehind] = [flags, wasInLookbehind];
    if (group !== undefined) {
      const groups = [group, ...body.groups];
      const certainGroups = [group, ...body.certainGroups];
      return { ...body, source: `(?<g${group}>${body.source})`, group, groups, certainGroups };
    }
    if (kind === undefined) return { ...body, source: `(?:${body.source})` };
    if (kind === ">") return this.#atomic(body);
    for (const inner of body.groups) (kind === "=" ? this.#neverReset : this.#unreliable).add(inner);
    return { ...body, source: `(?${kind}${body.source})`, canBeEmpty: true, hasChoice: false };
  }

  #openCapture(): number {
    const name = this.#take(/\?<([a-zA-Z]\w*)>/y)?.[1];
    if (name !== undefined && this.#names.has(name)) throw new SyntaxError(`two groups are named ${name}`);
    if (name !== undefined) this.#names.set(name, this.#groupCount + 1);
    return ++this.#groupCount;
  }

  #backReference(digit: string | undefined, name: string | undefined): Part {
    let group = digit === undefined ? (this.#names.get(name!) ?? 0) : Number(digit);
    while (digit !== undefined && /\d/.test(this.#pattern[this.#at] ?? "")) {
      const longer = group * 10 + Number(this.#pattern[this.#at]);
      if (longer > this.#groupCount) break;
      [group, this.#at] = [longer, this.#at + 1];
    }
    // Such a reference fails in Java, but matches empty text in JavaScript.
    if (!this.#captured.includes(group)) throw unsupported("a back reference to a group that may not have matched");
    if (this.#flags.includes("i") || this.#isInLookbehind) {
      throw unsupported("a back reference with (?i) or in a lookbehind");
    }
    this.#referenced.push(group);
    return { ...character(`\\k<g${group}>`), canBeEmpty: true };
  }

  #anchor(anchor: string): string {
    const lineEnd = this.#lineEnd();
    const isMultiline = this.#flags.includes("m");
    const isUnix = this.#flags.includes("d");
    const notInCrlf = isUnix ? "" : NOT_IN_CRLF;
    if (anchor === "^" && isMultiline) return `(?<!${complement(lineEnd)})${notInCrlf}(?=${ANY})`;
    if (anchor === "$" && isMultiline) return `(?!${complement(lineEnd)})${notInCrlf}`;
    if (anchor === "$" || anchor === "\\Z") return `(?=(?:${isUnix ? "" : "\\r\\n|"}${lineEnd})?${END})${notInCrlf}`;
    if (anchor === "^" || anchor === "\\A") return START;
    return anchor === "\\z" ? END : anchor;
  }

  #lineEnd(): string {
    return this.#flags.includes("d") ? "\\n" : "[\\n\\r\\x85\\u2028\\u2029]";
  }

  /** Translates a class after its `[`. Lookaheads express the union and intersection of nested classes. */
  #class(): string {
    const isNegated = this.#take(/\^/y) !== null;
    const operands: string[][] = [[]];
    for (let isFirst = true; isFirst || !this.#take(/\]/y); isFirst = false) {
      if (this.#take(/$/y)) throw new SyntaxError("a character class is not closed");
      if (this.#take(/&&/y)) operands.push([]);
      else if (operands.length > 1 && this.#take(/&/y)) throw unsupported("& after && in a character class");
      else operands.at(-1)!.push(this.#classItem());
    }
    if (operands.some(({ length }) => length === 0)) throw unsupported("&& without two operands");
    const source = `(?:${operands.map((items) => `(?=${items.join("|")})`).join("")}${ANY})`;
    return isNegated ? complement(source) : source;
  }

  #classItem(): string {
    if (this.#flags.includes("x") && this.#take(/(?:.-)?[ \t-\r#]/uy)) {
      throw unsupported("an unescaped space or # in a character class with (?x)");
    }
    if (this.#take(/\[/y)) return this.#class();
    if (this.#take(/\\v-/y)) throw unsupported("\\v as the start of a range");
    const predefined = this.#predefinedClass();
    if (predefined !== undefined) return predefined;
    const from = this.#codePoint();
    const to = this.#take(/-(?![[\]]|$)/y) ? this.#codePoint() : from;
    if (to < from) throw new SyntaxError("a range in a character class is reversed");
    return this.#range(from, to);
  }

  #predefinedClass(): string | undefined {
    const found = this.#take(/\\([dhsvwDHSVW])|\\([pP])(?:\{([^}]*)\}|(\w))/y);
    if (!found) return undefined;
    const letter = found[1] ?? found[2]!;
    const source =
      SHORTHAND_CLASSES.get(letter.toLowerCase()) ?? namedClass(found[3] ?? found[4]!, this.#flags.includes("i"));
    if (source === undefined) throw unsupported(found[0]);
    return letter === letter.toLowerCase() ? source : complement(source);
  }

  #range(from: number, to = from): string {
    return rangeClass(from, to, this.#flags.includes("i"));
  }

  /** Reads one literal character, which may be escaped. */
  #codePoint(): number {
    if (!this.#take(/\\/y)) return this.#take(/./suy)![0].codePointAt(0)!;
    const pair = this.#take(/u([dD][89abAB][\da-fA-F]{2})\\u([dD][c-fC-F][\da-fA-F]{2})/y);
    if (pair) return String.fromCharCode(...pair.slice(1).map((unit) => Number.parseInt(unit, 16))).codePointAt(0)!;
    const hex = this.#take(/x([\da-fA-F]{2})|x\{(0*(?:10[\da-fA-F]{4}|[\da-fA-F]{1,5}))\}|u([\da-fA-F]{4})/y);
    if (hex) return Number.parseInt(hex[1] ?? hex[2] ?? hex[3]!, 16);
    const octal = this.#take(/0([0-3][0-7]{2}|[0-7]{1,2})/y);
    if (octal) return Number.parseInt(octal[1]!, 8);
    const control = this.#take(/c([!-[\]-~])/y);
    if (control) return control[1]!.charCodeAt(0) ^ 64;
    const char = this.#take(/./suy)?.[0];
    if (char === undefined) throw new SyntaxError("it ends with a backslash");
    if (!/[a-zA-Z0-9]/.test(char)) return char.codePointAt(0)!;
    const code = CONTROL_ESCAPES[char];
    if (code === undefined) throw unsupported(`\\${char}`);
    return code;
  }

  /** Flags apply until the end of the enclosing group. */
  #setFlags(on: string, off = ""): void {
    const unknown = /[^idmsux]/.exec(on + off)?.[0];
    if (unknown !== undefined) throw unsupported(`the flag (?${unknown})`);
    this.#flags = [...(this.#flags + on)].filter((flag) => !off.includes(flag)).join("");
    if (this.#flags.includes("i") && this.#flags.includes("u")) throw unsupported("the flag (?u) together with (?i)");
  }

  #skipComments(): void {
    if (this.#flags.includes("x")) this.#take(new RegExp(`(?:[ \\t-\\r]|#${complement(this.#lineEnd())}*)*`, "y"));
  }

  /** Consumes the text that a sticky expression matches at the current position. */
  #take(expression: RegExp): RegExpExecArray | null {
    expression.lastIndex = this.#at;
    const found = expression.exec(this.#pattern);
    if (found !== null) this.#at = expression.lastIndex;
    return found;
  }
}

function character(source: string): Part {
  return { source, canBeEmpty: false, hasChoice: false, groups: [], certainGroups: [] };
}

function unsupported(construct: string): SyntaxError {
  return new SyntaxError(`${construct} is not supported`);
}
