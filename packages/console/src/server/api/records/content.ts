import { isUtf8 } from "node:buffer";
import type { Content, RecordView } from "../../../api.ts";
import type { Decoding, ReadableRecord } from "./decoder.ts";

const TEXT_BYTES_MAX = 4096;
/** The number of bytes whose base64 is `TEXT_BYTES_MAX` long. */
const BASE64_BYTES_MAX = (TEXT_BYTES_MAX / 4) * 3;
/** Larger values are not parsed as JSON. Only their beginning is shown anyway. */
const JSON_BYTES_MAX = 64 * 1024;
const HEADERS_MAX = 100;

/** Binary numbers can be valid UTF-8, so control characters other than tabs and line breaks indicate binary data. */
// biome-ignore lint/suspicious/noControlCharactersInRegex: these are the ones that are looked for.
const CONTROL = /[\0-\x08\x0b\x0c\x0e-\x1f]/;

export function viewOf(partition: number, record: ReadableRecord): RecordView {
  const { offset, leaderEpoch = -1, timestamp, key, value, headers, transaction, decodings } = record;
  return {
    partition,
    offset: String(offset),
    ...(leaderEpoch >= 0 && { leaderEpoch }),
    timestampMs: timestamp < 0 ? null : timestamp,
    key: withSchema(contentOf(key), decodings?.key),
    value: withSchema(contentOf(value), decodings?.value),
    headers: headers.slice(0, HEADERS_MAX).map((header) => ({ name: header.key, value: contentOf(header.value) })),
    ...(transaction && { transaction }),
  };
}

function withSchema(content: Content | null, decoding: Decoding | undefined): Content | null {
  if (content === null || decoding === undefined) return content;
  if ("error" in decoding) return { ...content, schema: decoding };
  const { json, unions: _, ...schema } = decoding;
  return { ...content, schema: { ...schema, decoded: { ...contentOf(Buffer.from(json))!, encoding: "json" } } };
}

/** The result shares no memory with `bytes`, which may be a small view of a large response. */
export function contentOf(bytes: Uint8Array | null): Content | null {
  if (bytes === null) return null;
  const all = Buffer.from(bytes.buffer, bytes.byteOffset, bytes.byteLength);
  const sizeBytes = all.length;
  const start = all.subarray(0, wholeCharacters(all, TEXT_BYTES_MAX));
  const text = isUtf8(start) ? start.toString() : null;
  if (text === null || CONTROL.test(text)) {
    return { sizeBytes, encoding: "base64", text: all.toString("base64", 0, BASE64_BYTES_MAX) };
  }
  return { sizeBytes, encoding: isJson(all, text) ? "json" : "text", text };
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
