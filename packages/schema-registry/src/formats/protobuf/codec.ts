/** Converts between payloads, which start with message indexes, and the standard JSON mapping of Protobuf. */
import { Buffer } from "node:buffer";
import type { DescFile, DescMessage, FileRegistry } from "@bufbuild/protobuf";
import { BinaryReader, BinaryWriter } from "@bufbuild/protobuf/wire";
import type { DescriptorProto } from "@bufbuild/protobuf/wkt";
import { type DecodeOptions, InvalidDataError } from "../format.ts";
import { parseJson } from "../json-text.ts";
import { LIMITS } from "../limits.ts";
import { compileRegistry } from "./compiler.ts";
import { decodeMessage } from "./decoder.ts";
import { encodeMessage } from "./encoder.ts";
import type { LoadedSchema } from "./loader.ts";

export class Codec {
  readonly #registry: FileRegistry;
  /** The file whose messages the indexes select. */
  readonly #file: DescFile;

  /** @throws SourceError if a type is unknown. */
  constructor(schema: LoadedSchema) {
    this.#registry = compileRegistry(schema);
    // As in Confluent, a file that only imports one other file publicly stands for that file.
    const { messages, enums, imports } = schema.tree;
    const isWrapper = messages.length + enums.length === 0 && imports.length === 1 && imports[0]!.modifier === "public";
    const wrapped = isWrapper ? [...this.#registry.files].at(-2) : undefined;
    this.#file = wrapped ?? this.#registry.getFile(schema.path)!;
  }

  decode(payload: Uint8Array, options: DecodeOptions = {}): string {
    return reportErrors(() => {
      const { type, body } = this.#readIndexes(payload);
      return decodeMessage(type, body, this.#registry, options);
    });
  }

  messageOf(payload: Uint8Array): string {
    return reportErrors(() => this.#readIndexes(payload).type.typeName);
  }

  encode(json: string, name: string | undefined): Uint8Array {
    return reportErrors(() => {
      const type = name === undefined ? this.#messageAt([0]) : this.#findMessage(name);
      const body = encodeMessage(type, parseJson(json, InvalidDataError).value, this.#registry);
      return Buffer.concat([writeIndexes(type), body]);
    });
  }

  /** Reads the path to the message: a count and that many indexes as zigzag varints. A count of 0 means `[0]`. */
  #readIndexes(payload: Uint8Array): { type: DescMessage; body: Uint8Array } {
    try {
      const reader = new BinaryReader(payload);
      const count = reader.sint32();
      if (count < 0 || count > LIMITS.depth) throw new InvalidDataError(`invalid number of message indexes: ${count}`);
      const indexes = count === 0 ? [0] : Array.from({ length: count }, () => reader.sint32());
      return { type: this.#messageAt(indexes), body: payload.subarray(reader.pos) };
    } catch (error) {
      // KafkaJS's client writes no indexes. Its payload is empty or starts with a tag, which is at least 8.
      if ((payload[0] ?? 8) < 8) throw error;
      return { type: this.#messageAt([0]), body: payload };
    }
  }

  #messageAt(indexes: number[]): DescMessage {
    let type: DescMessage | undefined;
    for (const index of indexes) {
      const messages = type?.nestedMessages ?? this.#file.messages;
      type = selectMessage(type?.proto.nestedType ?? this.#file.proto.messageType, messages, index);
      if (!type) throw new InvalidDataError(`the schema has no message with the indexes [${indexes.join(", ")}]`);
    }
    return type!;
  }

  /** Finds a message by its full name or by its name within the package. */
  #findMessage(name: string): DescMessage {
    const file = this.#file;
    const candidates = [name.replace(/^\./, ""), `${file.proto.package}.${name}`];
    const type = candidates.map((full) => this.#registry.getMessage(full)).find((found) => found?.file === file);
    if (type) return type;
    const names = file.messages.map(({ typeName }) => typeName).join(", ");
    throw new InvalidDataError(`the schema has no message "${name}"; its top-level messages are: ${names}`);
  }
}

/**
 * As in Confluent's Java deserializer, an index counts the messages of the text, including explicit map entries. Other
 * serializers count differently, which is evident only if the index selects a map entry.
 *
 * @param all The messages of one scope, with the map entries. Those of `map<K, V>` fields come last.
 * @param messages The same messages without the map entries.
 */
function selectMessage(
  all: DescriptorProto[],
  messages: readonly DescMessage[],
  index: number,
): DescMessage | undefined {
  const proto = all[index];
  if (!proto?.options?.mapEntry) return messages.find((message) => message.proto === proto);
  // The serializer did not count the entries.
  if (index < messages.length) return messages[index];
  // It counted entries that the text does not have, at positions that are unknown.
  return messages.length === 1 || index === all.length - 1 ? messages.at(-1) : undefined;
}

/** @bufbuild/protobuf reports malformed data with a plain Error. */
function reportErrors<T>(work: () => T): T {
  try {
    return work();
  } catch (error) {
    if (error instanceof InvalidDataError) throw error;
    throw new InvalidDataError((error as Error).message, { cause: error });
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
