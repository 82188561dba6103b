import { Buffer } from "node:buffer";
import { LIMITS } from "../limits.ts";
import { parseInteger, unquote } from "./literals.ts";
import { SourceError } from "./syntax.ts";

/** Maximum length of a number or a name, including a fully qualified one. */
export const MAX_NAME_LENGTH = 1024;

const SPACE = /\s+|\/\/[^\n]*/y;
const TOKEN =
  /[A-Za-z_]\w*|0[xX]\w*|\.?\d(?:[eE][+-]|[\w.])*|"[^"\\\n]*(?:\\.[^"\\\n]*)*"|'[^'\\\n]*(?:\\.[^'\\\n]*)*'|[^"']/y;

/** Reads the tokens of a .proto file, one at a time. */
export class Tokenizer {
  /** The current token, or "" at the end of the text. */
  token = "";
  /** The offset of the current token. */
  at = 0;
  readonly #text: string;
  #depth = 0;

  constructor(text: string) {
    this.#text = text;
    this.next();
  }

  /** Returns the current token and advances to the next one. */
  next(): string {
    const previous = this.token;
    this.at += previous.length;
    this.#skipSpace();
    TOKEN.lastIndex = this.at;
    this.token = TOKEN.exec(this.#text)?.[0] ?? "";
    if (this.token === "" && this.at < this.#text.length) throw new SourceError("unterminated string", this);
    if (!this.isString()) this.#checkLength(this.token);
    return previous;
  }

  /** Returns the token after the current one. */
  peek(): string {
    const { at, token } = this;
    this.next();
    const following = this.token;
    this.at = at;
    this.token = token;
    return following;
  }

  /** Consumes the current token if it is one of `tokens`, and returns it. */
  accept<T extends string>(...tokens: T[]): T | undefined {
    return tokens.includes(this.token as T) ? (this.next() as T) : undefined;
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
    const parts: Buffer[] = [];
    for (; this.isString(); this.next()) parts.push(unquote(this.token, this));
    return Buffer.concat(parts);
  }

  identifier(expected = "a name"): string {
    if (!/^[A-Za-z_]/.test(this.token)) throw this.unexpected(expected);
    return this.next();
  }

  /** Reads a dotted name, which may start with a dot. */
  typeName(): string {
    let name = (this.accept(".") ?? "") + this.identifier("a type name");
    while (this.accept(".")) {
      name += `.${this.identifier()}`;
      this.#checkLength(name);
    }
    return name;
  }

  integer(): number {
    const sign = this.accept("-") ?? "";
    const value = parseInteger(sign + this.token);
    if (value === undefined) throw this.unexpected("an integer");
    this.next();
    return Number(value);
  }

  /** Calls `read` until the token `close`, which it consumes. */
  until(close: string, read: () => void): void {
    if (++this.#depth > LIMITS.depth) {
      throw new SourceError(`the schema is nested more than ${LIMITS.depth} levels deep`, this);
    }
    while (!this.accept(close)) {
      if (this.token === "") throw this.unexpected(`"${close}"`);
      read();
    }
    this.#depth--;
  }

  #checkLength(name: string): void {
    if (name.length > MAX_NAME_LENGTH) {
      throw new SourceError(`a name or number is longer than ${MAX_NAME_LENGTH} characters`, this);
    }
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
