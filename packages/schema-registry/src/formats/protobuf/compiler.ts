/**
 * Compiles a syntax tree to a descriptor, as protoc does.
 *
 * Unlike protoc, it puts the messages that it generates for groups and maps after the declared ones. The canonical
 * text does not record their original order, and Confluent's Java serializer does not count them in message indexes.
 */
import { create, type DescMessage, type Message as ProtoMessage, type Registry } from "@bufbuild/protobuf";
import { mergeFromText } from "@bufbuild/protobuf/txtpb";
import * as wkt from "@bufbuild/protobuf/wkt";
import { FieldDescriptorProto_Label as Label, FieldDescriptorProto_Type as Type } from "@bufbuild/protobuf/wkt";
import { checkEnum, checkField, checkMessage, defaultValue, findOption, upperBound } from "./checks.ts";
import { unquote } from "./literals.ts";
import type { Scope, SymbolKind } from "./symbols.ts";
import {
  type Container,
  defaultJsonName,
  type Enum,
  emptyMessage,
  type Field,
  type File,
  MAX_ENUM_NUMBER,
  MAX_FIELD_NUMBER,
  type Message,
  mapEntryName,
  type Node,
  type Option,
  type Reserved,
  SCALARS,
  type Service,
  SourceError,
  type Value,
} from "./syntax.ts";

const LABELS = { optional: Label.OPTIONAL, required: Label.REQUIRED, repeated: Label.REPEATED };

export class Compiler {
  readonly descriptor: wkt.FileDescriptorProto;
  /** Options whose names are not defined, by the options message that they belong to. Only the text keeps them. */
  readonly unknownOptions = new Map<ProtoMessage, Option[]>();
  readonly #name: string;
  readonly #syntax: NonNullable<File["syntax"]>;
  readonly #imported: ReadonlySet<string>;
  /** Steps that run after all names are declared. */
  readonly #links: (() => void)[] = [];
  readonly #customOptions: ((registry: Registry) => void)[] = [];
  readonly #extensionNumbers = new Set<string>();

  /** @param imported The files whose declarations this file may use. They are already declared in `root`. */
  constructor(name: string, file: File, root: Scope, imported: ReadonlySet<string>) {
    this.#name = name;
    this.#syntax = file.syntax ?? "proto2";
    this.#imported = imported;
    const scope = root.declarePackage(file.package, name);
    const indexes = (kind: string) => file.imports.flatMap(({ modifier }, index) => (modifier === kind ? [index] : []));
    const { messages, ...members } = this.#members(file, [], scope);
    this.descriptor = create(wkt.FileDescriptorProtoSchema, {
      name,
      ...(file.package && { package: file.package }),
      ...(file.syntax === "proto3" && { syntax: "proto3" }),
      ...(file.syntax === "2023" && { syntax: "editions", edition: wkt.Edition.EDITION_2023 }),
      dependency: file.imports.map(({ path }) => path),
      publicDependency: indexes("public"),
      weakDependency: indexes("weak"),
      messageType: messages,
      ...members,
      service: file.services.map((service) => this.#service(service, scope)),
      ...this.#options(wkt.FileOptionsSchema, file.options, scope),
    });
    for (const link of this.#links.splice(0)) link();
  }

  /** Adds custom options to the descriptor. They need a registry that already contains this file. */
  interpretCustomOptions(registry: Registry): void {
    for (const interpret of this.#customOptions.splice(0)) interpret(registry);
  }

  #members(container: Container, fields: Field[], scope: Scope) {
    const generated = [...fields, ...container.extends.flatMap((extend) => extend.fields)].flatMap((field) => {
      return field.mapKey === undefined ? (field.group ?? []) : this.#mapEntry(field, field.mapKey);
    });
    return {
      messages: [...container.messages, ...generated].map((message) => this.#message(message, scope)),
      enumType: container.enums.map((type) => this.#enum(type, scope)),
      extension: container.extends.flatMap((extend) =>
        extend.fields.map((field) => {
          const descriptor = this.#field(field, scope, "extend");
          this.#links.push(() => this.#linkExtension(descriptor, field, this.#resolve(extend.type, scope, extend)));
          return descriptor;
        }),
      ),
    };
  }

  #mapEntry(field: Field, key: string): Message {
    const at = field.at ?? 0;
    const label = this.#syntax === "proto2" ? "optional" : undefined;
    return {
      ...emptyMessage(mapEntryName(field.name)),
      at,
      options: [{ path: ["map_entry"], value: "true" }],
      fields: [
        { at, label, name: "key", number: 1, type: key, options: [] },
        { at, label, name: "value", number: 2, type: field.type, options: [] },
      ],
    };
  }

  #message(message: Message, parent: Scope): wkt.DescriptorProto {
    const scope = parent.declare("message", message.name, this.#name, message);
    checkMessage(message, this.#syntax);
    const field = message.fields.map((member) => this.#field(member, scope, "message"));
    const oneofDecl = message.oneofs.map((oneof, index) => {
      scope.declare("member", oneof.name, this.#name, oneof);
      for (const member of oneof.fields) {
        field.push(Object.assign(this.#field(member, scope, "oneof"), { oneofIndex: index }));
      }
      return { name: oneof.name, ...this.#options(wkt.OneofOptionsSchema, oneof.options, scope) };
    });
    const fields = [...message.fields, ...message.oneofs.flatMap((oneof) => oneof.fields)];
    const names = new Set([...fields, ...message.oneofs].map(({ name }) => name));
    const jsonNames = new Set<string>();
    for (const [index, member] of field.entries()) {
      if (this.#syntax !== "proto2" && jsonNames.has(member.jsonName)) {
        throw new SourceError(`two fields have the JSON name "${member.jsonName}"`, fields[index]);
      }
      jsonNames.add(member.jsonName);
      if (!member.proto3Optional) continue;
      let name = member.name.replace(/^_?/, "_");
      while (names.has(name)) name = `X${name}`;
      names.add(name);
      member.oneofIndex = oneofDecl.push({ name }) - 1;
    }
    const { messages, ...members } = this.#members(message, fields, scope);
    scope.message = create(wkt.DescriptorProtoSchema, {
      name: message.name,
      field,
      oneofDecl,
      nestedType: messages,
      ...members,
      extensionRange: message.extensions.flatMap(({ ranges, options }) => {
        const shared = this.#options(wkt.ExtensionRangeOptionsSchema, options, scope);
        return ranges.map((range) => ({ start: range.from, end: upperBound(range, MAX_FIELD_NUMBER) + 1, ...shared }));
      }),
      ...compileReserved(message.reserved, MAX_FIELD_NUMBER, 1),
      ...this.#options(wkt.MessageOptionsSchema, message.options, parent),
    });
    return scope.message;
  }

  #field(field: Field, scope: Scope, parent: "message" | "oneof" | "extend"): wkt.FieldDescriptorProto {
    scope.declare(parent === "extend" ? "extension" : "member", field.name, this.#name, field);
    checkField(field, this.#syntax, parent);
    const initial = findOption(field, "default");
    const json = findOption(field, "json_name");
    if (json && !(typeof json.value === "string" && json.value.startsWith('"'))) {
      throw new SourceError("json_name must be a string", json);
    }
    const options = field.options.filter((option) => option !== initial && option !== json);
    const descriptor = create(wkt.FieldDescriptorProtoSchema, {
      name: field.name,
      number: field.number,
      label: LABELS[field.mapKey ? "repeated" : (field.label ?? "optional")],
      jsonName: json ? unquote(json.value as string).toString() : defaultJsonName(field.name),
      ...(this.#syntax === "proto3" && field.label === "optional" && { proto3Optional: true }),
      ...this.#options(wkt.FieldOptionsSchema, options, scope),
    });
    this.#links.push(() => {
      const name = field.mapKey ? mapEntryName(field.name) : field.type;
      const type = SCALARS.has(name) ? undefined : this.#resolve(name, scope, field, ["message", "enum"]);
      if (type) descriptor.typeName = type.name;
      descriptor.type =
        SCALARS.get(name) ?? (type?.kind === "enum" ? Type.ENUM : field.group ? Type.GROUP : Type.MESSAGE);
      if (initial) descriptor.defaultValue = defaultValue(initial, descriptor.type, type?.enumValues);
    });
    return descriptor;
  }

  #linkExtension(descriptor: wkt.FieldDescriptorProto, field: Field, extendee: Scope): void {
    const { number } = field;
    const name = extendee.name.slice(1);
    if (!extendee.message?.extensionRange.some(({ start, end }) => number >= start && number < end)) {
      throw new SourceError(`"${name}" does not declare ${number} as an extension number`, field);
    }
    if (this.#extensionNumbers.has(`${name} ${number}`)) {
      throw new SourceError(`extension number ${number} of "${name}" is already used`, field);
    }
    this.#extensionNumbers.add(`${name} ${number}`);
    descriptor.extendee = extendee.name;
  }

  #enum(type: Enum, scope: Scope): wkt.EnumDescriptorProto {
    scope.declare("enum", type.name, this.#name, type).enumValues = new Set(type.values.map(({ name }) => name));
    checkEnum(type, this.#syntax);
    return create(wkt.EnumDescriptorProtoSchema, {
      name: type.name,
      value: type.values.map((value) => {
        // Enum values are siblings of their enum, as in C++.
        scope.declare("member", value.name, this.#name, value);
        const { name, number, options } = value;
        return { name, number, ...this.#options(wkt.EnumValueOptionsSchema, options, scope) };
      }),
      ...compileReserved(type.reserved, MAX_ENUM_NUMBER, 0),
      ...this.#options(wkt.EnumOptionsSchema, type.options, scope),
    });
  }

  #service(service: Service, parent: Scope): wkt.ServiceDescriptorProto {
    const scope = parent.declare("service", service.name, this.#name, service);
    return create(wkt.ServiceDescriptorProtoSchema, {
      name: service.name,
      method: service.methods.map((method) => {
        scope.declare("member", method.name, this.#name, method);
        const descriptor = create(wkt.MethodDescriptorProtoSchema, {
          name: method.name,
          ...(method.input.stream && { clientStreaming: true }),
          ...(method.output.stream && { serverStreaming: true }),
          ...this.#options(wkt.MethodOptionsSchema, method.options, scope),
        });
        this.#links.push(() => {
          descriptor.inputType = this.#resolve(method.input.type, scope, method).name;
          descriptor.outputType = this.#resolve(method.output.type, scope, method).name;
        });
        return descriptor;
      }),
      ...this.#options(wkt.ServiceOptionsSchema, service.options, parent),
    });
  }

  #resolve(name: string, scope: Scope, node: Node, kinds: SymbolKind[] = ["message"]): Scope {
    const found = scope.resolve(name, kinds);
    if (!found) throw new SourceError(`unknown ${kinds.length > 1 ? "type" : "message"} "${name}"`, node);
    if (found.file !== this.#name && !this.#imported.has(found.file)) {
      throw new SourceError(`"${name}" is defined in "${found.file}", which is not imported`, node);
    }
    return found;
  }

  /** Interprets options by rewriting each one in the text format: `(a).b = 1` becomes `[pkg.a] { b: 1 }`. */
  #options<Schema extends DescMessage>(schema: Schema, options: Option[], scope: Scope) {
    if (options.length === 0) return {};
    const target = create(schema);
    const interpret = (option: Option, registry?: Registry) => {
      let known = option.path[0]!.startsWith("(") || schema.fields.some(({ name }) => name === option.path[0]);
      const qualify = (name: string): string => {
        if (!/^[[(]/.test(name) || name.includes("/")) return name;
        const extension = scope.resolve(name.slice(1, -1), ["extension"]);
        known &&= extension !== undefined;
        return `[${extension?.name.slice(1)}]`;
      };
      const print = (value: Value): string => {
        if (typeof value === "string") return value;
        if (Array.isArray(value)) return `[${value.map(print).join()}]`;
        return `{${value.entries.map(([name, member]) => `${qualify(name)}:${print(member)}`).join(" ")}}`;
      };
      const text = print(option.path.reduceRight<Value>((value, name) => ({ entries: [[name, value]] }), option.value));
      // Confluent accepts undefined options, and Kafka Connect uses confluent/meta.proto without importing it.
      if (!known) this.unknownOptions.set(target, [...(this.unknownOptions.get(target) ?? []), option]);
      else {
        try {
          mergeFromText(schema, target, text.slice(1, -1), { registry });
        } catch (error) {
          throw new SourceError(`invalid option ${option.path.join(".")}: ${(error as Error).message}`, option);
        }
      }
    };
    for (const option of options) {
      const standard = typeof option.value === "string" && option.path.every((part) => !part.startsWith("("));
      if (standard) interpret(option);
      else this.#customOptions.push((registry) => interpret(option, registry));
    }
    return { options: target };
  }
}

/** @param endOffset 1 for messages, whose ranges exclude their end in a descriptor; 0 for enums. */
function compileReserved(statements: Reserved[], max: number, endOffset: number) {
  const items = statements.flatMap((statement) => statement.items);
  return {
    reservedName: items.filter((item) => typeof item === "string"),
    reservedRange: items
      .filter((item) => typeof item !== "string")
      .map((range) => ({ start: range.from, end: upperBound(range, max) + endOffset })),
  };
}
