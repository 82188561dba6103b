import { isUtf8 } from "node:buffer";
import type { Content } from "../../../api.ts";

const TEXT_BYTES_MAX = 4096;
/** The number of bytes whose base64 is `TEXT_BYTES_MAX` long. */
const BASE64_BYTES_MAX = (TEXT_BYTES_MAX / 4) * 3;
/** Larger values are not parsed as JSON. Only their beginning is shown anyway. */
const JSON_BYTES_MAX = 64 * 1024;
const TEXT_LENGTH_MAX = 4096;
const TRUNCATED = "… (truncated)";

/** Binary numbers can be valid UTF-8, so control characters other than tabs and line breaks indicate binary data. */
// biome-ignore lint/suspicious/noControlCharactersInRegex: these are the ones that are looked for.
const CONTROL = /[\0-\x08\x0b\x0c\x0e-\x1f]/;

/** The escape sequences with which programs color and link their logs. The page shows them as symbols. */
// biome-ignore lint/suspicious/noControlCharactersInRegex: these are the ones that are looked for.
const TERMINAL_SEQUENCE = /\x1b(?:\[[0-?]*[@-~]|\([0A-Z]|\]\d+;[^\0-\x1f]*(?:\x07|\x1b\\))/g;
// biome-ignore lint/suspicious/noControlCharactersInRegex: these are the ones that are looked for.
const UNFINISHED_SEQUENCE = /\x1b(?:\[[0-?]*|\(|\][^\0-\x1f]*\x1b?)?$/;

/** Limits the length of a name or a message, and marks it if it was longer. */
export function clip<Text extends string | null>(text: Text): Text | string {
  if (text === null || text.length <= TEXT_LENGTH_MAX) return text;
  return text.slice(0, TEXT_LENGTH_MAX - TRUNCATED.length) + TRUNCATED;
}

/** The result shares no memory with `bytes`, which may be a small view of a large response. */
export function contentOf(bytes: Uint8Array | null): Content | null {
  if (bytes === null) return null;
  const all = Buffer.from(bytes.buffer, bytes.byteOffset, bytes.byteLength);
  const sizeBytes = all.length;
  const start = all.subarray(0, wholeCharacters(all, TEXT_BYTES_MAX));
  const text = isUtf8(start) ? start.toString() : null;
  if (text === null || isBinary(text, start.length < sizeBytes)) {
    return { sizeBytes, encoding: "base64", text: all.toString("base64", 0, BASE64_BYTES_MAX) };
  }
  return { sizeBytes, encoding: isJson(all, text) ? "json" : "text", text };
}

function isBinary(text: string, isTruncated: boolean): boolean {
  const plain = text.replace(TERMINAL_SEQUENCE, "");
  return CONTROL.test(isTruncated ? plain.replace(UNFINISHED_SEQUENCE, "") : plain);
}

/** Returns a length at which truncation does not split a character. */
function wholeCharacters(bytes: Uint8Array, bytesMax: number): number {
  if (bytes.length <= bytesMax) return bytes.length;
  let end = bytesMax;
  // UTF-8 continuation bytes start with the bits 10, and a character has at most three.
  while (end > bytesMax - 4 && (bytes[end]! & 0xc0) === 0x80) end--;
  return end;
}

/** Only objects and arrays count as JSON. A bare number or word is shown as text. */
function isJson(all: Buffer, start: string): boolean {
  if (all.length > JSON_BYTES_MAX || !/^\s*[{[]/.test(start)) return false;
  try {
    JSON.parse(all.toString());
    return true;
  } catch {
    return false;
  }
}
