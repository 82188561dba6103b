/** Layout of a structure in one version, shared by the encoder and decoder compilers. */
import type { FieldSpec, Fields } from "./field.ts";
import { includes } from "./versions.ts";

/** A version of a message, and whether it uses compact types and tagged fields (KIP-482). */
export interface WireVersion {
  readonly version: number;
  readonly flexible: boolean;
}

/** The fields in the body of a structure, in wire order. */
export function bodyFields(fields: Fields, wireVersion: WireVersion): [name: string, field: FieldSpec][] {
  return Object.entries(fields).filter(
    ([, field]) => field.tag === null && includes(field.versions, wireVersion.version),
  );
}

/** The tagged fields of a structure, by ascending tag. */
export function taggedFields(
  fields: Fields,
  wireVersion: WireVersion,
): [name: string, field: FieldSpec & { tag: number }][] {
  if (!wireVersion.flexible) return [];
  return Object.entries(fields)
    .filter((entry): entry is [string, FieldSpec & { tag: number }] => {
      return entry[1].tag !== null && includes(entry[1].versions, wireVersion.version);
    })
    .sort(([, a], [, b]) => a.tag - b.tag);
}

/** The fields of a structure that a version does not carry. */
export function absentFields(fields: Fields, wireVersion: WireVersion): [name: string, field: FieldSpec][] {
  return Object.entries(fields).filter(([, field]) => {
    return !includes(field.versions, wireVersion.version) || (field.tag !== null && !wireVersion.flexible);
  });
}

export function isNullable(field: FieldSpec, wireVersion: WireVersion): boolean {
  return includes(field.nullable, wireVersion.version);
}

/** The byte that stands for a structure that is null. */
export function nullStruct({ tag }: FieldSpec): number {
  return tag === null ? -1 : 0;
}

/** The fewest bytes that a field takes on the wire. */
export function bytesMin(field: FieldSpec, wireVersion: WireVersion): number {
  switch (field.kind) {
    case "bool":
    case "int8":
      return 1;
    case "int16":
    case "uint16":
      return 2;
    case "int32":
    case "uint32":
      return 4;
    case "int64":
    case "float64":
      return 8;
    case "uuid":
      return 16;
    case "string":
      return wireVersion.flexible ? 1 : 2;
    case "bytes":
    case "records":
    case "array":
      return wireVersion.flexible ? 1 : 4;
    case "struct":
      return isNullable(field, wireVersion) ? 1 : structBytesMin(field.fields!, wireVersion);
  }
}

function structBytesMin(fields: Fields, wireVersion: WireVersion): number {
  const body = bodyFields(fields, wireVersion).reduce((sum, [, field]) => sum + bytesMin(field, wireVersion), 0);
  return wireVersion.flexible ? body + 1 : body;
}

/** The Reader and Writer methods for a string, bytes, records or array count: `compactNullableString`, and so on. */
export function methodName(noun: string, nullable: boolean, wireVersion: WireVersion): string {
  const words = [wireVersion.flexible ? "compact" : "", nullable ? "nullable" : "", noun].filter((word) => word !== "");
  return words.map((word, i) => (i === 0 ? word : word[0]!.toUpperCase() + word.slice(1))).join("");
}
