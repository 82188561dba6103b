// The schemas and records that every client uses. An order refers to a price that is defined in another subject. Its
// second version adds the optional field `note`, and the incompatible version changes the type of `item`.

export interface Schema {
  /** Its text. */
  readonly schema: string;
  /** The JSON form of a Protobuf schema's `FileDescriptorProto`, for the clients that need generated code. */
  readonly descriptor?: object;
}

interface Reference extends Schema {
  readonly name: string;
  readonly subject: string;
}

export interface Version extends Schema {
  /** A record that conforms to it. */
  readonly value: object;
}

export interface Case {
  /** The registry's name for the schema type. */
  readonly type: string;
  readonly topic: string;
  readonly subject: string;
  readonly reference: Reference;
  readonly versions: readonly Version[];
  readonly incompatible: Version;
}

interface Shape {
  readonly item: "string" | "integer";
  readonly note: boolean;
  readonly value: object;
}

interface Format {
  readonly title: string;
  money(topic: string): Reference;
  order(shape: Shape, money: Reference): Schema;
}

const price = { currency: "EUR", cents: 450 };
const SHAPES: readonly Shape[] = [
  { item: "string", note: false, value: { item: "tea", price } },
  { item: "string", note: true, value: { item: "café", price, note: "no sugar" } },
  { item: "integer", note: true, value: { item: 7, price, note: "never written" } },
];

/** By the registry's name for the schema type. */
export const FORMATS: Readonly<Record<string, Format>> = {
  AVRO: { title: "Avro", money: avroMoney, order: avroOrder },
  PROTOBUF: { title: "Protobuf", money: protobufMoney, order: protobufOrder },
  JSON: { title: "JSON Schema", money: jsonMoney, order: jsonOrder },
};

/** Returns the schemas of one check. */
export function makeCase(type: string, topic: string): Case {
  const { money, order } = FORMATS[type]!;
  const reference = money(topic);
  const orders = SHAPES.map((shape) => ({ ...order(shape, reference), value: shape.value }));
  return {
    type,
    topic,
    subject: `${topic}-value`,
    reference,
    versions: orders.slice(0, -1),
    incompatible: orders.at(-1)!,
  };
}

function avroMoney(topic: string): Reference {
  const fields = [
    { name: "currency", type: "string" },
    { name: "cents", type: "int" },
  ];
  const schema = JSON.stringify({ type: "record", name: "Money", namespace: "shop", fields });
  return { name: "shop.Money", subject: `${topic}-money`, schema };
}

function avroOrder({ item, note }: Shape, money: Reference): Schema {
  const fields = [
    { name: "item", type: item === "string" ? "string" : "int" },
    { name: "price", type: money.name },
    ...(note ? [{ name: "note", type: "string", default: "" }] : []),
  ];
  return { schema: JSON.stringify({ type: "record", name: "Order", namespace: "shop", fields }) };
}

function jsonMoney(topic: string): Reference {
  const properties = { currency: { type: "string" }, cents: { type: "integer" } };
  const name = "https://shop.example/money.json";
  return { name, subject: `${topic}-money`, schema: JSON.stringify({ $id: name, type: "object", properties }) };
}

function jsonOrder({ item, note }: Shape, money: Reference): Schema {
  const properties = { item: { type: item }, price: { $ref: money.name }, ...(note && { note: { type: "string" } }) };
  // Adding a property is compatible only if the object is closed.
  return { schema: JSON.stringify({ title: "Order", type: "object", properties, additionalProperties: false }) };
}

function protobufMoney(topic: string): Reference {
  // Confluent's serializers register an imported file under its name.
  const name = `${topic}/money.proto`;
  return { name, subject: name, ...protobufFile(name, [], "Money", { currency: "string", cents: "int32" }) };
}

function protobufOrder({ item, note }: Shape, money: Reference): Schema {
  const fields = {
    item: item === "string" ? "string" : "int32",
    price: ".shop.Money",
    ...(note && { note: "string" }),
  };
  return protobufFile("order.proto", [money.name], "Order", fields);
}

function protobufFile(
  name: string,
  imports: readonly string[],
  message: string,
  types: Readonly<Record<string, string>>,
): Schema {
  const fields = Object.entries(types).map(([name, type], index) => ({ name, type, number: index + 1 }));
  const lines = [
    'syntax = "proto3";',
    "package shop;",
    ...imports.map((file) => `import "${file}";`),
    `message ${message} {`,
    ...fields.map(({ name, type, number }) => `  ${type} ${name} = ${number};`),
    "}",
  ];
  const field = fields.map(({ name, type, number }) => ({
    name,
    number,
    jsonName: name,
    label: "LABEL_OPTIONAL",
    ...(type.startsWith(".") ? { type: "TYPE_MESSAGE", typeName: type } : { type: `TYPE_${type.toUpperCase()}` }),
  }));
  const messageType = [{ name: message, field }];
  return {
    schema: lines.join("\n"),
    descriptor: { name, syntax: "proto3", package: "shop", dependency: imports, messageType },
  };
}
