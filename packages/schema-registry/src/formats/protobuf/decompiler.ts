/** Converts a descriptor to a syntax tree, with fully qualified type names. */
import { type DescMessage, isFieldSet, type Message as ProtoMessage, type Registry } from "@bufbuild/protobuf";
import { toText } from "@bufbuild/protobuf/txtpb";
import * as wkt from "@bufbuild/protobuf/wkt";
import { FieldDescriptorProto_Label as Label, FieldDescriptorProto_Type as Type } from "@bufbuild/protobuf/wkt";
import { quote } from "./literals.ts";
import { parseTextFormat } from "./parser.ts";
import {
  defaultJsonName,
  type Enum,
  type Extend,
  type Field,
  type File,
  MAX_ENUM_NUMBER,
  MAX_FIELD_NUMBER,
  type Message,
  mapEntryName,
  type Option,
  type Range,
  type Reserved,
  SourceError,
} from "./syntax.ts";

export interface DecompileOptions {
  /** Returns the registry that defines the custom options. Without it, they are omitted. */
  readonly registry?: (() => Registry) | undefined;
  /** Options to add, by the options message that they belong to. */
  readonly unknownOptions?: ReadonlyMap<ProtoMessage, Option[]>;
  /** Whether to sort declarations whose order has no meaning. */
  readonly sort?: boolean;
}

export function decompile(descriptor: wkt.FileDescriptorProto, options: DecompileOptions): File {
  return new Decompiler(descriptor, options).file;
}

/** The messages of one scope that can be written as a part of a field, by full name. A group can be used once. */
type Inlinable = Map<string, wkt.DescriptorProto>;

class Decompiler {
  readonly file: File;
  readonly #syntax: File["syntax"];
  readonly #settings: DecompileOptions;

  constructor(file: wkt.FileDescriptorProto, settings: DecompileOptions) {
    this.#settings = settings;
    this.#syntax = syntaxOf(file);
    const scope = file.package && `.${checkName(file.package, DOTTED)}`;
    const inlinable = findInlinable(file.messageType, file.extension, scope);
    const modifiers = new Map<number, "public" | "weak">();
    for (const index of file.publicDependency) modifiers.set(index, "public");
    for (const index of file.weakDependency) modifiers.set(index, "weak");
    const imports = file.dependency.map((path, index) => ({ path, modifier: modifiers.get(index) }));
    this.file = {
      syntax: this.#syntax,
      package: file.package || undefined,
      imports: this.#sorted(imports, ({ path }) => path),
      options: this.#options(wkt.FileOptionsSchema, file.options),
      ...this.#members(file, file.messageType, scope, inlinable, new Set(inlinable.values())),
      services: file.service.map((service) => ({
        name: checkName(service.name),
        options: this.#options(wkt.ServiceOptionsSchema, service.options),
        methods: service.method.map((method) => ({
          name: checkName(method.name),
          input: { type: checkName(method.inputType, DOTTED), stream: method.clientStreaming },
          output: { type: checkName(method.outputType, DOTTED), stream: method.serverStreaming },
          options: this.#options(wkt.MethodOptionsSchema, method.options),
        })),
      })),
    };
  }

  #members(
    container: wkt.FileDescriptorProto | wkt.DescriptorProto,
    messages: wkt.DescriptorProto[],
    scope: string,
    inlinable: Inlinable,
    inlined: ReadonlySet<wkt.DescriptorProto>,
  ) {
    const blocks = new Map<string, Extend>();
    for (const field of this.#sorted(container.extension, ({ number }) => number)) {
      const type = checkName(field.extendee, DOTTED);
      if (!blocks.has(type)) blocks.set(type, { type, fields: [] });
      blocks.get(type)!.fields.push(this.#field(field, inlinable, false));
    }
    return {
      messages: messages.filter((message) => !inlined.has(message)).map((message) => this.#message(message, scope)),
      enums: container.enumType.map((type) => this.#enum(type)),
      extends: this.#sorted([...blocks.values()], ({ type }) => type),
    };
  }

  #message(message: wkt.DescriptorProto, parent: string): Message {
    const scope = `${parent}.${checkName(message.name)}`;
    const inlinable = findInlinable(message.nestedType, [...message.field, ...message.extension], scope);
    const inlined = new Set(inlinable.values());
    const fields: Field[] = [];
    const oneofs = message.oneofDecl.map(({ name, options }) => ({
      name: checkName(name),
      options: this.#options(wkt.OneofOptionsSchema, options),
      fields: [] as Field[],
    }));
    for (const field of this.#sorted(message.field, ({ number }) => number)) {
      const inOneof = isFieldSet(field, wkt.FieldDescriptorProtoSchema.field.oneofIndex) && !field.proto3Optional;
      const list = inOneof ? oneofs[field.oneofIndex]?.fields : fields;
      if (!list) throw new SourceError(`field ${quote(field.name)} is in a oneof that does not exist`);
      list.push(this.#field(field, inlinable, inOneof));
    }
    return {
      name: message.name,
      options: this.#options(wkt.MessageOptionsSchema, message.options),
      reserved: this.#reserved(message, MAX_FIELD_NUMBER, 1),
      fields,
      oneofs: this.#sorted(
        oneofs.filter((oneof) => oneof.fields.length > 0),
        (oneof) => oneof.fields[0]!.number,
      ),
      extensions: this.#sorted(message.extensionRange, ({ start }) => start).map(({ start, end, options }) => ({
        ranges: [toRange(start, end - 1, MAX_FIELD_NUMBER)],
        options: this.#options(wkt.ExtensionRangeOptionsSchema, options),
      })),
      ...this.#members(message, message.nestedType, scope, inlinable, inlined),
    };
  }

  #field(field: wkt.FieldDescriptorProto, inlinable: Inlinable, inOneof: boolean): Field {
    const options = this.#options(wkt.FieldOptionsSchema, field.options);
    if (isFieldSet(field, wkt.FieldDescriptorProtoSchema.field.defaultValue)) {
      options.push({ path: ["default"], value: defaultLiteral(field) });
    }
    if (field.jsonName && field.jsonName !== defaultJsonName(field.name)) {
      options.push({ path: ["json_name"], value: quote(field.jsonName) });
    }
    let label: Field["label"];
    if (field.label === Label.REPEATED) label = "repeated";
    else if (field.label === Label.REQUIRED) label = "required";
    else if (field.proto3Optional || (this.#syntax === "proto2" && !inOneof)) label = "optional";
    const plain = { label, type: typeOf(field), name: checkName(field.name), number: field.number, options };
    const inner = inlinable.get(field.typeName);
    if (inner && isMap(field, inner)) {
      return { ...plain, label: undefined, mapKey: typeOf(inner.field[0]!), type: typeOf(inner.field[1]!) };
    }
    if (field.type !== Type.GROUP) return plain;
    if (!inner) throw new SourceError(`group "${field.name}" has no message of its own`);
    inlinable.delete(field.typeName);
    return { ...plain, type: inner.name, group: this.#message(inner, field.typeName.slice(0, -inner.name.length - 1)) };
  }

  #enum(type: wkt.EnumDescriptorProto): Enum {
    const values = type.value.map(({ name, number, options }) => ({
      name: checkName(name),
      number,
      options: this.#options(wkt.EnumValueOptionsSchema, options),
    }));
    return {
      name: checkName(type.name),
      options: this.#options(wkt.EnumOptionsSchema, type.options),
      reserved: this.#reserved(type, MAX_ENUM_NUMBER, 0),
      // The first value is the default, so it stays first.
      values: [...values.slice(0, 1), ...this.#sorted(values.slice(1), ({ number }) => number)],
    };
  }

  #reserved(type: wkt.DescriptorProto | wkt.EnumDescriptorProto, max: number, endOffset: number): Reserved[] {
    const ranges = type.reservedRange.map(({ start, end }) => toRange(start, end - endOffset, max));
    const items = [...this.#sorted(ranges, ({ from }) => from), ...this.#sorted(type.reservedName, (name) => name)];
    return items.map((item) => ({ items: [item] }));
  }

  #options(schema: DescMessage, message: ProtoMessage | undefined): Option[] {
    if (!message) return [];
    const registry = this.#settings.registry?.();
    const options = parseTextFormat(toText(schema, message, { registry })).flatMap(([name, value]): Option[] => {
      if (name === "features" && typeof value === "object" && !Array.isArray(value)) {
        return value.entries.map(([feature, setting]) => ({ path: [name, optionName(feature)], value: setting }));
      }
      return (Array.isArray(value) ? value : [value]).map((element) => ({ path: [optionName(name)], value: element }));
    });
    const all = [...options, ...(this.#settings.unknownOptions?.get(message) ?? [])];
    return this.#sorted(all, ({ path }) => path.join(".").replace("(", ""));
  }

  #sorted<T>(items: T[], key: (item: T) => string | number): T[] {
    return this.#settings.sort ? items.toSorted((a, b) => (key(a) < key(b) ? -1 : Number(key(a) > key(b)))) : items;
  }
}

const DOTTED = /^[\w.]+$/;

/** Keeps text other than a name out of the printed schema. */
function checkName(name: string, pattern = /^\w+$/): string {
  if (!pattern.test(name)) throw new SourceError(`${quote(name)} is not a valid name`);
  return name;
}

function syntaxOf({ syntax, edition }: wkt.FileDescriptorProto): File["syntax"] {
  if (syntax === "" || syntax === "proto2" || syntax === "proto3") return syntax || "proto2";
  if (syntax === "editions" && edition === wkt.Edition.EDITION_2023) return "2023";
  throw new SourceError(`unsupported syntax ${quote(syntax)}; use proto2, proto3 or edition 2023`);
}

/**
 * Finds the groups, and the map entries that no declared message follows. An earlier map entry remains an explicit
 * message, because the indexes that the client writes to records count it.
 */
function findInlinable(messages: wkt.DescriptorProto[], fields: wkt.FieldDescriptorProto[], scope: string): Inlinable {
  const byName = new Map(messages.map((message) => [`${scope}.${message.name}`, message]));
  const inlinable: Inlinable = new Map();
  for (const field of fields) {
    const message = byName.get(field.typeName);
    if (message && (field.type === Type.GROUP || isMap(field, message))) inlinable.set(field.typeName, message);
  }
  const lastDeclared = messages.findLastIndex(({ name }) => !inlinable.has(`${scope}.${name}`));
  for (const { name, options } of messages.slice(0, lastDeclared + 1)) {
    if (options?.mapEntry) inlinable.delete(`${scope}.${name}`);
  }
  return inlinable;
}

function isMap(field: wkt.FieldDescriptorProto, { name, options, field: members }: wkt.DescriptorProto): boolean {
  const isEntry = options?.mapEntry === true && members.length === 2 && members[0]!.number === 1;
  return isEntry && field.label === Label.REPEATED && name === mapEntryName(field.name);
}

function typeOf({ typeName, type }: wkt.FieldDescriptorProto): string {
  return checkName(typeName || (Type[type]?.toLowerCase() ?? ""), DOTTED);
}

function defaultLiteral({ type, defaultValue }: wkt.FieldDescriptorProto): string {
  if (type === Type.STRING) return quote(defaultValue);
  // The default of a bytes field is already escaped.
  if (type === Type.BYTES) return `"${defaultValue.replace(/\\.|"/gs, (text) => (text === '"' ? '\\"' : text))}"`;
  return checkName(defaultValue, /^[\w.+-]+$/);
}

function optionName(textFormatName: string): string {
  return textFormatName.replace(/^\[(.*)\]$/, "($1)");
}

function toRange(from: number, to: number, max: number): Range {
  return { from, to: to >= max && from < max ? "max" : to };
}
