/**
 * Compiles a syntax tree to a descriptor. Like Confluent, it checks none of protoc's rules.
 *
 * Unlike protoc, it puts the messages that it generates for groups and maps after the declared ones. The canonical
 * text does not record their original order, and Confluent's Java serializer does not count them in message indexes.
 */
import { create, createFileRegistry, type FileRegistry } from "@bufbuild/protobuf";
import * as wkt from "@bufbuild/protobuf/wkt";
import { FieldDescriptorProto_Label as Label, FieldDescriptorProto_Type as Type } from "@bufbuild/protobuf/wkt";
import { compileDefault, textOf } from "./literals.ts";
import type { LoadedSchema } from "./loader.ts";
import { compileOptions } from "./options.ts";
import type { Scope, SourceFile } from "./symbols.ts";
import type { OptionsKind } from "./syntax.ts";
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
  MAX_FIELD_NUMBER,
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
const MAX_ENUM_NUMBER = 2 ** 31 - 1;

/** Returns the descriptor for `format=serialized`. The name of an unknown type stays as it is written. */
export function compileDescriptor(schema: LoadedSchema): wkt.FileDescriptorProto {
  let registry: FileRegistry | undefined;
  let hasFailed = false;
  const getRegistry = (): FileRegistry | undefined => {
    try {
      if (!hasFailed) registry ??= compileRegistry(schema);
    } catch (error) {
      // The custom options of a schema with unknown types cannot be interpreted, but its descriptor is still of use.
      if (!(error instanceof SourceError)) throw error;
      hasFailed = true;
    }
    return registry;
  };
  return new Compiler(schema, schema, getRegistry).descriptor;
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
    const { descriptor, used } = new Compiler(schema, file);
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
  readonly #getRegistry: (() => FileRegistry | undefined) | undefined;

  /**
   * @param getRegistry Returns the types that define custom options. Without it, the descriptor is an input for such a
   * registry: all its types must be known, and it has no services, defaults and custom options.
   */
  constructor(schema: LoadedSchema, { path, tree }: SourceFile, getRegistry?: () => FileRegistry | undefined) {
    const { syntax } = tree;
    this.#syntax = syntax;
    this.#getRegistry = getRegistry;
    const scope = schema.root.enter(tree.package);
    const existing = new Map(tree.imports.filter((i) => schema.fileAt(i.path)).map((i) => [i.path, i.modifier]));
    for (const name of existing.keys()) this.used.add(schema.fileAt(name)!);
    const indexes = (kind: string) => [...existing.values()].flatMap((modifier, n) => (modifier === kind ? [n] : []));
    const { messages, ...members } = this.#members(tree, [], scope);
    this.descriptor = create(wkt.FileDescriptorProtoSchema, {
      name: path,
      ...(tree.package && { package: tree.package }),
      ...(syntax === "proto3" && { syntax }),
      ...(isEdition(syntax) && { syntax: "editions", edition: EDITIONS[syntax as "2023" | "2024"] }),
      dependency: [...existing.keys()],
      publicDependency: indexes("public"),
      weakDependency: indexes("weak"),
      messageType: messages,
      ...members,
      service: getRegistry ? tree.services.map((service) => this.#service(service, scope)) : [],
      ...this.#options("file", tree.options, scope),
    });
  }

  #members(container: Container, fields: Field[], scope: Scope) {
    const generated = [...fields, ...container.extends.flatMap((extend) => extend.fields)].flatMap((field) => {
      return field.mapKey === undefined ? (field.group ?? []) : mapEntry(field, field.mapKey);
    });
    return {
      messages: [...container.messages, ...generated].map((message) => this.#message(message, scope)),
      enumType: container.enums.map((type) => this.#enum(type, scope)),
      extension: container.extends.flatMap((extend) =>
        extend.fields.map((field) =>
          Object.assign(this.#field(field, scope), { extendee: this.#typeName(extend.type, scope, extend) }),
        ),
      ),
    };
  }

  #message(message: Message, parent: Scope): wkt.DescriptorProto {
    // A generated map entry declares nothing, and must not add a scope to a cached schema.
    const scope = message.at === GENERATED ? parent : parent.enter(message.name);
    const field: wkt.FieldDescriptorProto[] = [];
    const oneofDecl = message.oneofs.map(({ name, options }) => ({ name, ...this.#options("oneof", options, scope) }));
    const names = new Set([...allFields(message), ...message.oneofs].map(({ name }) => name));
    for (const member of message.fields) {
      const descriptor = this.#field(member, scope);
      field.push(descriptor);
      if (this.#syntax !== "proto3" || member.label !== "optional") continue;
      let name = member.name.replace(/^_?/, "_");
      if (names.has(name)) name = names.has(`X${name}`) ? `X${oneofDecl.length}${name}` : `X${name}`;
      names.add(name);
      descriptor.proto3Optional = true;
      descriptor.oneofIndex = oneofDecl.push({ name }) - 1;
    }
    for (const [oneofIndex, oneof] of message.oneofs.entries()) {
      for (const member of oneof.fields) field.push(Object.assign(this.#field(member, scope), { oneofIndex }));
    }
    const { messages, ...members } = this.#members(message, allFields(message), scope);
    return create(wkt.DescriptorProtoSchema, {
      name: message.name,
      field,
      oneofDecl,
      nestedType: messages,
      ...members,
      extensionRange: message.extensions.flatMap(({ ranges, options }) => {
        const shared = this.#options("range", options, scope);
        return ranges.map((range) => ({ ...compileRange(range, 1), ...shared }));
      }),
      ...compileReserved(message.reserved, 1),
      ...this.#options("message", message.options, parent),
    });
  }

  #field(field: Field, scope: Scope): wkt.FieldDescriptorProto {
    const json = findOption(field, "json_name");
    const initial = findOption(field, "default");
    const options = field.options.filter((option) => option !== json && option !== initial);
    const descriptor = create(wkt.FieldDescriptorProtoSchema, {
      name: field.name,
      number: field.number,
      label: LABELS[field.mapKey ? "repeated" : (field.label ?? "optional")],
      jsonName: typeof json?.value === "string" ? textOf(json.value) : defaultJsonName(field.name),
      ...this.#options("field", options, scope),
    });
    if (field.mapKey) {
      descriptor.type = Type.MESSAGE;
      descriptor.typeName = `${scope.name}.${mapEntryName(field.name)}`;
    } else if (SCALARS.has(field.type)) descriptor.type = SCALARS.get(field.type)!;
    else {
      const type = scope.findType(field.type);
      if (type) descriptor.type = type.enum ? Type.ENUM : field.group ? Type.GROUP : Type.MESSAGE;
      descriptor.typeName = this.#typeName(field.type, scope, field);
    }
    // The codec prints only the fields that are set, so it needs no defaults.
    if (this.#getRegistry && typeof initial?.value === "string") {
      descriptor.defaultValue = compileDefault(field.type, initial.value);
    }
    return descriptor;
  }

  #enum(type: Enum, scope: Scope): wkt.EnumDescriptorProto {
    return create(wkt.EnumDescriptorProtoSchema, {
      name: type.name,
      value: type.values.map(({ name, number, options }) => ({
        name,
        number,
        ...this.#options("value", options, scope),
      })),
      ...compileReserved(type.reserved, 0),
      ...this.#options("enum", type.options, scope),
    });
  }

  #service(service: Service, scope: Scope): wkt.ServiceDescriptorProto {
    return create(wkt.ServiceDescriptorProtoSchema, {
      name: service.name,
      method: service.methods.map((method) => ({
        name: method.name,
        inputType: this.#typeName(method.input.type, scope, method),
        outputType: this.#typeName(method.output.type, scope, method),
        ...(method.input.stream && { clientStreaming: true }),
        ...(method.output.stream && { serverStreaming: true }),
        ...this.#options("method", method.options, scope),
      })),
      ...this.#options("service", service.options, scope),
    });
  }

  /** Returns the member `options` of a descriptor, to be spread into it. */
  #options(kind: OptionsKind, options: Option[], scope: Scope): object {
    const message = compileOptions(kind, options, scope, this.#getRegistry);
    return message ? { options: message } : {};
  }

  #typeName(name: string, scope: Scope, node: Node): string {
    if (this.#getRegistry) return scope.findType(name)?.name ?? name;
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

function compileReserved(statements: Reserved[], endOffset: number) {
  const items = statements.flatMap((statement) => statement.items);
  return {
    reservedName: items.filter((item) => typeof item === "string"),
    reservedRange: items.filter((item) => typeof item !== "string").map((range) => compileRange(range, endOffset)),
  };
}

/** @param endOffset 1 for messages, whose ranges exclude their end in a descriptor; 0 for enums. */
function compileRange({ from, to = from }: Range, endOffset: number): { start: number; end: number } {
  const isEnumMax = endOffset === 0 && to === MAX_FIELD_NUMBER && from !== to;
  return { start: from, end: isEnumMax ? MAX_ENUM_NUMBER : Math.min(to + endOffset, MAX_ENUM_NUMBER) };
}
