/** Converts between payloads and the standard JSON mapping of Protobuf, in which 64-bit integers are strings. */
import { Buffer } from "node:buffer";
import {
  type DescFile,
  type DescMessage,
  fromBinary,
  fromJson,
  type JsonValue,
  type Registry,
  ScalarType,
  toBinary,
  toJsonString,
} from "@bufbuild/protobuf";
import { BinaryReader, BinaryWriter } from "@bufbuild/protobuf/wire";
import { InvalidDataError } from "../format.ts";
import { isArray, isObject, type Json, JsonNumber, parseJson } from "../json-text.ts";
import { LIMITS } from "../limits.ts";
import { checkPayload } from "./check-payload.ts";
import { fieldsOf } from "./fields.ts";

export function decode(file: DescFile, registry: Registry, payload: Uint8Array): string {
  return reportErrors(() => {
    const { type, body } = readIndexes(file, payload);
    checkPayload(type, registry, body);
    const message = fromBinary(type, body, { readUnknownFields: false, recursionLimit: LIMITS.depth });
    return toJsonString(type, message, { registry });
  });
}

export function encode(file: DescFile, registry: Registry, json: string, name: string | undefined): Uint8Array {
  return reportErrors(() => {
    const type = name === undefined ? messageAt(file, [0]) : findMessage(file, registry, name);
    const value = toJsonValue(parseJson(json, InvalidDataError).value, type, false, registry);
    const message = fromJson(type, value, { registry, recursionLimit: LIMITS.depth });
    return Buffer.concat([writeIndexes(type), toBinary(type, message)]);
  });
}

function reportErrors<T>(work: () => T): T {
  try {
    return work();
  } catch (error) {
    if (error instanceof InvalidDataError) throw error;
    throw new InvalidDataError((error as Error).message, { cause: error });
  }
}

/** Reads the path to the message: a count and that many indexes as zigzag varints. A count of 0 means `[0]`. */
function readIndexes(file: DescFile, payload: Uint8Array): { type: DescMessage; body: Uint8Array } {
  try {
    const reader = new BinaryReader(payload);
    const count = reader.sint32();
    if (count < 0 || count > LIMITS.depth) throw new InvalidDataError(`invalid number of message indexes: ${count}`);
    const indexes = count === 0 ? [0] : Array.from({ length: count }, () => reader.sint32());
    return { type: messageAt(file, indexes), body: payload.subarray(reader.pos) };
  } catch (error) {
    // KafkaJS's client writes no indexes. Its payload is empty or starts with a tag, which is at least 8.
    if ((payload[0] ?? 8) < 8) throw error;
    return { type: messageAt(file, [0]), body: payload };
  }
}

function writeIndexes(type: DescMessage): Uint8Array {
  const indexes: number[] = [];
  for (let message: DescMessage | undefined = type; message; message = message.parent) {
    indexes.unshift((message.parent?.proto.nestedType ?? message.file.proto.messageType).indexOf(message.proto));
  }
  const writer = new BinaryWriter();
  for (const number of indexes.join() === "0" ? [0] : [indexes.length, ...indexes]) writer.sint32(number);
  return writer.finish();
}

/** Indexes refer to the descriptor, which also lists map entries. */
function messageAt(file: DescFile, indexes: number[]): DescMessage {
  let type: DescMessage | undefined;
  for (const index of indexes) {
    const proto = (type?.proto.nestedType ?? file.proto.messageType)[index];
    type = (type?.nestedMessages ?? file.messages).find((message) => message.proto === proto);
    if (!type) throw new InvalidDataError(`the schema has no message with the indexes [${indexes.join(", ")}]`);
  }
  return type!;
}

/** Finds a message by its full name or by its name within the package. */
function findMessage(file: DescFile, registry: Registry, name: string): DescMessage {
  const candidates = [name.replace(/^\./, ""), `${file.proto.package}.${name}`];
  const type = candidates.map((candidate) => registry.getMessage(candidate)).find((found) => found?.file === file);
  if (type) return type;
  const names = file.messages.map(({ typeName }) => typeName).join(", ");
  throw new InvalidDataError(`the schema has no message "${name}"; its top-level messages are: ${names}`);
}

/** Converts JSON for `fromJson`. A number in a 64-bit integer field becomes a string, so that it is not rounded. */
function toJsonValue(value: Json, type: DescMessage | undefined, is64Bit: boolean, registry: Registry): JsonValue {
  if (value instanceof JsonNumber) {
    const exact = is64Bit || /^google\.protobuf\.U?Int64Value$/.test(type?.typeName ?? "");
    if (!exact || Number.isSafeInteger(Number(value.text))) return Number(value.text);
    return value.text;
  }
  if (isArray(value)) return value.map((element) => toJsonValue(element, type, is64Bit, registry));
  if (!isObject(value)) return value;
  const url = type?.typeName === "google.protobuf.Any" && value.get("@type");
  const actual = typeof url === "string" ? registry.getMessage(url.slice(url.lastIndexOf("/") + 1)) : type;
  return mapValues(value, (member, name) => {
    const field = name.startsWith("[")
      ? registry.getExtension(name.slice(1, -1))
      : actual && fieldsOf(actual).get(name);
    const convert = (element: Json) => {
      return toJsonValue(
        element,
        field?.message,
        ScalarType[field?.scalar ?? ScalarType.BOOL].endsWith("64"),
        registry,
      );
    };
    return field?.fieldKind === "map" && isObject(member) ? mapValues(member, convert) : convert(member);
  });
}

function mapValues(object: ReadonlyMap<string, Json>, convert: (value: Json, name: string) => JsonValue): JsonValue {
  return Object.fromEntries(Array.from(object, ([name, value]) => [name, convert(value, name)]));
}
