/** Compatibility of the binary encoding, following "Updating A Message Type" in the Protobuf language guide. */
import { type DescField, type DescFile, type DescMessage, type DescOneof, ScalarType } from "@bufbuild/protobuf";
import { FeatureSet_FieldPresence } from "@bufbuild/protobuf/wkt";
import { fieldsOf } from "./fields.ts";

/** Returns the reasons why `reader` cannot read data that was written with `writer`. Each type is compared once. */
export function findIncompatibilities(reader: DescFile, writer: DescFile): string[] {
  if (reader.proto.package !== writer.proto.package) {
    const [read, written] = [reader.proto.package, writer.proto.package];
    return [`PACKAGE_CHANGED: the package is "${read}" in the reader's schema but "${written}" in the writer's`];
  }
  const reasons: string[] = [];
  /** Reader types by writer type. The loop below also visits the pairs that it adds. */
  const pairs = new Map<DescMessage, DescMessage>();
  const pairByName = (read: readonly DescMessage[], written: readonly DescMessage[]) => {
    const byName = new Map(read.map((message) => [message.name, message]));
    for (const message of written) {
      const match = byName.get(message.name);
      if (match) pairs.set(message, match);
      else reasons.push(`MESSAGE_REMOVED: the reader's schema has no message ${message.typeName}`);
    }
  };
  pairByName(reader.messages, writer.messages);
  for (const [written, read] of pairs) {
    if (written.file === writer) pairByName(read.nestedMessages, written.nestedMessages);
    const readFields = fieldsOf(read);
    const writtenFields = fieldsOf(written);
    for (const field of written.fields) {
      const match = readFields.get(field.number);
      const change = match && typeChange(match, field);
      if (match && change) {
        reasons.push(
          `${change}: ${describe(match)} is ${typeOf(match)} in the reader's schema but ${typeOf(field)} in the writer's`,
        );
      } else if (match?.message && field.message) pairs.set(field.message, match.message);
      if (isRequired(field) && !isRequired(match)) {
        reasons.push(`REQUIRED_FIELD_REMOVED: ${describe(field)} is required only in the writer's schema`);
      }
    }
    for (const field of read.fields) {
      if (isRequired(field) && !isRequired(writtenFields.get(field.number))) {
        reasons.push(`REQUIRED_FIELD_ADDED: ${describe(field)} is required only in the reader's schema`);
      }
    }
    const writtenOneofs = new Map(written.oneofs.map((oneof) => [oneof.name, oneof]));
    for (const oneof of read.oneofs) compareOneof(oneof, writtenOneofs.get(oneof.name), writtenFields, reasons);
  }
  return reasons;
}

function compareOneof(
  read: DescOneof,
  written: DescOneof | undefined,
  writtenFields: ReadonlyMap<string | number, DescField>,
  reasons: string[],
): void {
  const numbers = new Set(read.fields.map(({ number }) => number));
  for (const field of written?.fields ?? []) {
    if (!numbers.has(field.number)) {
      reasons.push(`ONEOF_FIELD_REMOVED: ${describe(field)} is in oneof ${read.name} only in the writer's schema`);
    }
  }
  const existing = read.fields.flatMap(({ number }) => writtenFields.get(number) ?? []);
  if (written) {
    for (const field of existing.filter(({ oneof }) => oneof !== written)) {
      reasons.push(
        `FIELD_MOVED_TO_EXISTING_ONEOF: ${describe(field)} is outside oneof ${read.name} in the writer's schema`,
      );
    }
  } else if (new Set(existing.map((field) => field.oneof ?? field)).size > 1) {
    const names = existing.map(({ name }) => name).join(", ");
    reasons.push(
      `MULTIPLE_FIELDS_MOVED_TO_ONEOF: the writer can set several of the fields ${names} of ${read.parent.typeName}, ` +
        `but the reader's schema has them in oneof ${read.name}`,
    );
  }
}

function typeChange(read: DescField, written: DescField): string | undefined {
  if (kindOf(read) !== kindOf(written)) return "FIELD_KIND_CHANGED";
  if (read.message?.typeName !== written.message?.typeName) return "FIELD_NAMED_TYPE_CHANGED";
  if (encodingOf(read.scalar) !== encodingOf(written.scalar)) return "FIELD_SCALAR_KIND_CHANGED";
  if (read.fieldKind === "map" && written.fieldKind === "map") {
    return encodingOf(read.mapKey) === encodingOf(written.mapKey) ? undefined : "FIELD_SCALAR_KIND_CHANGED";
  }
  // Repeated numbers can be packed, and the reader of a single number cannot parse those.
  const numeric = !read.message && encodingOf(read.scalar) !== "bytes";
  return numeric && (read.fieldKind === "list") !== (written.fieldKind === "list")
    ? "FIELD_NUMERIC_LABEL_CHANGED"
    : undefined;
}

function kindOf(field: DescField): string {
  const value = field.message
    ? "delimitedEncoding" in field && field.delimitedEncoding
      ? "group"
      : "message"
    : "scalar";
  return field.fieldKind === "map" ? `map of ${value}` : value;
}

/** Returns the same name for scalar types that can read each other's values. An enum has no scalar type. */
function encodingOf(scalar: ScalarType | undefined): string {
  const name = scalar === undefined ? "ENUM" : ScalarType[scalar];
  if (/^(U?INT|BOOL|ENUM)/.test(name)) return "varint";
  if (name.startsWith("SINT")) return "zigzag";
  return name === "STRING" || name === "BYTES" ? "bytes" : name.replace("SFIXED", "FIXED");
}

function typeOf(field: DescField): string {
  const scalarName = (scalar: ScalarType) => ScalarType[scalar].toLowerCase();
  const type = (field.message ?? field.enum)?.typeName ?? scalarName(field.scalar!);
  if (field.fieldKind === "map") return `map<${scalarName(field.mapKey)}, ${type}>`;
  return `${field.fieldKind === "list" ? "repeated " : ""}${kindOf(field) === "group" ? "group " : ""}${type}`;
}

function describe(field: DescField): string {
  return `field ${field.parent.typeName}.${field.name} (number ${field.number})`;
}

function isRequired(field: DescField | undefined): boolean {
  return field?.presence === FeatureSet_FieldPresence.LEGACY_REQUIRED;
}
