/**
 * Parses proto2, proto3 and edition 2023.
 *
 * The parser of protobufjs does not keep enough to print a schema again: it rounds 64-bit defaults, does not
 * distinguish a string from an enum value in an option, and drops declarations named `__proto__`. Its tokenizer
 * reports no columns and corrupts Unicode escapes.
 */
import { LIMITS } from "../limits.ts";
import { quote } from "./literals.ts";
import {
  type Container,
  type Enum,
  emptyMessage,
  type Field,
  type File,
  type Message,
  type Method,
  type Option,
  type Range,
  type Reserved,
  type Service,
  SourceError,
  type Value,
} from "./syntax.ts";
import { Tokenizer } from "./tokenizer.ts";

/** Maximum number of options of one declaration, and of fields in one option. Merging them takes quadratic time. */
const MAX_OPTIONS = 1000;
const NUMBER_OR_NAME = /^(?:[A-Za-z_]\w*|0[xX][\da-fA-F]+|(?:\d+(?:\.\d*)?|\.\d+)(?:[eE][+-]?\d+)?[fF]?)$/;

export function parseFile(text: string): File {
  const input = new Tokenizer(text);
  const file: File = {
    syntax: readSyntax(input),
    package: undefined,
    imports: [],
    options: [],
    messages: [],
    enums: [],
    extends: [],
    services: [],
  };
  while (input.token !== "") {
    const { at } = input;
    if (input.accept(";") || readMember(input, file)) continue;
    if (input.accept("service")) file.services.push(readService(input));
    else if (input.accept("import")) {
      file.imports.push({ at, modifier: input.accept("public", "weak"), path: input.string().toString() });
      input.expect(";");
    } else if (input.accept("package")) {
      if (file.package !== undefined) throw new SourceError("the package is already declared", { at });
      if (input.token === ".") throw input.unexpected("a name");
      file.package = input.typeName();
      input.expect(";");
    } else throw input.unexpected('a declaration such as "message"');
  }
  return file;
}

/** Parses the fields of a message in the text format. */
export function parseTextFormat(text: string): [name: string, value: Value][] {
  return readEntries(new Tokenizer(`${text}\n}`), "}");
}

function readSyntax(input: Tokenizer): File["syntax"] {
  const keyword = input.accept("syntax", "edition");
  if (keyword === undefined) return undefined;
  input.expect("=");
  const { at } = input;
  const name = input.string().toString();
  const supported = keyword === "syntax" ? (["proto2", "proto3"] as const) : (["2023"] as const);
  const syntax = supported.find((candidate) => candidate === name);
  if (!syntax) throw new SourceError(`unsupported ${keyword} ${quote(name)}; use ${supported.join(" or ")}`, { at });
  input.expect(";");
  return syntax;
}

/** Reads a statement that both files and messages can contain. Returns false if there is none. */
function readMember(input: Tokenizer, container: Container): boolean {
  const { at } = input;
  if (input.accept("message")) container.messages.push(readMessage(input, input.identifier(), at));
  else if (input.accept("enum")) container.enums.push(readEnum(input));
  else if (input.accept("extend")) {
    const fields: Field[] = [];
    container.extends.push({ at, type: input.typeName(), fields });
    readBlock(input, undefined, () => fields.push(readField(input)));
  } else return readOptionStatement(input, container.options);
  return true;
}

/** Reads the statements between braces. Options are added to `options`, and `read` reads the other statements. */
function readBlock(input: Tokenizer, options: Option[] | undefined, read: () => void): void {
  input.expect("{");
  input.until("}", () => {
    if (!input.accept(";") && !(options && readOptionStatement(input, options))) read();
  });
}

function readMessage(input: Tokenizer, name: string, start: number): Message {
  const message = { ...emptyMessage(name), at: start };
  readBlock(input, undefined, () => {
    const { at } = input;
    if (readMember(input, message)) return;
    if (input.token === "reserved") message.reserved.push(readReserved(input));
    else if (input.accept("extensions")) {
      const ranges = readList(input, () => readRange(input));
      message.extensions.push({ at, ranges, options: readInlineOptions(input) });
      input.expect(";");
    } else if (input.accept("oneof")) {
      const fields: Field[] = [];
      const options: Option[] = [];
      message.oneofs.push({ at, name: input.identifier(), fields, options });
      readBlock(input, options, () => fields.push(readField(input)));
    } else message.fields.push(readField(input));
  });
  return message;
}

function readField(input: Tokenizer): Field {
  const { at } = input;
  const label = input.accept("optional", "required", "repeated");
  let type = input.typeName();
  let mapKey: string | undefined;
  if (type === "map" && input.accept("<")) {
    mapKey = input.typeName();
    input.expect(",");
    type = input.typeName();
    input.expect(">");
  }
  const name = input.identifier("a field name");
  input.expect("=");
  const field = { at, label, type, name, number: input.integer(), options: readInlineOptions(input) };
  if (type === "group" && mapKey === undefined) {
    return { ...field, type: name, name: name.toLowerCase(), group: readMessage(input, name, at) };
  }
  input.expect(";");
  return mapKey === undefined ? field : { ...field, mapKey };
}

function readEnum(input: Tokenizer): Enum {
  const type: Enum = { at: input.at, name: input.identifier(), options: [], reserved: [], values: [] };
  readBlock(input, type.options, () => {
    if (input.token === "reserved") type.reserved.push(readReserved(input));
    else {
      const { at } = input;
      const name = input.identifier();
      input.expect("=");
      type.values.push({ at, name, number: input.integer(), options: readInlineOptions(input) });
      input.expect(";");
    }
  });
  return type;
}

function readService(input: Tokenizer): Service {
  const service: Service = { at: input.at, name: input.identifier(), options: [], methods: [] };
  const readParameter = (): Method["input"] => {
    input.expect("(");
    const stream = input.token === "stream" && input.peek() !== ")";
    if (stream) input.next();
    const type = input.typeName();
    input.expect(")");
    return { type, stream };
  };
  readBlock(input, service.options, () => {
    input.expect("rpc");
    const head = { at: input.at, name: input.identifier(), input: readParameter() };
    input.expect("returns");
    const method: Method = { ...head, output: readParameter(), options: [] };
    service.methods.push(method);
    if (!input.accept(";")) readBlock(input, method.options, () => input.expect("option"));
  });
  return service;
}

function readReserved(input: Tokenizer): Reserved {
  const { at } = input;
  input.next();
  const items = readList(input, () => {
    if (input.isString()) return input.string().toString();
    return /^[-\d]/.test(input.token) ? readRange(input) : input.identifier("a number or a name");
  });
  input.expect(";");
  return { at, items };
}

function readRange(input: Tokenizer): Range {
  const from = input.integer();
  return { from, to: input.accept("to") ? (input.accept("max") ?? input.integer()) : from };
}

function readList<T>(input: Tokenizer, read: () => T): T[] {
  const items = [read()];
  while (input.accept(",")) items.push(read());
  return items;
}

function readOptionStatement(input: Tokenizer, options: Option[]): boolean {
  if (!input.accept("option")) return false;
  readOption(input, options);
  input.expect(";");
  return true;
}

function readInlineOptions(input: Tokenizer): Option[] {
  const options: Option[] = [];
  if (input.accept("[")) {
    readList(input, () => readOption(input, options));
    input.expect("]");
  }
  return options;
}

function readOption(input: Tokenizer, options: Option[]): void {
  const { at } = input;
  const path: string[] = [];
  do {
    if (input.accept("(")) {
      path.push(`(${input.typeName()})`);
      input.expect(")");
    } else path.push(input.identifier("an option name"));
  } while (path.length < LIMITS.depth && input.accept("."));
  input.expect("=");
  if (options.push({ at, path, value: readValue(input) }) > MAX_OPTIONS) {
    throw new SourceError(`a declaration has more than ${MAX_OPTIONS} options`, { at });
  }
}

function readValue(input: Tokenizer): Value {
  if (input.isString()) return quote(input.string());
  if (input.accept("{")) return { entries: readEntries(input, "}") };
  if (input.accept("<")) return { entries: readEntries(input, ">") };
  if (input.accept("[")) {
    const values: Value[] = [];
    input.until("]", () => {
      values.push(readValue(input));
      if (input.token !== "]") input.expect(",");
    });
    return values;
  }
  const sign = input.accept("-", "+") === "-" ? "-" : "";
  if (!NUMBER_OR_NAME.test(input.token)) throw input.unexpected("a value");
  return sign + input.next();
}

function readEntries(input: Tokenizer, close: string): [string, Value][] {
  const entries: [string, Value][] = [];
  input.until(close, () => {
    let name: string;
    if (input.accept("[")) {
      name = `[${input.typeName()}${input.accept("/") ? `/${input.typeName()}` : ""}]`;
      input.expect("]");
    } else name = input.identifier("a field name");
    input.accept(":");
    if (entries.push([name, readValue(input)]) > MAX_OPTIONS) {
      throw new SourceError(`an option has more than ${MAX_OPTIONS} fields`, input);
    }
    input.accept(",", ";");
  });
  return entries;
}
