/** The well-known types that have a JSON form of their own. */
import { createRegistry, type DescMessage, type Registry } from "@bufbuild/protobuf";
import * as wkt from "@bufbuild/protobuf/wkt";

export const ANY = "google.protobuf.Any";
export const VALUE = "google.protobuf.Value";
export const NULL_VALUE = "google.protobuf.NullValue";

const WELL_KNOWN = createRegistry(
  wkt.file_google_protobuf_any,
  wkt.file_google_protobuf_duration,
  wkt.file_google_protobuf_empty,
  wkt.file_google_protobuf_field_mask,
  wkt.file_google_protobuf_struct,
  wkt.file_google_protobuf_timestamp,
  wkt.file_google_protobuf_wrappers,
);

/**
 * Returns how a type is written in JSON:
 *
 * - `string`: as a string in a format of its own.
 * - `field`: as the value of its only field.
 * - `value`: as the value of the field that is set.
 * - `any`: as the packed message with an `@type` member.
 * - `object`: like any other message.
 */
export function jsonFormOf({ typeName }: DescMessage): "string" | "field" | "value" | "any" | "object" {
  if (!WELL_KNOWN.getMessage(typeName) || typeName === "google.protobuf.Empty") return "object";
  if (typeName === ANY) return "any";
  if (typeName === VALUE) return "value";
  return /(Timestamp|Duration|FieldMask)$/.test(typeName) ? "string" : "field";
}

/** Returns the standard definition of a well-known type, which a schema can have its own copy of. */
export function standardType(type: DescMessage): DescMessage {
  return WELL_KNOWN.getMessage(type.typeName) ?? type;
}

/** Returns the type that the URL of an `Any` names, from the schema or from Protobuf's well-known types. */
export function packedType(url: string, registry: Registry): DescMessage | undefined {
  const name = url.slice(url.lastIndexOf("/") + 1);
  return registry.getMessage(name) ?? WELL_KNOWN.getMessage(name);
}
