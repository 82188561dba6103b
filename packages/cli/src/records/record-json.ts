import type { ConsumedRecord, ProducedRecord } from "@chronik/client";
import type { RecordHeader } from "@chronik/kafka-protocol";
import { BadInput } from "./bad-input.ts";

const strict = new TextDecoder("utf-8", { fatal: true, ignoreBOM: true });

/**
 * Converts a record to the format that `consume --json` prints and `produce --json` reads. Bytes that are not UTF-8 are
 * Base64-encoded under another name, such as `valueBase64`.
 */
export function recordToJson({ topic, partition, offset, timestamp, key, value, headers }: ConsumedRecord): object {
  const named = headers.map((header) => ({ key: header.key, ...field("value", header.value) }));
  return { topic, partition, offset, timestamp, ...field("key", key), ...field("value", value), headers: named };
}

function field(name: "key" | "value", bytes: Uint8Array | null): object {
  if (bytes === null) return { [name]: null };
  try {
    return { [name]: strict.decode(bytes) };
  } catch {
    return { [`${name}Base64`]: Buffer.from(bytes).toString("base64") };
  }
}

/** The record fields given by a JSON line. The rest come from flags or defaults. */
export interface JsonRecord extends Pick<ProducedRecord, "key" | "value" | "headers" | "partition"> {
  readonly timestamp: number | null;
}

/** @throws BadInput */
export function recordFromJson(line: Uint8Array, origin: string): JsonRecord {
  const fields = parseObject(line, origin);
  const unknown = Object.keys(fields).find((name) => !FIELDS.has(name));
  if (unknown !== undefined) {
    throw new BadInput(`${origin}: unknown field "${unknown}"; expected ${[...FIELDS].slice(0, 5).join(", ")}`);
  }
  const { partition, timestamp } = fields;
  return {
    key: bytesOf(fields, "key", origin),
    value: bytesOf(fields, "value", origin),
    headers: headersOf(fields.headers, origin),
    partition: expectInteger(partition, `${origin}: partition`),
    timestamp: expectInteger(timestamp, `${origin}: timestamp`),
  };
}

/** `topic` and `offset` are accepted and ignored, so that the output of `consume` can be produced again. */
const FIELDS: ReadonlySet<string> = new Set([
  ...["key", "value", "headers", "partition", "timestamp"],
  ...["keyBase64", "valueBase64", "topic", "offset"],
]);

function parseObject(line: Uint8Array, origin: string): Record<string, unknown> {
  let parsed: unknown;
  try {
    parsed = JSON.parse(strict.decode(line));
  } catch (error) {
    throw new BadInput(`${origin} is not JSON: ${(error as Error).message}`);
  }
  if (typeof parsed === "object" && parsed !== null && !Array.isArray(parsed)) return parsed as Record<string, unknown>;
  throw new BadInput(`${origin} is not a JSON object like {"key": "k", "value": "v", "headers": {"name": "text"}}`);
}

/** Values other than strings are serialized as JSON. */
function bytesOf(fields: Record<string, unknown>, name: "key" | "value", origin: string): Uint8Array | null {
  const base64 = fields[`${name}Base64`];
  if (base64 !== undefined) {
    if (typeof base64 === "string") return Buffer.from(base64, "base64");
    throw new BadInput(`${origin}: ${name}Base64 must be a string`);
  }
  const plain = fields[name];
  if (plain === undefined || plain === null) return null;
  return Buffer.from(typeof plain === "string" ? plain : JSON.stringify(plain));
}

/** Accepts the printed form, `[{"key": "name", "value": "text"}]`, and the short form, `{"name": "text"}`. */
function headersOf(headers: unknown, origin: string): RecordHeader[] {
  if (headers === undefined || headers === null) return [];
  if (typeof headers !== "object") throw new BadInput(`${origin}: headers must be an object like {"name": "text"}`);
  if (!Array.isArray(headers)) {
    return Object.entries(headers).map(([key, value]) => ({ key, value: bytesOf({ value }, "value", origin) }));
  }
  return headers.map((header: Record<string, unknown> | null) => {
    const key = header?.key;
    if (typeof key !== "string") throw new BadInput(`${origin}: a header must have a string key`);
    return { key, value: bytesOf(header!, "value", origin) };
  });
}

function expectInteger(value: unknown, what: string): number | null {
  if (value === undefined || value === null) return null;
  if (Number.isSafeInteger(value) && (value as number) >= 0) return value as number;
  throw new BadInput(`${what} must be a non-negative integer`);
}
