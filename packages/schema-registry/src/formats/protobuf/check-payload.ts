/**
 * Checks the wire types of a payload and bounds the work of decoding it.
 *
 * Two bytes of data can stand for a message with thousands of fields or for a long name,
 * and the nesting of `Any` is not limited by the decoder, so the size of a payload is not a sufficient bound.
 */
import {
  type DescEnum,
  type DescExtension,
  type DescField,
  type DescMessage,
  type Registry,
  ScalarType,
} from "@bufbuild/protobuf";
import { BinaryReader, WireType } from "@bufbuild/protobuf/wire";
import { InvalidDataError } from "../format.ts";
import { LIMITS } from "../limits.ts";
import { fieldsOf } from "./fields.ts";

/** Maximum number of characters of names in the JSON, plus {@link FIELD_COST} for each field of each message. */
const MAX_COST = 100_000_000;
const FIELD_COST = 10;

export function checkPayload(root: DescMessage, registry: Registry, payload: Uint8Array): void {
  let cost = 0;
  const longestNames = new Map<DescEnum, number>();
  const longestName = (type: DescEnum): number => {
    if (!longestNames.has(type))
      longestNames.set(
        type,
        type.values.reduce((n, { name }) => Math.max(n, name.length), 0),
      );
    return longestNames.get(type)!;
  };
  const charge = (amount: number) => {
    cost += amount;
    if (cost > MAX_COST) throw new InvalidDataError("the message is too large to convert to JSON");
  };
  const scanAny = (reader: BinaryReader, depth: number) => {
    let url = "";
    let value: Uint8Array = new Uint8Array();
    while (reader.pos < reader.len) {
      const [number, wireType] = reader.tag();
      if (number === 1) url = reader.string();
      else if (number === 2) value = reader.bytes();
      else reader.skip(wireType, number);
    }
    const type = registry.getMessage(url.slice(url.lastIndexOf("/") + 1));
    if (type) scan(type, new BinaryReader(value), depth + 1);
  };
  const scan = (type: DescMessage, reader: BinaryReader, depth: number): void => {
    if (depth > LIMITS.depth) throw new InvalidDataError(`the message is nested more than ${LIMITS.depth} levels deep`);
    if (type.typeName === "google.protobuf.Any") return scanAny(reader, depth);
    charge(type.fields.length * FIELD_COST);
    while (reader.pos < reader.len) {
      const [number, wireType] = reader.tag();
      if (wireType === WireType.EndGroup) return;
      const field = fieldsOf(type).get(number) ?? registry.getExtensionFor(type, number);
      const start = reader.pos;
      if (field && !wireTypesOf(field).includes(wireType)) {
        throw new InvalidDataError(`${field} has the wrong wire type (${wireType})`);
      }
      if (!field?.message) reader.skip(wireType, number);
      else if (wireType === WireType.StartGroup) scan(field.message, reader, depth + 1);
      else if (field.fieldKind !== "map") scan(field.message, new BinaryReader(reader.bytes()), depth + 1);
      else {
        const entry = new BinaryReader(reader.bytes());
        charge(field.message.fields.length * FIELD_COST);
        while (entry.pos < entry.len) {
          const [part, partType] = entry.tag();
          if (part === 2) scan(field.message, new BinaryReader(entry.bytes()), depth + 1);
          else entry.skip(partType, part);
        }
      }
      if (field) charge(field.jsonName.length + (field.enum ? longestName(field.enum) * (reader.pos - start) : 0));
    }
  };
  scan(root, new BinaryReader(payload), 1);
}

/** The decoder does not check wire types, and would return wrong values for data that has another schema. */
function wireTypesOf(field: DescField | DescExtension): WireType[] {
  if (field.fieldKind === "map") return [WireType.LengthDelimited];
  if (field.message) return [field.delimitedEncoding ? WireType.StartGroup : WireType.LengthDelimited];
  const name = ScalarType[field.scalar ?? ScalarType.INT32];
  let single = WireType.Varint;
  if (name === "STRING" || name === "BYTES") single = WireType.LengthDelimited;
  else if (name === "FLOAT" || name.endsWith("FIXED32")) single = WireType.Bit32;
  else if (name === "DOUBLE" || name.endsWith("FIXED64")) single = WireType.Bit64;
  return field.fieldKind === "list" ? [single, WireType.LengthDelimited] : [single];
}
