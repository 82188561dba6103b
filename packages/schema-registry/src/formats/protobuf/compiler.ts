/**
 * Compiles a syntax tree to a descriptor. Like Confluent, it checks none of protoc's rules.
 *
 * Unlike protoc, it puts the messages that it generates for groups and maps after the declared ones. The canonical
 * text does not record their original order, and Confluent's Java serializer does not count them in message indexes.
 */
import { create, createFileRegistry, type FileRegistry } from "@bufbuild/protobuf";
import * as wkt from "@bufbuild/protobuf/wkt";
import { FieldDescriptorProto_Label as Label, FieldDescriptorProto_Type as Type } from "@bufbuild/protobuf/wkt";
import { escapeBytes, textOf, unquote } from "./literals.ts";
import type { LoadedSchema } from "./loader.ts";
import { compileOptions, type OptionsKind } from "./options.ts";
import type { Scope, SourceFile } from "./symbols.ts";
import {
  allFields,
  type Container,
  defaultJsonName,
  type Enum,
  emptyMessage,
  type Field,
  type File,
  findOption,
  isEdition,
  type Message,
  mapEntryName,
  type Node,
  type Option,
  type Range,
  type Reserved,
  SCALARS,
  type Service,
  SourceError,
} from "./syntax.ts";

const LABELS = { optional: Label.OPTIONAL, required: Label.REQUIRED, repeated: Label.REPEATED };
const EDITIONS = { 2023: wkt.Edition.EDITION_2023, 2024: wkt.Edition.EDITION_2024 };

/** Returns the descriptor for `format=serialized`, which has names and labels as they are written. */
export function compileAsWritten(schema: LoadedSchema): wkt.FileDescriptorProto {
  return new Compiler(schema, schema, false).descriptor;
}

/**
 * Returns the types of a schema and of the files that it imports or uses.
 *
 * @throws SourceError if a type is unknown.
 */
export function compileRegistry(schema: LoadedSchema): FileRegistry {
  const started = new Set<SourceFile>();
  const descriptors: wkt.FileDescriptorProto[] = [];
  const add = (file: SourceFile) => {
    if (started.has(file)) return;
    started.add(file);
    const { descriptor, used } = new Compiler(schema, file, true);
    for (const dependency of used) add(dependency);
    // The registry needs only their order. A reference can have any name, including that of the schema itself.
    const name = file === schema ? file.path : `/${descriptors.length}/${file.path}`;
    descriptors.push(Object.assign(descriptor, { name, dependency: [], publicDependency: [], weakDependency: [] }));
  };
  add(schema);
  try {
    return createFileRegistry(create(wkt.FileDescriptorSetSchema, { file: descriptors }));
  } catch (error) {
    // @bufbuild/protobuf reports an invalid descriptor with a plain Error.
    throw new SourceError((error as Error).message);
  }
}

class Compiler {
  readonly descriptor: wkt.FileDescriptorProto;
  /** The files that this one imports, or whose types it uses. */
  readonly used = new Set<SourceFile>();
  readonly #syntax: File["syntax"];
  /** Whether to qualify names and to set every label and JSON name, as protoc does. */
  readonly #isLinked: boolean;

  constructor(schema: LoadedSchema, { path, tree }: SourceFile, isLinked: boolean) {
    const { syntax } = tree;
    this.#syntax = syntax;
    this.#isLinked = isLinked;
    const scope = schema.root.enter(tree.package);
    const existing = new Map(tree.imports.filter((i) => schema.fileAt(i.path)).map((i) => [i.path, i.modifier]));
    for (const name of existing.keys()) this.used.add(schema.fileAt(name)!);
    const indexes = (kind: string) => [...existing.values()].flatMap((modifier, n) => (modifier === kind ? [n] : []));
    const { messages, ...members } = this.#members(tree, [], scope);
    this.descriptor = create(wkt.FileDescriptorProtoSchema, {
      name: path,
      ...(tree.package && { package: tree.package }),
      ...(syntax && { syntax }),
      ...(isEdition(syntax) && { syntax: "editions", edition: EDITIONS[syntax as "2023" | "2024"] }),
      dependency: [...existing.keys()],
      publicDependency: indexes("public"),
      weakDependency: indexes("weak"),
      messageType: messages,
      ...members,
      service: isLinked ? [] : tree.services.map((service) => compileService(service, scope)),
      ...optionsOf("file", tree.options, scope),
    });
  }

  #members(container: Container, fields: Field[], scope: Scope) {
    const generated = [...fields, ...container.extends.flatMap((extend) => extend.fields)].flatMap((field) => {
      return field.mapKey === undefined ? (field.group ?? []) : mapEntry(field, field.mapKey);
    });
    return {
      messages: [...container.messages, ...generated].map((message) => this.#message(message, scope)),
      enumType: container.enums.map((type) => compileEnum(type, scope)),
      extension: container.extends.flatMap((extend) =>
        extend.fields.map((field) =>
          Object.assign(this.#field(field, scope), { extendee: this.#typeName(extend.type, scope, extend) }),
        ),
      ),
    };
  }

  /** Confluent puts the fields of oneofs first. */
  #message(message: Message, parent: Scope): wkt.DescriptorProto {
    // A generated map entry declares nothing, and must not add a scope to a cached schema.
    const scope = message.at === GENERATED ? parent : parent.enter(message.name);
    const field = message.oneofs.flatMap((oneof, oneofIndex) =>
      oneof.fields.map((member) => Object.assign(this.#field(member, scope, "optional"), { oneofIndex })),
    );
    const oneofDecl = message.oneofs.map(({ name, options }) => ({ name, ...optionsOf("oneof", options, scope) }));
    const names = new Set([...allFields(message), ...message.oneofs].map(({ name }) => name));
    for (const member of message.fields) {
      const descriptor = this.#field(member, scope);
      field.push(descriptor);
      if (this.#syntax !== "proto3" || member.label !== "optional") continue;
      let name = `_${member.name}`;
      if (names.has(name)) name = `X${oneofDecl.length}${name}`;
      descriptor.proto3Optional = true;
      descriptor.oneofIndex = oneofDecl.push({ name, ...optionsOf("oneof", [], scope) }) - 1;
    }
    const { messages, ...members } = this.#members(message, allFields(message), scope);
    return create(wkt.DescriptorProtoSchema, {
      name: message.name,
      field,
      oneofDecl,
      nestedType: messages,
      ...members,
      extensionRange: message.extensions.flatMap(({ ranges, options }) => {
        const shared = optionsOf("range", options, scope);
        return ranges.map((range) => ({ ...compileRange(range, 1), ...shared }));
      }),
      ...compileReserved(message.reserved, 1),
      ...optionsOf("message", message.options, scope),
    });
  }

  #field(field: Field, scope: Scope, defaultLabel?: "optional"): wkt.FieldDescriptorProto {
    const label = field.mapKey ? "repeated" : (field.label ?? defaultLabel);
    const descriptor = create(wkt.FieldDescriptorProtoSchema, {
      name: field.name,
      number: field.number,
      ...((label || this.#isLinked) && { label: LABELS[label ?? "optional"] }),
      ...optionsOf("field", field.options, scope),
    });
    if (field.mapKey) {
      descriptor.type = Type.MESSAGE;
      descriptor.typeName = `${this.#isLinked ? `${scope.name}.` : ""}${mapEntryName(field.name)}`;
    } else if (SCALARS.has(field.type)) descriptor.type = SCALARS.get(field.type)!;
    else {
      const type = scope.findType(field.type);
      if (type) descriptor.type = type.enum ? Type.ENUM : field.group ? Type.GROUP : Type.MESSAGE;
      descriptor.typeName = this.#typeName(field.type, scope, field);
    }
    const json = findOption(field, "json_name")?.value;
    if (typeof json === "string") descriptor.jsonName = textOf(json);
    else if (this.#isLinked) descriptor.jsonName = defaultJsonName(field.name);
    // The codec prints only the fields that are set, so it needs no defaults.
    const initial = this.#isLinked ? undefined : findOption(field, "default")?.value;
    if (typeof initial === "string") {
      descriptor.defaultValue = field.type === "bytes" ? escapeBytes(unquote(initial)) : textOf(initial);
    }
    return descriptor;
  }

  #typeName(name: string, scope: Scope, node: Node): string {
    if (!this.#isLinked) return name;
    const type = scope.requireType(name, node);
    this.used.add(type.file!);
    return type.name;
  }
}

/** The position of a message that is not in the text. */
const GENERATED = -1;

function mapEntry(field: Field, key: string): Message {
  return {
    ...emptyMessage(mapEntryName(field.name)),
    at: GENERATED,
    options: [{ path: ["map_entry"], value: "true" }],
    fields: [
      { label: undefined, name: "key", number: 1, type: key, options: [] },
      { label: undefined, name: "value", number: 2, type: field.type, options: [] },
    ],
  };
}

function compileEnum(type: Enum, scope: Scope): wkt.EnumDescriptorProto {
  return create(wkt.EnumDescriptorProtoSchema, {
    name: type.name,
    value: type.values.map(({ name, number, options }) => ({ name, number, ...optionsOf("value", options, scope) })),
    ...compileReserved(type.reserved, 0),
    ...optionsOf("enum", type.options, scope),
  });
}

function compileService(service: Service, scope: Scope): wkt.ServiceDescriptorProto {
  return create(wkt.ServiceDescriptorProtoSchema, {
    name: service.name,
    method: service.methods.map(({ name, input, output, options }) => ({
      name,
      inputType: input.type,
      outputType: output.type,
      clientStreaming: input.stream,
      serverStreaming: output.stream,
      ...optionsOf("method", options, scope),
    })),
    ...optionsOf("service", service.options, scope),
  });
}

/** Returns the member `options` of a descriptor, to be spread into it. */
function optionsOf(kind: OptionsKind, options: Option[], scope: Scope): object {
  const message = compileOptions(kind, options, scope);
  return message ? { options: message } : {};
}

function compileReserved(statements: Reserved[], endOffset: number) {
  const items = statements.flatMap((statement) => statement.items);
  return {
    reservedName: items.filter((item) => typeof item === "string"),
    reservedRange: items.filter((item) => typeof item !== "string").map((range) => compileRange(range, endOffset)),
  };
}

/** @param endOffset 1 for messages, whose ranges exclude their end in a descriptor; 0 for enums. */
function compileRange({ from, to = from }: Range, endOffset: number): { start: number; end: number } {
  return { start: from, end: Math.min(to + endOffset, 2 ** 31 - 1) };
}
