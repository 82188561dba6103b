/** A small model of a .proto file, and the forms in which people and serializers write it. */
import { Buffer } from "node:buffer";
import { fromJson, type JsonObject, toBinary } from "@bufbuild/protobuf";
import { FileDescriptorProtoSchema } from "@bufbuild/protobuf/wkt";
import type { Random } from "./family.ts";

export interface Field {
  name: string;
  number: number;
  /** A scalar, or a full name with a leading dot. The names of enums end in "Kind". */
  type: string;
  label?: "optional" | "required" | "repeated" | undefined;
  mapKey?: string | undefined;
  oneof?: string | undefined;
  deprecated?: boolean;
}

export interface Message {
  name: string;
  fields: Field[];
  messages: Message[];
  reserved: number[];
}

export interface File {
  syntax: "proto2" | "proto3";
  package: string;
  imports: string[];
  messages: Message[];
  /** The values of the file's one enum, `Kind`. */
  kinds: string[];
}

/** Prints the file as a person might, with type names that are qualified to a random extent. */
export function toSource(file: File, random: Random): string {
  const typeName = (type: string) => {
    if (!type.startsWith(".") || random() < 0.2) return type;
    return type.startsWith(`.${file.package}.`) && random() < 0.7 ? type.slice(file.package.length + 2) : type.slice(1);
  };
  const field = (member: Field) => {
    const type = member.mapKey ? `map<${member.mapKey},${typeName(member.type)}>` : typeName(member.type);
    const options = member.deprecated ? " [deprecated=true]" : "";
    return `${labelOf(file, member) ?? ""} ${type} ${member.name} = ${member.number}${options}; // ${member.name}\n`;
  };
  const message = ({ name, fields, messages, reserved }: Message): string => {
    const members = (oneof?: string) => fields.flatMap((member) => (member.oneof === oneof ? field(member) : []));
    return `message ${name} {
      ${members().join("")}
      ${oneofsOf(fields)
        .map((oneof) => `oneof ${oneof} { ${members(oneof).join("")} }`)
        .join(" ")}
      ${messages.map(message).join("\n")}
      ${reserved.length > 0 ? `reserved ${reserved.join()};` : ""}
    }`;
  };
  return `syntax = '${file.syntax}';
    ${file.package && `package ${file.package};`}
    ${file.imports.map((path) => `import "${path}";`).join("\n")}
    enum Kind { ${file.kinds.map((name, number) => `${name} = ${number};`).join(" ")} }
    ${file.messages.map(message).join("\n")}`;
}

/** Returns the base64 descriptor that protoc generates. Python's lacks the JSON names, and JavaScript's has them. */
export function toDescriptor(file: File, withJsonNames: boolean): string {
  const camelCase = (name: string) => name.replace(/_(.)/g, (_, next: string) => next.toUpperCase());
  const field = (name: string, number: number, type: string, label = "optional"): JsonObject => ({
    name,
    number,
    label: `LABEL_${label.toUpperCase()}`,
    ...(type.startsWith(".")
      ? { type: type.endsWith("Kind") ? "TYPE_ENUM" : "TYPE_MESSAGE", typeName: type }
      : { type: `TYPE_${type.toUpperCase()}` }),
    ...(withJsonNames && { jsonName: camelCase(name) }),
  });
  const message = ({ name, fields, messages, reserved }: Message, parent: string): JsonObject => {
    const scope = `${parent}.${name}`;
    const oneofs = oneofsOf(fields);
    const entries: JsonObject[] = [];
    const described = fields.map((member) => {
      const options = member.deprecated ? { options: { deprecated: true } } : {};
      if (member.mapKey) {
        const entry = `${camelCase(`_${member.name}`)}Entry`;
        const parts = [field("key", 1, member.mapKey), field("value", 2, member.type)];
        entries.push({ name: entry, field: parts, options: { mapEntry: true } });
        return { ...field(member.name, member.number, `${scope}.${entry}`, "repeated"), ...options };
      }
      const label = labelOf(file, member);
      return {
        ...field(member.name, member.number, member.type, label),
        ...options,
        ...(member.oneof && { oneofIndex: oneofs.indexOf(member.oneof) }),
        ...(file.syntax === "proto3" &&
          label === "optional" && { proto3Optional: true, oneofIndex: oneofs.push(`_${member.name}`) - 1 }),
      };
    });
    return {
      name,
      field: described,
      nestedType: [...entries, ...messages.map((nested) => message(nested, scope))],
      oneofDecl: oneofs.map((oneof) => ({ name: oneof })),
      reservedRange: reserved.map((start) => ({ start, end: start + 1 })),
    };
  };
  const descriptor = fromJson(FileDescriptorProtoSchema, {
    name: "generated.proto",
    ...(file.package && { package: file.package }),
    ...(file.syntax === "proto3" && { syntax: "proto3" }),
    dependency: file.imports,
    messageType: file.messages.map((type) => message(type, file.package && `.${file.package}`)),
    enumType: [{ name: "Kind", value: file.kinds.map((name, number) => ({ name, number })) }],
  });
  return Buffer.from(toBinary(FileDescriptorProtoSchema, descriptor)).toString("base64");
}

function labelOf({ syntax }: File, { label, mapKey, oneof }: Field): Field["label"] {
  if (mapKey || oneof) return undefined;
  if (syntax === "proto2") return label ?? "optional";
  return label === "required" ? undefined : label;
}

function oneofsOf(fields: Field[]): string[] {
  return [...new Set(fields.flatMap(({ oneof }) => oneof ?? []))];
}
