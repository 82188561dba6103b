/**
 * Finds the schema ids that registry-aware serializers put in records. An id is a zero byte and a 32-bit number, or a
 * byte 1 and a 16-byte GUID. It is the prefix of the key or value, unless the record has a header for it.
 */

/** The parts of each record that must have a schema id unless they are null. */
export interface SchemaIdRules {
  readonly key: boolean;
  readonly value: boolean;
}

/** A schema id in a batch. */
export interface SchemaIdUse {
  readonly part: "key" | "value";
  /** A number, or a GUID in lowercase with hyphens. */
  readonly id: number | string;
  /** The first record that has this id in this part. */
  readonly index: number;
}

type Part = SchemaIdUse["part"];

/** Maximum number of distinct ids per batch. Bounds the report and the lookups that one batch causes. */
const IDS_MAX = 1000;
const NUMBER_MAGIC = 0;
const NUMBER_BYTES = 5;
const GUID_MAGIC = 1;
const GUID_BYTES = 17;
const HEADER_NAMES = { key: "__key_schema_id", value: "__value_schema_id" } as const;
const HEX = Array.from({ length: 256 }, (_, byte) => byte.toString(16).padStart(2, "0"));

/** Collects the distinct schema ids of one batch. Allocates nothing for a record with the same ids as the last one. */
export class SchemaIdCollector {
  /** In the order of their first use. */
  readonly uses: SchemaIdUse[] = [];
  readonly #payload: Uint8Array;
  readonly #rules: SchemaIdRules;
  readonly #seen = { key: new Set<number | string>(), value: new Set<number | string>() };
  /** Position of the most recently collected id, or −1. */
  readonly #lastAt = { key: -1, value: -1 };
  #at = 0;
  #index = 0;

  constructor(payload: Uint8Array, rules: SchemaIdRules) {
    this.#payload = payload;
    this.#rules = rules;
  }

  /** Collects the ids of the well-formed record at `start`. Returns why the record is invalid, or null. */
  add(start: number, index: number): string | null {
    this.#index = index;
    this.#at = start;
    this.#varint(); // Length
    this.#at++; // Attributes
    this.#varint(); // Timestamp delta
    this.#varint(); // Offset delta
    const keyBytes = this.#skipBytes();
    const keyAt = this.#at - keyBytes;
    const valueBytes = this.#skipBytes();
    const headersAt = this.#at;
    const problem = this.#rules.key && keyBytes >= 0 ? this.#addPart("key", keyAt, keyBytes) : null;
    if (problem !== null || !this.#rules.value || valueBytes < 0) return problem;
    this.#at = headersAt;
    return this.#addPart("value", headersAt - valueBytes, valueBytes);
  }

  /** Starts at the record's headers. Checks repeated headers too, because clients disagree on which one counts. */
  #addPart(part: Part, at: number, sizeBytes: number): string | null {
    const name = HEADER_NAMES[part];
    let hasHeader = false;
    for (let left = this.#varint(); left > 0; left--) {
      const isIdHeader = this.#skipBytes() === name.length && this.#follows(name);
      const headerBytes = this.#skipBytes();
      if (!isIdHeader) continue;
      hasHeader = true;
      if (!this.#collect(part, this.#at - headerBytes, headerBytes)) return `the header ${name} is not a schema id`;
    }
    if (!hasHeader && !this.#collect(part, at, sizeBytes)) {
      return `the ${part} has no schema id; write it with a schema registry serializer`;
    }
    return this.uses.length > IDS_MAX ? `the batch has more than ${IDS_MAX} distinct schema ids` : null;
  }

  /** Returns false if the bytes do not start with an id. */
  #collect(part: Part, at: number, sizeBytes: number): boolean {
    const payload = this.#payload;
    const magic = payload[at];
    const idBytes = magic === NUMBER_MAGIC ? NUMBER_BYTES : magic === GUID_MAGIC ? GUID_BYTES : Infinity;
    if (sizeBytes < idBytes) return false;
    const lastAt = this.#lastAt[part];
    let same = 0;
    while (lastAt >= 0 && same < idBytes && payload[at + same] === payload[lastAt + same]) same++;
    if (same === idBytes || this.uses.length > IDS_MAX) return true;
    this.#lastAt[part] = at;
    const id = magic === NUMBER_MAGIC ? readNumber(payload, at + 1) : readGuid(payload, at + 1);
    if (!this.#seen[part].has(id)) {
      this.#seen[part].add(id);
      this.uses.push({ part, id, index: this.#index });
    }
    return true;
  }

  /** Whether the bytes before the current position are this ASCII text. */
  #follows(text: string): boolean {
    const start = this.#at - text.length;
    for (let i = 0; i < text.length; i++) if (this.#payload[start + i] !== text.charCodeAt(i)) return false;
    return true;
  }

  /** Skips a length-prefixed field and returns its length, or −1 for null. */
  #skipBytes(): number {
    const sizeBytes = this.#varint();
    if (sizeBytes > 0) this.#at += sizeBytes;
    return sizeBytes;
  }

  /** Skips a varint of any length. The result is valid for up to 32 bits. */
  #varint(): number {
    let coded = 0;
    for (let shift = 0, byte = 0x80; byte >= 0x80; shift += 7) {
      byte = this.#payload[this.#at++]!;
      coded |= (byte & 0x7f) << shift;
    }
    return (coded >>> 1) ^ -(coded & 1);
  }
}

function readNumber(bytes: Uint8Array, at: number): number {
  return (bytes[at]! << 24) | (bytes[at + 1]! << 16) | (bytes[at + 2]! << 8) | bytes[at + 3]!;
}

function readGuid(bytes: Uint8Array, at: number): string {
  let guid = "";
  for (let i = 0; i < 16; i++) guid += (i === 4 || i === 6 || i === 8 || i === 10 ? "-" : "") + HEX[bytes[at + i]!];
  return guid;
}
