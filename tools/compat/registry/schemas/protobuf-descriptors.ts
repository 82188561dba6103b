/** Compares Protobuf descriptors by what they declare. */
import { Buffer } from "node:buffer";
import { isDeepStrictEqual } from "node:util";
import { fromBinary } from "@bufbuild/protobuf";
import {
  type DescriptorProto,
  type FieldDescriptorProto,
  type FileDescriptorProto,
  FileDescriptorProtoSchema,
  FieldDescriptorProto_Type as Type,
} from "@bufbuild/protobuf/wkt";

type Outline = Record<string, unknown>;

/** Whether Chronik's descriptor is Confluent's after linking, with the maps and groups that the latter lacks. */
export function isLinkedForm(ours: string, theirs: string): boolean {
  const linked = read(ours);
  const known = new Set(JSON.stringify(linked).match(/(?<="(typeName|extendee|inputType|outputType)":")[^"]+/g));
  const [left, right] = [linked, read(theirs)].map((file) => new Reducer(file, known, false).file());
  return isDeepStrictEqual(left, right);
}

/** Whether two linked descriptors declare the same, in any order. */
export function declaresSame(first: string, second: string): boolean {
  const [left, right] = [first, second].map((base64) => new Reducer(read(base64), new Set(), true).file());
  return isDeepStrictEqual(left, right);
}

function read(base64: string): FileDescriptorProto {
  return fromBinary(FileDescriptorProtoSchema, Buffer.from(base64, "base64"), { readUnknownFields: false });
}

/** Reduces a descriptor to a form that does not depend on whether it is linked. Custom options are left out. */
class Reducer {
  readonly #file: FileDescriptorProto;
  /** The full names that a relative name can resolve to. */
  readonly #known: Set<string>;
  /** Whether to keep groups and the types of maps, and to ignore the order of all declarations. */
  readonly #isSource: boolean;

  constructor(file: FileDescriptorProto, known: ReadonlySet<string>, isSource: boolean) {
    this.#file = file;
    this.#known = new Set(known);
    this.#isSource = isSource;
    const declare = (scope: string, messages: DescriptorProto[], enums: { name: string }[]): void => {
      for (const { name } of [...messages, ...enums]) this.#known.add(`${scope}.${name}`);
      for (const { name, nestedType, enumType } of messages) declare(`${scope}.${name}`, nestedType, enumType);
    };
    declare(file.package && `.${file.package}`, file.messageType, file.enumType);
  }

  file(): unknown {
    const file = this.#file;
    const scope = file.package && `.${file.package}`;
    const service = file.service.map((one) => ({
      ...one,
      method: one.method.map((method) => ({
        ...method,
        inputType: this.#resolve(method.inputType, scope),
        outputType: this.#resolve(method.outputType, scope),
        clientStreaming: method.clientStreaming,
        serverStreaming: method.serverStreaming,
      })),
    }));
    const imports = ["dependency", "publicDependency", "weakDependency"].map((name) => [name, undefined]);
    return this.#plain({
      ...file,
      ...(this.#isSource && Object.fromEntries(imports)),
      syntax: file.syntax || "proto2",
      messageType: file.messageType.map((message) => this.#message(message, scope)),
      extension: file.extension.map((field) => this.#field(field, scope)),
      service,
    });
  }

  #message(message: DescriptorProto, parent: string): Outline {
    const scope = `${parent}.${message.name}`;
    const isGroup = ({ type }: FieldDescriptorProto): boolean => type === Type.GROUP && !this.#isSource;
    const groups = message.field.filter(isGroup).map(({ typeName }) => typeName);
    const fields = message.field.filter((field) => !isGroup(field));
    const oneofOf = (field: FieldDescriptorProto): unknown =>
      Object.hasOwn(field, "oneofIndex") && !field.proto3Optional ? message.oneofDecl[field.oneofIndex] : undefined;
    return {
      ...message,
      // Confluent derives the name of a map entry in another way.
      name: message.options?.mapEntry ? undefined : message.name,
      field: fields
        .toSorted((a, b) => a.number - b.number || a.name.localeCompare(b.name))
        .map((field) => ({ ...this.#field(field, scope, message), oneofIndex: undefined, oneof: oneofOf(field) })),
      oneofDecl: undefined,
      extension: message.extension.map((field) => this.#field(field, scope)),
      nestedType: message.nestedType
        .filter(({ name }) => !groups.includes(`${scope}.${name}`))
        .map((nested) => this.#message(nested, scope)),
    };
  }

  #field(field: FieldDescriptorProto, scope: string, message?: DescriptorProto): Outline {
    const { name, label, type, jsonName, defaultValue } = field;
    const typeName = this.#resolve(field.typeName, scope);
    const entry = message?.nestedType.find((one) => one.options?.mapEntry && typeName === `${scope}.${one.name}`);
    const isText = type === Type.STRING || type === Type.BYTES || type === Type.ENUM;
    const number = Number(defaultValue.replace(/^(-?)0(?=\d)/, "$10o").replace(/^-/, ""));
    return {
      ...field,
      label,
      options: field.options && !this.#isSource ? { ...field.options, lazy: undefined } : field.options,
      type: entry ? undefined : type,
      typeName: entry ? entry.field.map((one) => [one.type, this.#resolve(one.typeName, scope)].join()) : typeName,
      extendee: this.#resolve(field.extendee, scope),
      jsonName: jsonName || name.replace(/_+(.?)/g, (_, letter: string) => letter.toUpperCase()),
      defaultValue:
        isText || !defaultValue || Number.isNaN(number) ? defaultValue : [defaultValue[0] === "-", number].join(),
    };
  }

  /** Looks for a name from the innermost scope outward. */
  #resolve(name: string, scope: string): string {
    const scopes = scope.split(".").map((_, index, parts) => parts.slice(0, parts.length - index).join("."));
    return scopes.map((one) => `${one}.${name}`).find((one) => this.#known.has(one)) ?? name;
  }

  /** Removes what has no content, such as options that held only custom ones. */
  #plain(value: unknown): unknown {
    // Confluent's `max` in an enum is the highest field number.
    if (value === 2 ** 31 - 1) return 2 ** 29 - 1;
    if (typeof value !== "object" || value === null) return value;
    if (Array.isArray(value)) {
      const items = value.map((item) => this.#plain(item));
      if (this.#isSource) items.sort((a, b) => String(JSON.stringify(a)).localeCompare(String(JSON.stringify(b))));
      return items.length === 0 ? undefined : items;
    }
    const members = Object.entries(value)
      .map(([name, member]) => [name, name === "$typeName" ? undefined : this.#plain(member)] as const)
      .filter(([, member]) => member !== undefined)
      .sort(([a], [b]) => a.localeCompare(b));
    return members.length === 0 ? undefined : Object.fromEntries(members);
  }
}
