/** Generates related Protobuf schemas: evolutions of one file as text and as descriptors, and unusual texts. */
import type { Family, Member, Random } from "./family.ts";
import { type Field, type File, type Message, toDescriptor, toSource } from "./protobuf-model.ts";
import { ORDER } from "./protobuf-serializers.ts";
import { DECLARATIONS, FILES, MEMBERS } from "./protobuf-unusual.ts";

export { listedDifferences } from "./protobuf-differences.ts";

const SCALARS =
  "double float int32 int64 uint32 uint64 sint32 sint64 fixed32 fixed64 sfixed32 sfixed64 bool string bytes".split(" ");
const LABELS = [undefined, undefined, undefined, "optional", "repeated", "required"] as const;

/** Versions of one shared file. Each is registered under its own name. */
const SHARED = [
  ["common.v1", "int64 cents = 1; message Detail {}"],
  ["common.v2", "int64 cents = 1; string currency = 2; message Detail {}"],
  ["common.v3", "string cents = 1; message Detail {}"],
  ["common.v4", "int64 cents = 1;"],
] as const;

export function generateFamily(random: Random): Family {
  const pick = <T>(items: readonly T[]): T => items[Math.floor(random() * items.length)]!;
  const times = <T>(max: number, make: () => T): T[] => Array.from({ length: Math.floor(random() * (max + 1)) }, make);
  if (random() < 0.05) {
    const schemas = Object.values(ORDER).map((schema) => ({ schema, references: [] }));
    return { schemaType: "PROTOBUF", dependencies: [], schemas };
  }
  const shared = random() < 0.3 ? SHARED : [];
  const file: File = {
    syntax: random() < 0.7 ? "proto3" : "proto2",
    package: pick(["", "shop", "com.example.shop"]),
    imports: [],
    messages: [],
    kinds: ["KIND_0", "KIND_1"],
  };
  let counter = 0;
  let version = 0;
  const local = (name: string) => `${file.package && `.${file.package}`}.${name}`;
  const newType = (): string => {
    if (random() < 0.6) return pick(SCALARS);
    if (shared.length > 0 && random() < 0.6) return `.${shared[version]![0]}.Money`;
    return pick([local("Kind"), local("Main"), local("Main.Part"), ".google.protobuf.Timestamp"]);
  };
  const newField = (): Field => ({
    name: `${pick(["f", "field_name", "camelCase"])}${++counter}`,
    number: counter,
    type: newType(),
    label: pick(LABELS),
    deprecated: random() < 0.1,
    ...pick([{}, {}, {}, { oneof: pick(["choice", "other"]) }, { mapKey: pick(["string", "int32", "sint64"]) }]),
  });
  const newMessage = (name = `M${++counter}`): Message => ({
    name,
    fields: times(5, newField),
    messages: [],
    reserved: times(1, () => 400 + ++counter),
  });
  file.messages.push({ ...newMessage("Main"), messages: [newMessage("Part"), ...times(1, () => newMessage())] });
  file.messages.push(...times(1, () => newMessage()));
  const messages = () => file.messages.flatMap((message) => [message, ...message.messages]);
  const fields = () => messages().flatMap((message) => message.fields);
  const changeField = (change: Partial<Field>) => Object.assign(pick(fields()) ?? {}, change);
  const changes = [
    () => pick(messages()).fields.push(newField()),
    () => pick(messages()).fields.unshift(newField()),
    () => pick(messages()).fields.pop(),
    () => pick(messages()).fields.reverse(),
    () => changeField({ type: newType() }),
    () => changeField({ label: pick(LABELS) }),
    () => changeField({ name: `renamed${++counter}` }),
    () => changeField({ oneof: pick([undefined, "choice", "other"]), mapKey: undefined }),
    () => changeField({ mapKey: pick([undefined, "string", "int64"]), oneof: undefined }),
    () => pick([file, file.messages[0]!]).messages.push(newMessage()),
    () => pick([file, file.messages[0]!]).messages.splice(1, 1),
    () => pick([file, file.messages[0]!]).messages.reverse(),
    () => file.kinds.push(`KIND_${++counter + 1}`),
    () => Object.assign(file, { syntax: pick(["proto2", "proto3"]) }),
    () => {
      version = Math.floor(random() * shared.length);
      for (const field of fields()) field.type = field.type.replace(/^\.common\.v\d/, `.common.v${version + 1}`);
    },
  ];
  const render = (): Member => {
    const uses = (prefix: string) => fields().some(({ type }) => type.startsWith(prefix));
    const references = uses(".common.") ? [version] : [];
    file.imports = [
      ...(uses(".google.") ? ["google/protobuf/timestamp.proto"] : []),
      ...references.map((index) => pathOf(shared[index]![0])),
    ];
    const form = random();
    if (form < 0.3) return { schema: toDescriptor(file, form < 0.15), references };
    if (form < 0.33) return { schema: pick(FILES), references: [] };
    let schema = toSource(file, random);
    if (form < 0.55) schema = schema.replace("message Main {", () => `message Main { ${pick(MEMBERS)}\n`);
    else if (form < 0.63) schema += `\n${pick(DECLARATIONS)}`;
    return { schema: schema.replaceAll("LABEL", file.syntax === "proto2" ? "optional" : ""), references };
  };
  const schemas = Array.from({ length: 6 }, () => {
    const member = render();
    if (random() < 0.9) for (let count = pick([1, 1, 2, 3]); count > 0; count--) pick(changes)();
    return member;
  });
  const dependencies = shared.map(([name, body]) => ({
    name: pathOf(name),
    schema: `syntax = "proto3"; package ${name}; message Money { ${body} }`,
    references: [],
  }));
  return { schemaType: "PROTOBUF", dependencies, schemas };
}

function pathOf(packageName: string): string {
  return `${packageName.replace(".", "/")}/money.proto`;
}
