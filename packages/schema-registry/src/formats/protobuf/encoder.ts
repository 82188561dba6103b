/**
 * Converts JSON to a message in the wire format, with the bytes that Protobuf's Java library writes: fields and
 * extensions in the order of their numbers, and map entries in the order of the JSON, each with a key and a value.
 */
import { type DescMessage, fromJson, type Registry, ScalarType, toBinary } from "@bufbuild/protobuf";
import { BinaryWriter, WireType } from "@bufbuild/protobuf/wire";
import { AnySchema } from "@bufbuild/protobuf/wkt";
import { InvalidDataError } from "../format.ts";
import { isArray, isObject, type Json, JsonNumber, type JsonObject, printJson } from "../json-text.ts";
import { type AnyField, fieldsOf, omitsZero, requiredFieldsOf, scalarTypeOf } from "./fields.ts";
import { isZero, parseEnum, parseScalar, type Scalar, wireTypeOf, writeScalar } from "./scalars.ts";
import { jsonFormOf, NULL_VALUE, packedType, standardType, VALUE } from "./well-known.ts";

export function encodeMessage(type: DescMessage, json: Json, registry: Registry): Uint8Array {
  const encoder = new Encoder(registry);
  encoder.message(type, json, type);
  return encoder.writer.finish();
}

class Encoder {
  readonly writer = new BinaryWriter();
  readonly #registry: Registry;

  constructor(registry: Registry) {
    this.#registry = registry;
  }

  /** @param place What an error names. */
  message(declared: DescMessage, json: Json, place: AnyField | DescMessage): void {
    const form = jsonFormOf(declared);
    const type = form === "object" ? declared : standardType(declared);
    if (form === "field") this.#field(type.fields[0]!, json, place);
    else if (form === "value") this.#field(fieldsOf(type).get(valueFieldOf(json))!, json, place);
    else if (form === "string") {
      if (typeof json !== "string") throw mismatch(place, "a string", json);
      try {
        this.writer.raw(toBinary(type, fromJson(type, json)));
      } catch {
        throw mismatch(place, `a ${type.typeName}`, json);
      }
    } else if (!isObject(json)) throw mismatch(place, "an object", json);
    else if (form === "any") this.#any(json, place);
    else this.#object(type, json);
  }

  #object(type: DescMessage, json: JsonObject): void {
    const values = new Map<AnyField, Json>();
    /** The member that sets each field or oneof. */
    const members = new Map<unknown, string>();
    for (const [name, value] of json) {
      const field = fieldsOf(type).get(name) ?? this.#extension(type, name);
      if (value === null && !acceptsNull(field)) continue;
      const earlier = members.get(field.oneof ?? field);
      if (earlier !== undefined) {
        throw new InvalidDataError(`${field.oneof ?? field} is set by both "${earlier}" and "${name}"`);
      }
      members.set(field.oneof ?? field, name);
      values.set(field, value);
    }
    const missing = requiredFieldsOf(type).find((field) => !values.has(field));
    if (missing) throw new InvalidDataError(`the required ${missing} is not set`);
    for (const [field, value] of [...values].sort(([a], [b]) => a.number - b.number)) this.#field(field, value, field);
  }

  #extension(type: DescMessage, name: string): AnyField {
    const extension = /^\[.*\]$/.test(name) ? this.#registry.getExtension(name.slice(1, -1)) : undefined;
    if (extension?.extendee.typeName === type.typeName) return extension;
    throw new InvalidDataError(`${type} has no field ${JSON.stringify(name)}`);
  }

  /** Without "@type", the members are the fields of the `Any` itself, whether or not the packed type is known. */
  #any(json: JsonObject, place: AnyField | DescMessage): void {
    if (json.size === 0) return;
    if (json.size === 2 && json.has("typeUrl") && json.has("value")) return this.#object(AnySchema, json);
    const url = json.get("@type") ?? null;
    if (typeof url !== "string") throw mismatch(place, 'a type URL in "@type"', url);
    const type = packedType(url, this.#registry);
    if (!type) {
      throw mismatch(place, '"typeUrl" and the message in base64 as "value", because the schema lacks its type,', json);
    }
    const members = new Map([...json].filter(([name]) => name !== "@type"));
    const isSpread = jsonFormOf(type) === "object";
    const value = isSpread ? members : members.get("value");
    if (value === undefined || (!isSpread && members.size > 1)) {
      throw mismatch(place, `only "@type" and the ${type.typeName} as "value"`, json);
    }
    const packed = encodeMessage(type, value, this.#registry);
    this.writer.raw(toBinary(AnySchema, { $typeName: AnySchema.typeName, typeUrl: url, value: packed }));
  }

  #field(field: AnyField, json: Json, place: AnyField | DescMessage): void {
    const { writer } = this;
    if (field.fieldKind === "map") {
      if (!isObject(json)) throw mismatch(place, "an object", json);
      const keys = new Set<Scalar>();
      for (const [name, value] of json) {
        const key = parseScalar(field.mapKey, name);
        if (key === undefined || keys.has(key)) throw mismatch(place, `distinct ${nameOf(field.mapKey)} keys`, name);
        keys.add(key);
        writer.tag(field.number, WireType.LengthDelimited).fork();
        writeScalar(writer.tag(1, wireTypeOf(field.mapKey)), field.mapKey, key);
        this.#single(field, 2, value, place);
        writer.join();
      }
    } else if (field.fieldKind !== "list") {
      if (field.message || !omitsZero(field) || !isZero(parse(field, json, place))) {
        this.#single(field, field.number, json, place);
      }
    } else if (!isArray(json)) throw mismatch(place, "an array", json);
    else if (!field.packed) for (const element of json) this.#single(field, field.number, element, place);
    else if (json.length > 0) {
      writer.tag(field.number, WireType.LengthDelimited).fork();
      for (const element of json) writeScalar(writer, scalarTypeOf(field), parse(field, element, place));
      writer.join();
    }
  }

  #single(field: AnyField, number: number, json: Json, place: AnyField | DescMessage): void {
    const { writer } = this;
    if (!field.message) {
      const type = scalarTypeOf(field);
      writeScalar(writer.tag(number, wireTypeOf(type)), type, parse(field, json, place));
    } else if (field.delimitedEncoding) {
      writer.tag(number, WireType.StartGroup);
      this.message(field.message, json, place);
      writer.tag(number, WireType.EndGroup);
    } else {
      writer.tag(number, WireType.LengthDelimited).fork();
      this.message(field.message, json, place);
      writer.join();
    }
  }
}

function parse(field: AnyField, json: Json, place: AnyField | DescMessage): Scalar {
  const value = field.enum ? parseEnum(field.enum, json) : parseScalar(scalarTypeOf(field), json);
  if (value !== undefined) return value;
  throw mismatch(place, `a value of the type ${field.enum?.typeName ?? nameOf(scalarTypeOf(field))}`, json);
}

/** Whether `null` is a value of the field. For other fields, it means that the field is not set. */
function acceptsNull({ fieldKind, message, enum: type }: AnyField): boolean {
  return (
    (fieldKind === "message" && message.typeName === VALUE) || (fieldKind === "enum" && type.typeName === NULL_VALUE)
  );
}

/** Returns the field of `google.protobuf.Value` that holds the JSON. */
function valueFieldOf(json: Json): string {
  if (json === null) return "null_value";
  if (json instanceof JsonNumber) return "number_value";
  if (typeof json === "object") return isArray(json) ? "list_value" : "struct_value";
  return typeof json === "string" ? "string_value" : "bool_value";
}

function nameOf(type: ScalarType): string {
  return ScalarType[type].toLowerCase();
}

function mismatch(place: AnyField | DescMessage, expected: string, found: Json): InvalidDataError {
  return new InvalidDataError(`${place}: expected ${expected} but found ${printJson(found).slice(0, 100)}`);
}
