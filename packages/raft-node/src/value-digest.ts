/**
 * A checksum that is the same for equal values, as a deep comparison defines them. The order of an object's keys, a Map
 * and a Set does not count, and neither do undefined members, because a correct `restore` may change those. Snapshots
 * store such checksums, so the function must not change.
 */
import { types } from "node:util";
import { crc32 } from "node:zlib";

/** A loop is faster than a native call up to this length. */
const SHORT_LENGTH = 24;
const double = new DataView(new ArrayBuffer(8));

/** Returns a 32-bit integer other than 0, which stands for an unknown digest. */
export function digestOf(value: unknown): number {
  return visit(value) || 1;
}

function visit(value: unknown): number {
  if (typeof value === "string") return mix(1, ofText(value));
  if (typeof value === "number") return ofNumber(value);
  if (typeof value !== "object" || value === null) return mix(3, ofText(String(value ?? null)));
  if (Array.isArray(value)) return value.reduce((digest: number, element) => mix(digest, visit(element)), 4);
  if (types.isUint8Array(value)) return mix(5, crc32(value));
  if (types.isDate(value)) return mix(6, ofNumber(value.getTime()));
  let sum = 0;
  if (types.isMap(value) || types.isSet(value)) {
    for (const element of value) sum = (sum + visit(element)) | 0;
    return mix(7, sum);
  }
  for (const key in value) {
    const member = value[key as never];
    if (member !== undefined) sum = (sum + mix(ofText(key), visit(member))) | 0;
  }
  return mix(8, sum);
}

function ofText(text: string): number {
  if (text.length > SHORT_LENGTH) return crc32(text);
  let digest = 0x811c9dc5;
  for (let at = 0; at < text.length; at++) digest = Math.imul(digest ^ text.charCodeAt(at), 0x01000193);
  return digest;
}

/** The bits of a NaN depend on the CPU, and JSON turns -0 into 0. */
function ofNumber(value: number): number {
  if (Number.isNaN(value)) return 2;
  double.setFloat64(0, value + 0);
  return mix(mix(2, double.getInt32(0)), double.getInt32(4));
}

function mix(digest: number, part: number): number {
  const first = Math.imul(Math.imul(digest, 0x9e3779b1) ^ part, 0x85ebca6b);
  const second = Math.imul(first ^ (first >>> 15), 0xc2b2ae35);
  return second ^ (second >>> 16);
}
