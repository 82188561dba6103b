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

/** Maximum number of elements that are hashed in one step, so that a large record does not block the event loop. */
const PART_ELEMENTS_MAX = 5000;

/** The elements that the current walk may still visit. */
let budget = 0;
/** If set, bytes do not count in the current walk, and this receives their checksums instead. */
let onBytes: OnBytes;

type OnBytes = ((checksum: number) => void) | undefined;

/** Returns a 32-bit integer other than 0, which stands for an unknown digest. */
export function digestOf(value: unknown): number {
  budget = Number.POSITIVE_INFINITY;
  onBytes = undefined;
  return visit(value) || 1;
}

/** Like {@link digestOf}, but returns null for a large value. */
export function digestOfSmall(value: unknown, separateBytes?: OnBytes): number | null {
  let bytes = 0;
  budget = PART_ELEMENTS_MAX;
  onBytes = separateBytes && ((checksum) => (bytes = (bytes + checksum) | 0));
  const digest = visit(value);
  if (budget < 0) return null;
  if (bytes !== 0) separateBytes!(mix(digest, bytes));
  return digest;
}

/** Yields the digests of the members of a large value, each with its path. Their order does not count. */
export function* digestsOfParts(value: object, separateBytes?: OnBytes, path = 0): Generator<number> {
  const add = (key: number, member: unknown): Iterable<number> => {
    const digest = digestOfSmall(member, separateBytes);
    return digest === null
      ? digestsOfParts(member as object, separateBytes, mix(path, key))
      : [mix(mix(path, key), digest)];
  };
  if (Array.isArray(value)) for (const [at, element] of value.entries()) yield* add(at, element);
  else if (types.isMap(value) || types.isSet(value)) for (const element of value) yield* add(7, element);
  else for (const key in value) if (value[key as never] !== undefined) yield* add(ofText(key), value[key as never]);
}

function visit(value: unknown): number {
  budget--;
  if (typeof value === "string") return mix(1, ofText(value));
  if (typeof value === "number") return ofNumber(value);
  if (typeof value !== "object" || value === null) return mix(3, ofText(String(value ?? null)));
  if (types.isUint8Array(value)) {
    if (onBytes === undefined) return mix(5, crc32(value));
    onBytes(mix(5, crc32(value)));
    return 5;
  }
  if (types.isDate(value)) return mix(6, ofNumber(value.getTime()));
  let digest = 0;
  if (Array.isArray(value)) {
    // A hole is restored as undefined, so it has to count as that.
    for (let at = 0; at < value.length && budget >= 0; at++) digest = mix(digest, visit(value[at]));
    return mix(4, digest);
  }
  if (types.isMap(value) || types.isSet(value)) {
    for (const element of value) {
      if (budget < 0) break;
      digest = (digest + visit(element)) | 0;
    }
    return mix(7, digest);
  }
  for (const key in value) {
    if (budget < 0) break;
    const member = value[key as never];
    if (member !== undefined) digest = (digest + mix(ofText(key), visit(member))) | 0;
  }
  return mix(8, digest);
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
