/**
 * Converts a message from the wire format to JSON text.
 *
 * The conversion of @bufbuild/protobuf fails for an `Any` of an unknown type, reorders maps with numeric keys, does not
 * check wire types, and allocates every field of a message that takes two bytes.
 */
import { Buffer } from "node:buffer";
import { create, type DescField, type DescMessage, type Registry, ScalarType, toJsonString } from "@bufbuild/protobuf";
import { BinaryReader, WireType } from "@bufbuild/protobuf/wire";
import { shortestFloat } from "../float.ts";
import { type DecodeOptions, describeRepeatedKey, InvalidDataError, type OnLoss, rejectLoss } from "../format.ts";
import { LIMITS } from "../limits.ts";
import { type AnyField, fieldsOf, omitsZero, requiredFieldsOf, scalarTypeOf } from "./fields.ts";
import { isZero, printEnum, printScalar, readScalar, type Scalar, wireTypeOf } from "./scalars.ts";
import { jsonFormOf, packedType, standardType } from "./well-known.ts";

/** Maximum number of characters of names in the JSON. One byte of data can stand for a long name. */
const MAX_NAME_CHARACTERS = 100_000_000;
const EMPTY = new Uint8Array();

export function decodeMessage(
  type: DescMessage,
  bytes: Uint8Array,
  registry: Registry,
  options: DecodeOptions,
): string {
  return new Decoder(registry, options).message(type, bytes, 1);
}

/** The values of the fields that occur in a message. Those of messages and map entries are not yet decoded. */
type Values = Map<AnyField, Scalar[]>;

class Decoder {
  readonly #registry: Registry;
  readonly #shortensFloats: boolean;
  readonly #onLoss: OnLoss;
  #nameCharacters = 0;

  constructor(registry: Registry, { logicalTypes = false, onLoss = rejectLoss }: DecodeOptions) {
    this.#shortensFloats = logicalTypes;
    this.#onLoss = onLoss;
    this.#registry = registry;
  }

  message(declared: DescMessage, bytes: Uint8Array, depth: number): string {
    if (depth > LIMITS.depth) throw new InvalidDataError(`the message is nested more than ${LIMITS.depth} levels deep`);
    const form = jsonFormOf(declared);
    const type = form === "object" ? declared : standardType(declared);
    const values = this.#read(type, bytes);
    switch (form) {
      case "string":
        if (type.name === "FieldMask") return this.#fieldMask((values.get(type.fields[0]!) ?? []) as string[]);
        return printTime(type, values);
      case "any":
        return this.#any(values, depth);
      case "field":
        return this.#field(type.fields[0]!, values.get(type.fields[0]!) ?? [], depth);
      case "value": {
        const [[field, value] = []] = values;
        if (!field) return "null";
        if (typeof value![0] === "number" && (field.enum ? value![0] !== 0 : !Number.isFinite(value![0]))) {
          throw new InvalidDataError(`a ${type.typeName} must have a value that JSON can represent`);
        }
        return this.#field(field, value!, depth);
      }
      default:
        return `{${this.#members(type, values, depth).join()}}`;
    }
  }

  #members(type: DescMessage, values: Values, depth: number): string[] {
    const missing = requiredFieldsOf(type).find((field) => !values.has(field));
    if (missing) throw new InvalidDataError(`the required ${missing} is not set`);
    const rank = (field: AnyField) => (field.kind === "field" ? field.number : 2 ** 32);
    const printed = [...values].filter(
      ([field, list]) => list.length > 0 && !(isSingularScalar(field) && omitsZero(field) && isZero(list[0]!)),
    );
    // In proto2, two fields can have one JSON name.
    const names = new Set<string>();
    for (const [{ jsonName }] of printed) {
      if (names.has(jsonName)) this.#onLoss(describeRepeatedKey(jsonName, type.typeName));
      names.add(jsonName);
    }
    return printed
      .sort(([a], [b]) => rank(a) - rank(b))
      .map(([field, list]) => `${this.#name(JSON.stringify(field.jsonName))}:${this.#field(field, list, depth)}`);
  }

  /** An unknown type has no "@type", so that a schema that knows the type cannot take the base64 for a field. */
  #any(values: Values, depth: number): string {
    const { type_url: typeUrl = "", value = EMPTY } = scalarsOf(values) as { type_url?: string; value?: Uint8Array };
    if (typeUrl === "" && value.length === 0) return "{}";
    const type = packedType(typeUrl, this.#registry);
    if (!type) return `{"typeUrl":${JSON.stringify(typeUrl)},"value":${printScalar(value)}}`;
    const json = this.message(type, value, depth + 1);
    const members = jsonFormOf(type) === "object" ? json.slice(1, -1) : `"value":${json}`;
    return `{${members}${members && ","}"@type":${JSON.stringify(typeUrl)}}`;
  }

  /** Converts the paths to camel case as Java does, even if that cannot be reversed. */
  #fieldMask(paths: string[]): string {
    if (paths.some((path) => /^$|[A-Z,]|_(?![a-z])/.test(path))) this.#onLoss("the spelling of a FieldMask path");
    const lower = paths
      .filter(Boolean)
      .join()
      .replace(/[A-Z]/g, (letter) => letter.toLowerCase());
    return JSON.stringify(lower.replace(/_([a-z]?)/g, (_, letter: string) => letter.toUpperCase()));
  }

  #read(type: DescMessage, bytes: Uint8Array): Values {
    const values: Values = new Map();
    let selected: Map<unknown, AnyField> | undefined;
    for (const reader = new BinaryReader(bytes); reader.pos < reader.len;) {
      const [number, wireType] = reader.tag();
      const field = fieldsOf(type).get(number) ?? this.#registry.getExtensionFor(type, number);
      if (!field) {
        if (wireType === WireType.StartGroup && type.proto.options?.messageSetWireFormat) {
          throw new InvalidDataError(`${type.typeName} uses message_set_wire_format, which is not supported`);
        }
        this.#onLoss(`field ${number} of ${type.typeName}, which the schema does not declare`);
        reader.skip(wireType, number);
        continue;
      }
      const list = values.get(field) ?? [];
      if (field.fieldKind === "map") list.push(readMessage(reader, field, wireType));
      else readValues(reader, field, wireType, list, this.#onLoss);
      // A reader ignores the values that a closed enum does not have.
      if (list.length === 0) continue;
      values.set(field, list);
      if (!field.oneof) continue;
      selected ??= new Map();
      const previous = selected.get(field.oneof);
      if (previous !== undefined && previous !== field) {
        this.#onLoss(`${previous}, which a later field of its oneof replaces`);
        values.delete(previous);
      }
      selected.set(field.oneof, field);
    }
    return values;
  }

  #field(field: AnyField, values: Scalar[], depth: number): string {
    if (field.fieldKind === "list") return `[${values.map((value) => this.#single(field, [value], depth)).join()}]`;
    if (field.fieldKind !== "map") return this.#single(field, values, depth);
    const entries = new Map<string, Scalar[]>();
    for (const bytes of values) {
      const entry = readEntry(field, bytes as Uint8Array, this.#onLoss);
      if (!entry) continue;
      if (entries.has(entry.key)) this.#onLoss(describeRepeatedKey(entry.key, `${field}`));
      entries.set(entry.key, entry.value);
    }
    const members = Array.from(
      entries,
      ([key, value]) => `${JSON.stringify(key)}:${this.#single(field, value, depth)}`,
    );
    return `{${members.join()}}`;
  }

  /** Prints one value. The occurrences of a message are merged, and no occurrence means the zero value. */
  #single(field: AnyField, values: Scalar[], depth: number): string {
    if (field.message) {
      const parts = values as Uint8Array[];
      return this.message(field.message, parts.length > 1 ? Buffer.concat(parts) : (parts[0] ?? EMPTY), depth + 1);
    }
    // The default of an open enum is 0, even if Confluent's normalization has sorted a negative value before it.
    const first = field.enum?.open ? undefined : field.enum?.values[0]?.number;
    const value = values.at(-1) ?? first ?? zeroOf(scalarTypeOf(field));
    if (this.#shortensFloats && field.scalar === ScalarType.FLOAT) return printScalar(shortestFloat(value as number));
    return field.enum ? this.#name(printEnum(field.enum, value as number)) : printScalar(value);
  }

  #name(json: string): string {
    this.#nameCharacters += json.length;
    if (this.#nameCharacters > MAX_NAME_CHARACTERS) {
      throw new InvalidDataError("the message is too large to convert to JSON");
    }
    return json;
  }
}

function isSingularScalar({ fieldKind }: AnyField): boolean {
  return fieldKind === "scalar" || fieldKind === "enum";
}

/** Returns the values of a message that has only singular scalars, by field name. */
function scalarsOf(values: Values): Record<string, Scalar> {
  return Object.fromEntries(Array.from(values, ([field, [value]]) => [field.name, value!]));
}

/** Prints a `Timestamp` or a `Duration`. */
function printTime(type: DescMessage, values: Values): string {
  const time = scalarsOf(values);
  const [seconds, nanos] = [Number(time.seconds ?? 0), Number(time.nanos ?? 0)];
  if (Math.abs(nanos) >= 1e9 || (type.name === "Timestamp" ? nanos < 0 : seconds * nanos < 0)) {
    throw new InvalidDataError(`a ${type.typeName} with ${seconds} seconds cannot have ${nanos} nanos`);
  }
  return toJsonString(type, create(type, time));
}

function zeroOf(type: ScalarType): Scalar {
  return readScalar(new BinaryReader(new Uint8Array(8)), type, rejectLoss);
}

/** Reads a value, key or element of a field. Invalid UTF-8 is an error if the field requires valid text. */
function readScalarOf(field: AnyField, reader: BinaryReader, type: ScalarType, onLoss: OnLoss): Scalar {
  const report = type === ScalarType.STRING && field.utf8Validation ? rejectLoss : onLoss;
  return readScalar(reader, type, (part) => report(`${part} of a value of ${field}`));
}

/** Sets the only value of a list. In Protobuf, the last occurrence of a singular field counts. */
function replaceValue(field: AnyField, list: Scalar[], value: Scalar, onLoss: OnLoss): void {
  if (list.length > 0 && printScalar(list[0]!) !== printScalar(value)) {
    onLoss(`an earlier value of ${field}, which occurs more than once`);
  }
  list[0] = value;
}

/** Reads one occurrence of a field, or of the value of a map entry, and adds its values to the list. */
function readValues(reader: BinaryReader, field: AnyField, wireType: WireType, list: Scalar[], onLoss: OnLoss): void {
  if (field.message) return void list.push(readMessage(reader, field, wireType));
  const type = scalarTypeOf(field);
  const add = (from: BinaryReader) => {
    const value = readScalarOf(field, from, type, onLoss);
    if (field.enum && !field.enum.open && !field.enum.value[value as number]) {
      onLoss(`the value ${value} of ${field}, which its enum does not declare`);
    } else if (field.fieldKind === "list") list.push(value);
    else replaceValue(field, list, value, onLoss);
  };
  if (wireType === wireTypeOf(type)) add(reader);
  else if (field.fieldKind === "list" && wireType === WireType.LengthDelimited) {
    for (const packed = new BinaryReader(reader.bytes()); packed.pos < packed.len;) add(packed);
  } else throw wrongWireType(field, wireType);
}

/** Accepts a group for any message, because Confluent's Java serializer registers a group as a message field. */
function readMessage(reader: BinaryReader, field: AnyField, wireType: WireType): Uint8Array {
  if (wireType === WireType.LengthDelimited) return reader.bytes();
  if (wireType !== WireType.StartGroup || field.fieldKind === "map") throw wrongWireType(field, wireType);
  const group = reader.skip(wireType, field.number);
  // The end tag has the field's number and three bits, in bytes of seven bits.
  return group.subarray(0, -Math.ceil((35 - Math.clz32(field.number)) / 7));
}

/** Returns `undefined` if the value is not in a closed enum. */
function readEntry(
  field: DescField & { fieldKind: "map" },
  bytes: Uint8Array,
  onLoss: OnLoss,
): { key: string; value: Scalar[] } | undefined {
  const key: Scalar[] = [];
  const value: Scalar[] = [];
  for (const reader = new BinaryReader(bytes); reader.pos < reader.len;) {
    const [number, wireType] = reader.tag();
    if (number === 2) {
      readValues(reader, field, wireType, value, onLoss);
      if (value.length === 0) return undefined;
    } else if (number !== 1) {
      onLoss(`field ${number} in an entry of ${field}, which the schema does not declare`);
      reader.skip(wireType, number);
    } else if (wireType === wireTypeOf(field.mapKey)) {
      replaceValue(field, key, readScalarOf(field, reader, field.mapKey, onLoss), onLoss);
    } else throw wrongWireType(field, wireType);
  }
  return { key: `${key[0] ?? zeroOf(field.mapKey)}`, value };
}

/** Data that was written with another schema would otherwise decode to wrong values. */
function wrongWireType(field: AnyField, wireType: WireType): InvalidDataError {
  return new InvalidDataError(`${field} has the wrong wire type (${wireType})`);
}
