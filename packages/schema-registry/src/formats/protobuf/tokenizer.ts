import { Buffer } from "node:buffer";
import { LIMITS } from "../limits.ts";
import { parseInteger, unquote } from "./literals.ts";
import { type Budget, MAX_NAME_LENGTH, SourceError } from "./syntax.ts";

const SPACE = /\s+|\/\/[^\n]*/y;
/** As in Confluent, names and numbers are words, which can contain dots and hyphens anywhere. */
const WORD = /-?[\d.]+[eE]\+\d+|[\w.-]+/y;
const STRING_END = /["'\\]/g;

/** Reads the tokens of a .proto file, one at a time. */
export class Tokenizer {
  /** The current token, or "" at the end of the text. */
  token = "";
  /** The offset of the current token. */
  at = 0;
  readonly #text: string;
  readonly #budget: Budget;
  #depth = 0;

  constructor(text: string, budget: Budget) {
    this.#text = text;
    this.#budget = budget;
    this.next();
  }

  /** Returns the current token and advances to the next one. */
  next(): string {
    const previous = this.token;
    this.at += previous.length;
    this.#skipSpace();
    WORD.lastIndex = this.at;
    this.token = WORD.exec(this.#text)?.[0] ?? this.#text.charAt(this.at);
    this.#checkLength(this.token);
    if (this.isString()) this.token = this.#text.slice(this.at, this.#endOfString());
    return previous;
  }

  /** Consumes the current token if it is one of `tokens`, and returns it. */
  accept<T extends string>(...tokens: T[]): T | undefined {
    const found = tokens.find((token) => token === this.token);
    if (found) this.next();
    return found;
  }

  expect(token: string): void {
    if (!this.accept(token)) throw this.unexpected(`"${token}"`);
  }

  unexpected(expected: string): SourceError {
    const found = this.token === "" ? "the end of the schema" : JSON.stringify(this.token.slice(0, 40));
    return new SourceError(`expected ${expected} but found ${found}`, this);
  }

  isString(): boolean {
    return this.token[0] === '"' || this.token[0] === "'";
  }

  /** Reads and concatenates adjacent string literals. */
  string(): Buffer {
    if (!this.isString()) throw this.unexpected("a string");
    const parts = [unquote(this.token, this)];
    for (this.next(); this.isString(); this.next()) {
      this.count();
      parts.push(unquote(this.token, this));
    }
    return Buffer.concat(parts);
  }

  word(expected = "a name"): string {
    if (!/^[\w.-]/.test(this.token)) throw this.unexpected(expected);
    return this.next();
  }

  /** Reads a dotted name, which can have white space around its dots. */
  typeName(): string {
    let name = this.word("a type name");
    while ((name.endsWith(".") && /^\w/.test(this.token)) || this.token.startsWith(".")) {
      name += this.next();
      this.#checkLength(name);
    }
    return name;
  }

  /** Reads a word, and joins it with a sign that is a token of its own. */
  signedWord(expected: string): string {
    return (this.accept("-", "+") === "-" ? "-" : "") + this.word(expected);
  }

  integer(): number {
    const { at } = this;
    const word = this.signedWord("an integer");
    const value = Number(parseInteger(word));
    if (value !== (value | 0)) throw new SourceError(`expected a 32-bit integer but found "${word}"`, { at });
    return value;
  }

  /** Counts elements against the limit. */
  count(elements = 1): void {
    this.#budget.spend(this, elements);
  }

  /** Calls `read` for each element until the token `close`, which it consumes. */
  until(close: string, read: () => void): void {
    this.nested(() => {
      while (!this.accept(close)) {
        if (this.token === "") throw this.unexpected(`"${close}"`);
        if (close === "}" && this.accept(";")) continue;
        this.count();
        read();
      }
    });
  }

  /** Calls `read` one level deeper. */
  nested<T>(read: () => T): T {
    if (++this.#depth > LIMITS.depth) {
      throw new SourceError(`the schema is nested more than ${LIMITS.depth} levels deep`, this);
    }
    const result = read();
    this.#depth--;
    return result;
  }

  #checkLength(name: string): void {
    if (name.length > MAX_NAME_LENGTH) {
      throw new SourceError(`a name or number is longer than ${MAX_NAME_LENGTH} characters`, this);
    }
  }

  #endOfString(): number {
    STRING_END.lastIndex = this.at + 1;
    while (STRING_END.test(this.#text)) {
      const character = this.#text[STRING_END.lastIndex - 1];
      if (character === this.token) return STRING_END.lastIndex;
      if (character === "\\") STRING_END.lastIndex++;
    }
    throw new SourceError("unterminated string", this);
  }

  #skipSpace(): void {
    for (;;) {
      SPACE.lastIndex = this.at;
      if (SPACE.test(this.#text)) this.at = SPACE.lastIndex;
      else if (this.#text.startsWith("/*", this.at)) {
        const end = this.#text.indexOf("*/", this.at + 2);
        if (end < 0) throw new SourceError("unterminated comment", this);
        this.at = end + 2;
      } else return;
    }
  }
}
