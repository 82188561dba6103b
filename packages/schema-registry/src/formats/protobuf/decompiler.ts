/** Converts a descriptor to a syntax tree, as Confluent Schema Registry does. Map entries remain explicit messages. */
import { isFieldSet, type Message as ProtoMessage } from "@bufbuild/protobuf";
import * as wkt from "@bufbuild/protobuf/wkt";
import { FieldDescriptorProto_Label as Label, FieldDescriptorProto_Type as Type } from "@bufbuild/protobuf/wkt";
import { defaultLiteral, quote } from "./literals.ts";
import { decompileOptions } from "./options.ts";
import type { OptionsKind } from "./syntax.ts";
import {
  type Container,
  type Enum,
  type Extend,
  type Field,
  type File,
  isEdition,
  type Message,
  type Option,
  type Range,
  type Reserved,
  SourceError,
} from "./syntax.ts";

export interface DecompileOptions {
  /** Converts an options message. By default, only the options that Confluent knows are kept. */
  readonly convertOptions?: (kind: OptionsKind, message: ProtoMessage | undefined) => Option[];
  /** Whether to write a group as such even if that changes the indexes of the messages after it. */
  readonly inlineAllGroups?: boolean;
}

export function decompile(descriptor: wkt.FileDescriptorProto, options: DecompileOptions = {}): File {
  return new Decompiler(descriptor, options).file;
}

const FIELD = wkt.FieldDescriptorProtoSchema.field;

/** The messages that are written as a part of their field. */
type Groups = Map<wkt.FieldDescriptorProto, wkt.DescriptorProto>;

class Decompiler {
  readonly file: File;
  readonly #syntax: File["syntax"];
  readonly #options: NonNullable<DecompileOptions["convertOptions"]>;
  readonly #inlineAllGroups: boolean;

  constructor(file: wkt.FileDescriptorProto, settings: DecompileOptions) {
    this.#options = settings.convertOptions ?? decompileOptions;
    this.#inlineAllGroups = settings.inlineAllGroups ?? false;
    this.#syntax = syntaxOf(file);
    const modifiers = new Map<number, "public" | "weak">();
    for (const index of file.weakDependency) modifiers.set(index, "weak");
    for (const index of file.publicDependency) modifiers.set(index, "public");
    this.file = {
      syntax: this.#syntax,
      package: file.package ? checkName(file.package) : undefined,
      imports: file.dependency.map((path, index) => ({ path, modifier: modifiers.get(index) })),
      options: this.#options("file", file.options),
      ...this.#members(file, file.messageType, this.#findGroups(file.messageType, file.extension)),
      services: file.service.map((service) => ({
        name: checkName(service.name),
        options: this.#options("service", service.options),
        methods: service.method.map((method) => ({
          name: checkName(method.name),
          input: { type: checkName(method.inputType), stream: method.clientStreaming },
          output: { type: checkName(method.outputType), stream: method.serverStreaming },
          options: this.#options("method", method.options),
        })),
      })),
    };
  }

  #members(
    container: wkt.FileDescriptorProto | wkt.DescriptorProto,
    messages: wkt.DescriptorProto[],
    groups: Groups,
  ): Omit<Container, "options"> {
    const blocks = new Map<string, Extend>();
    for (const field of container.extension) {
      const type = checkName(field.extendee);
      blocks.getOrInsertComputed(type, () => ({ type, fields: [] })).fields.push(this.#field(field, groups, false));
    }
    const inlined = new Set(groups.values());
    return {
      messages: messages.filter((message) => !inlined.has(message)).map((message) => this.#message(message)),
      enums: container.enumType.map((type) => this.#enum(type)),
      extends: [...blocks.values()],
    };
  }

  /** Serializers count a group in their message indexes, so one that another message follows remains a message. */
  #findGroups(messages: wkt.DescriptorProto[], fields: wkt.FieldDescriptorProto[]): Groups {
    const fieldsByType = new Map(
      fields.filter(({ type }) => type === Type.GROUP).map((field) => [field.typeName.split(".").at(-1), field]),
    );
    const groups: Groups = new Map();
    for (const message of messages.toReversed()) {
      const field = fieldsByType.get(message.name);
      if (field) groups.set(field, message);
      else if (!message.options?.mapEntry && !this.#inlineAllGroups) break;
    }
    return groups;
  }

  #message(message: wkt.DescriptorProto): Message {
    const groups = this.#findGroups(message.nestedType, [...message.field, ...message.extension]);
    const fields: Field[] = [];
    const oneofs = message.oneofDecl.map(({ name, options }) => ({
      name: checkName(name),
      options: this.#options("oneof", options),
      fields: [] as Field[],
    }));
    for (const field of message.field) {
      const inOneof = isFieldSet(field, FIELD.oneofIndex) && !field.proto3Optional;
      const list = inOneof ? oneofs[field.oneofIndex]?.fields : fields;
      if (!list) throw new SourceError(`field ${quote(field.name)} is in a oneof that does not exist`);
      list.push(this.#field(field, groups, inOneof));
    }
    return {
      name: checkName(message.name),
      options: this.#options("message", message.options),
      reserved: toReserved(message, 1),
      fields,
      oneofs: oneofs.filter((oneof) => oneof.fields.length > 0),
      extensions: message.extensionRange.map(({ start, end, options }) => ({
        ranges: [toRange(start, end - 1)],
        options: this.#options("range", options),
      })),
      ...this.#members(message, message.nestedType, groups),
    };
  }

  #field(field: wkt.FieldDescriptorProto, groups: Groups, inOneof: boolean): Field {
    const type = checkName(field.typeName || (Type[field.type]?.toLowerCase() ?? ""));
    const options = this.#options("field", field.options);
    if (isFieldSet(field, FIELD.defaultValue) && this.#syntax !== "proto3") {
      // The default of a bytes field is already escaped.
      const escaped = () => field.defaultValue.replace(/\\.|["\\]/gs, (text) => text.padStart(2, "\\"));
      const literal = type === "bytes" ? `"${escaped()}"` : quote(field.defaultValue);
      options.push({ path: ["default"], value: defaultLiteral(type, literal) });
    }
    if (isFieldSet(field, FIELD.jsonName)) options.push({ path: ["json_name"], value: quote(field.jsonName) });
    const label = inOneof ? undefined : this.#label(field);
    const plain = { label, type, name: checkName(field.name), number: field.number, options };
    const group = groups.get(field);
    if (!group) return plain;
    const ownOptions = options.filter(({ path }) => path[0] !== "json_name");
    return { ...plain, type: group.name, options: ownOptions, group: this.#message(group) };
  }

  #label({ label, proto3Optional }: wkt.FieldDescriptorProto): Field["label"] {
    if (label === Label.REPEATED) return "repeated";
    if (isEdition(this.#syntax)) return undefined;
    if (this.#syntax === "proto3") return proto3Optional ? "optional" : undefined;
    return label === Label.REQUIRED ? "required" : "optional";
  }

  #enum(type: wkt.EnumDescriptorProto): Enum {
    return {
      name: checkName(type.name),
      options: this.#options("enum", type.options),
      reserved: toReserved(type, 0),
      values: type.value.map(({ name, number, options }) => ({
        name: checkName(name),
        number,
        options: this.#options("value", options),
      })),
    };
  }
}

/** Keeps text other than a name out of the printed schema. */
function checkName(name: string): string {
  if (!/^[\w.-]+$/.test(name)) throw new SourceError(`${quote(name)} is not a valid name`);
  return name;
}

function syntaxOf({ syntax, edition }: wkt.FileDescriptorProto): File["syntax"] {
  if (syntax === "proto2" || syntax === "proto3") return syntax;
  if (syntax !== "editions") return undefined;
  if (edition === wkt.Edition.EDITION_2023) return "2023";
  return edition === wkt.Edition.EDITION_2024 ? "2024" : undefined;
}

/** @param endOffset 1 for messages, whose ranges exclude their end in a descriptor; 0 for enums. */
function toReserved(type: wkt.DescriptorProto | wkt.EnumDescriptorProto, endOffset: number): Reserved[] {
  const ranges = type.reservedRange.map(({ start, end }) => toRange(start, end - endOffset));
  return [...ranges, ...type.reservedName].map((item) => ({ items: [item] }));
}

function toRange(from: number, to: number): Range {
  return from === to ? { from } : { from, to };
}
