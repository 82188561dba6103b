/** The format that `consume --json` prints and `recordFromJson` reads. It can represent every record exactly. */
import { isUtf8 } from "node:buffer";
import type { Units } from "@chronik/schema-registry/serde";
import type { Decoding, PrintedRecord } from "./record-decoder.ts";

/** Longer text is printed as Base64: with escapes, it could exceed the maximum length of a string. */
const TEXT_BYTES_MAX = 32 * 1024 * 1024;

const utf8 = new TextDecoder("utf-8", { ignoreBOM: true });

/** Returns a record as JSON. Bytes that are not UTF-8 are Base64-encoded under another name, such as `valueBase64`. */
export function recordToJson(record: PrintedRecord): string {
  const { topic, partition, offset, timestamp, exactTimestamp, key, value } = record;
  const headers = record.headers.map((header) => ({
    ...(header.keyBytes ? jsonField("key", header.keyBytes) : { key: header.key }),
    ...jsonField("value", header.value),
  }));
  const position = JSON.stringify({ topic, partition, offset }).slice(0, -1);
  const contents = JSON.stringify({ ...jsonField("key", key), ...jsonField("value", value), headers }).slice(1, -1);
  const decoded = decodedFields("key", record.decoded?.key) + decodedFields("value", record.decoded?.value);
  return `${position},"timestamp":${exactTimestamp ?? timestamp},${contents}${decoded}}`;
}

/** Inserts the decoded JSON as text, because parsing it would round 64-bit integers. */
function decodedFields(name: "key" | "value", decoding: Decoding | undefined): string {
  if (decoding === undefined) return "";
  const details =
    "error" in decoding
      ? {}
      : { type: decoding.schemaType, message: decoding.message, units: unitsToJson(decoding.units) };
  const schema = `,"${name}Schema":${JSON.stringify({ ...decoding.schema, ...details })}`;
  if ("error" in decoding) return `${schema},"${name}DecodeError":${JSON.stringify(decoding.error)}`;
  return `${schema},"${name}Decoded":${decoding.json}`;
}

function unitsToJson(units: Units | undefined): object | undefined {
  return units?.size ? Object.fromEntries(Array.from(units, ([path, names]) => [path, [...names]])) : undefined;
}

/** Returns bytes as the JSON member `name` if they are text, and otherwise as Base64 under another name. */
export function jsonField(name: "key" | "value" | "result", bytes: Uint8Array | null): object {
  if (bytes === null) return { [name]: null };
  if (bytes.length <= TEXT_BYTES_MAX && isUtf8(bytes)) return { [name]: utf8.decode(bytes) };
  return { [`${name}Base64`]: bytes.toBase64() };
}
