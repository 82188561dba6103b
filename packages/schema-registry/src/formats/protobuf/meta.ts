/** Converts the options of `confluent/meta.proto`, which Confluent recognizes whether or not that file is imported. */
import { Buffer } from "node:buffer";
import type { Message } from "@bufbuild/protobuf";
import { BinaryReader, BinaryWriter, WireType } from "@bufbuild/protobuf/wire";
import { quote, textOf } from "./literals.ts";
import { type Option, SourceError, type Value } from "./syntax.ts";

const EXTENSION_NUMBER = 1088;
/** The names of the fields of each message, in the order of their numbers. All of them are length-delimited. */
const META = ["doc", "params", "tags", "rules"];
const PARAMETER = ["key", "value"];
const RULE = ["name", "doc", "expr", "sql"];

/** Returns the value of the extension in an options message, or `undefined` if it is absent or empty. */
export function readMeta(options: Message): Value | undefined {
  const parts = options.$unknown?.filter(({ no, wireType }) => no === EXTENSION_NUMBER && wireType === 2) ?? [];
  const fields = readFields(Buffer.concat(parts.map(({ data }) => new BinaryReader(data).bytes())), META);
  const literal = (values: Buffer[] = []) => quote(values.at(-1) ?? "");
  const strings = (bytes: Buffer, names: string[]): [string, string][] => {
    const members = readFields(bytes, names);
    return names.map((name) => [name, literal(members.get(name))]);
  };
  const params = fields.get("params")?.map((bytes) => {
    const entry = strings(bytes, PARAMETER);
    // Confluent prints the value first for these keys.
    return new Map(['"precision"', '"scale"'].includes(entry[0]![1]) ? entry.reverse() : entry);
  });
  const rules = fields
    .get("rules")
    ?.map((bytes) => new Map(strings(bytes, RULE).filter(([, value]) => value !== '""')))
    .filter((rule) => rule.size > 0);
  const values = [literal(fields.get("doc")), params, fields.get("tags")?.map((tag) => quote(tag)), rules];
  const meta = new Map<string, Value>();
  for (const [index, value] of values.entries()) if (value?.length && value !== '""') meta.set(META[index]!, value);
  return meta.size > 0 ? meta : undefined;
}

/** Sets the extension in an options message to the merged values of the options, unless they are empty. */
export function writeMeta(target: Message, options: Option[]): void {
  if (options.length === 0) return;
  const values = options.map(({ path, value }) => (path.length === 2 ? new Map([[path[1]!, value]]) : value));
  const members = (name: string, from: Value[]) =>
    from.flatMap((value) => (value instanceof Map ? (value.get(name) ?? []) : []));
  const writer = new BinaryWriter();
  const writeString = (number: number, value: Value | undefined, omitEmpty: boolean) => {
    const text = typeof value === "string" ? textOf(value) : "";
    if (text !== "" || !omitEmpty) writer.tag(number, WireType.LengthDelimited).string(text);
  };
  const writeMessages = (name: string, fields: string[], omitEmpty: boolean) => {
    for (const message of members(name, values)) {
      writer.tag(META.indexOf(name) + 1, WireType.LengthDelimited).fork();
      for (const [index, field] of fields.entries()) writeString(index + 1, members(field, [message])[0], omitEmpty);
      writer.join();
    }
  };
  writeString(1, members("doc", values).at(-1), true);
  writeMessages("params", PARAMETER, false);
  for (const tag of new Set(members("tags", values))) writeString(3, tag, false);
  writeMessages("rules", RULE, true);
  const bytes = writer.finish();
  if (bytes.length === 0) return;
  const data = new BinaryWriter().bytes(bytes).finish();
  target.$unknown = [...(target.$unknown ?? []), { no: EXTENSION_NUMBER, wireType: WireType.LengthDelimited, data }];
}

function readFields(bytes: Buffer, names: string[]): Map<string, Buffer[]> {
  const fields = new Map<string, Buffer[]>();
  try {
    for (const reader = new BinaryReader(bytes); reader.pos < reader.len;) {
      const [number, wireType] = reader.tag();
      const name = names[number - 1];
      if (name === undefined || wireType !== WireType.LengthDelimited) reader.skip(wireType, number);
      else fields.getOrInsert(name, []).push(Buffer.from(reader.bytes()));
    }
  } catch (error) {
    throw new SourceError(`an option of confluent/meta.proto is malformed: ${(error as Error).message}`);
  }
  return fields;
}
