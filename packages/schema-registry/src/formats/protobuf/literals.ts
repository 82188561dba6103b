/** String and number literals. A string literal denotes bytes, which need not be UTF-8. */
import { Buffer, isUtf8 } from "node:buffer";
import { type Node, SourceError } from "./syntax.ts";

const UNESCAPED: Record<string, string> = { a: "\x07", b: "\b", f: "\f", n: "\n", r: "\r", t: "\t", v: "\v" };
const LETTERS = new Map(Object.entries(UNESCAPED).map(([letter, character]) => [character, letter]));
const ESCAPE =
  /\\(?:([0-7]{1,3})|[xX]([\da-fA-F]{1,2})|(u[dD][89abAB][\da-fA-F]{2}\\u[\da-fA-F]{4}|u[\da-fA-F]{4})|U([\da-fA-F]{8})|(.))/gs;

/** Returns the bytes of a literal that includes its quotes. An unknown escape stands for its second character. */
export function unquote(literal: string, node?: Node): Buffer {
  const latin1 = (text: string) => Buffer.from(text).toString("latin1");
  const bytes = latin1(literal.slice(1, -1)).replace(ESCAPE, (sequence, octal, hex, utf16, point, other) => {
    if (octal ?? hex) return String.fromCharCode(Number.parseInt(octal ?? hex, octal ? 8 : 16) & 0xff);
    if (utf16) return latin1(JSON.parse(`"${sequence}"`));
    if (point && Number(`0x${point}`) <= 0x10ffff) return latin1(String.fromCodePoint(Number(`0x${point}`)));
    if (other === "x" || other === "X") throw new SourceError(`invalid escape sequence ${sequence}`, node);
    return UNESCAPED[other] ?? sequence.slice(1);
  });
  return Buffer.from(bytes, "latin1");
}

/** Returns the canonical literal for a string. */
export function quote(value: string | Buffer): string {
  if (typeof value !== "string" && !isUtf8(value)) return `"${escapeBytes(value)}"`;
  const escapeCharacter = (character: string) => (LETTERS.has(character) ? `\\${LETTERS.get(character)}` : character);
  return `"${value
    .toString()
    .replace(/["'\\]/g, "\\$&")
    .replace(/[^ -\uffff]/g, escapeCharacter)}"`;
}

/** Returns bytes in the form that a descriptor uses for a default value. */
export function escapeBytes(bytes: Buffer): string {
  const escapeCharacter = (character: string) =>
    `\\${LETTERS.get(character) ?? character.charCodeAt(0).toString(8).padStart(3, "0")}`;
  return bytes
    .toString("latin1")
    .replace(/["'\\]/g, "\\$&")
    .replace(/[^ -~]/g, escapeCharacter);
}

export function isQuoted(value: unknown): value is `"${string}"` {
  return typeof value === "string" && value.startsWith('"');
}

/** Returns the text that a scalar denotes, whether or not it is quoted. */
export function textOf(literal: string): string {
  return isQuoted(literal) ? unquote(literal).toString() : literal;
}

/** Returns the literal for the default value of a field, which is quoted if the type is `string` or `bytes`. */
export function defaultLiteral(type: string, literal: string): string {
  if (type === "string" || type === "bytes") return isQuoted(literal) ? literal : quote(literal);
  return /^"(?:[\w.-]{1,1024}|-?[\d.]{1,100}e\+\d{1,3})"$/.test(literal) ? literal.slice(1, -1) : literal;
}

/** Returns the default value of a field in the form that a descriptor uses. */
export function compileDefault(type: string, literal: string): string {
  if (type === "bytes") return escapeBytes(unquote(literal));
  if (isQuoted(literal)) return textOf(literal);
  const integer = parseInteger(literal);
  if (type !== "float" && type !== "double") return `${integer ?? literal}`;
  const number = Number(integer ?? literal);
  if (Number.isNaN(number) || literal === "-0") return literal.replace("-nan", "nan");
  return Object.is(number, -0) ? "-0" : `${number}`.replace("Infinity", "inf");
}

/** Parses a decimal, octal or hexadecimal integer. Returns `undefined` for any other literal. */
export function parseInteger(literal: string): bigint | undefined {
  const [, sign, digits] = /^(-?)(0[xX][\da-fA-F]+|\d+)$/.exec(literal) ?? [];
  if (digits === undefined) return undefined;
  const magnitude = BigInt(/^0[0-7]+$/.test(digits) ? `0o${digits}` : digits);
  return sign ? -magnitude : magnitude;
}

/** Returns a number in decimal, without an exponent or needless zeros, and any other literal unchanged. */
export function normalizeNumber(literal: string): string {
  const integer = parseInteger(literal);
  if (integer !== undefined) return `${integer}`;
  const [, sign, whole, fraction = "", exponent = "0"] =
    /^(-?)(?=\.?\d)(\d*)(?:\.(\d*))?(?:[eE]([+-]?\d{1,3}))?[fFdD]?$/.exec(literal) ?? [];
  if (whole === undefined) return literal;
  const point = whole.length + Number(exponent);
  const digits = "0".repeat(Math.max(-point, 0)) + (whole + fraction).padEnd(point, "0");
  const before = digits.slice(0, Math.max(point, 0));
  const after = digits.slice(Math.max(point, 0));
  const number = `${sign}${BigInt(before)}.${after}`.replace(/(?<!0)0*$/, "").replace(/\.$/, "");
  // Beyond the range of a double, the digits could exceed the length of a token.
  return number.length > 400 ? literal : number;
}
