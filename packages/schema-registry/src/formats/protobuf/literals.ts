/** String and integer literals. A string literal denotes bytes, which need not be UTF-8. */
import { Buffer, isUtf8 } from "node:buffer";
import { type Node, SourceError } from "./syntax.ts";

const UNESCAPED: Record<string, string> = { a: "\x07", b: "\b", f: "\f", n: "\n", r: "\r", t: "\t", v: "\v" };
const ESCAPED: Record<string, string> = { "\n": "n", "\r": "r", "\t": "t", '"': '"', "'": "'", "\\": "\\" };
const ESCAPE = /\\(?:([0-7]{1,3})|[xX]([\da-fA-F]{1,2})|((?:u[\da-fA-F]{4}\\)*u[\da-fA-F]{4})|U([\da-fA-F]{8})|(.))/gs;

/** Returns the bytes of a literal that includes its quotes. */
export function unquote(literal: string, node?: Node): Buffer {
  const latin1 = (text: string) => Buffer.from(text).toString("latin1");
  const bytes = latin1(literal.slice(1, -1)).replace(ESCAPE, (sequence, octal, hex, utf16, point, other) => {
    if (octal ?? hex) return String.fromCharCode(Number.parseInt(octal ?? hex, octal ? 8 : 16) & 0xff);
    if (utf16) return latin1(JSON.parse(`"${sequence}"`));
    if (point && Number(`0x${point}`) <= 0x10ffff) return latin1(String.fromCodePoint(Number(`0x${point}`)));
    if (other && "\\'\"?".includes(other)) return other;
    const character = UNESCAPED[other];
    if (character === undefined) throw new SourceError(`invalid escape sequence ${sequence}`, node);
    return character;
  });
  return Buffer.from(bytes, "latin1");
}

/** Returns the canonical literal for a string. */
export function quote(value: string | Buffer): string {
  if (typeof value !== "string" && !isUtf8(value)) return `"${escapeBytes(value)}"`;
  return `"${value.toString().replace(/["\\]|[^ -~\x80-\uffff]/g, escapeCharacter)}"`;
}

/** Returns bytes in the form that a descriptor uses for a default value. */
export function escapeBytes(bytes: Buffer): string {
  return bytes.toString("latin1").replace(/["'\\]|[^ -~]/g, escapeCharacter);
}

/** Parses a decimal, octal or hexadecimal integer. Returns `undefined` for any other literal. */
export function parseInteger(literal: string): bigint | undefined {
  const [, sign, digits] = /^(-?)(0[xX][\da-fA-F]+|0[0-7]*|[1-9]\d*)$/.exec(literal) ?? [];
  if (digits === undefined) return undefined;
  const magnitude = BigInt(digits.replace(/^0(?=\d)/, "0o"));
  return sign ? -magnitude : magnitude;
}

function escapeCharacter(character: string): string {
  return `\\${ESCAPED[character] ?? character.charCodeAt(0).toString(8).padStart(3, "0")}`;
}
