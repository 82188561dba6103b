// The schemas and records that every client uses. An order refers to a price that is defined in another subject. Its
// second version adds the optional field `note`, and the incompatible version changes the type of `item`.

const price = { currency: "EUR", cents: 450 };
const SHAPES = [
  { item: "string", note: false, value: { item: "tea", price } },
  { item: "string", note: true, value: { item: "café", price, note: "no sugar" } },
  { item: "integer", note: true, value: { item: 7, price, note: "never written" } },
];

/** By the registry's name for the schema type. */
export const FORMATS = {
  AVRO: { title: "Avro", money: avroMoney, order: avroOrder },
  PROTOBUF: { title: "Protobuf", money: protobufMoney, order: protobufOrder },
  JSON: { title: "JSON Schema", money: jsonMoney, order: jsonOrder },
};

/**
 * Returns the schemas of one check. Each has its text in `schema`. A Protobuf schema also has a `descriptor`, the JSON
 * form of its `FileDescriptorProto`, which replaces generated code in the clients that need it.
 */
export function makeCase(type, topic) {
  const { money, order } = FORMATS[type];
  const reference = money(topic);
  const [first, second, incompatible] = SHAPES.map((shape) => ({ ...order(shape, reference), value: shape.value }));
  return { type, topic, subject: `${topic}-value`, reference, versions: [first, second], incompatible };
}

function avroMoney(topic) {
  const fields = [
    { name: "currency", type: "string" },
    { name: "cents", type: "int" },
  ];
  const schema = JSON.stringify({ type: "record", name: "Money", namespace: "shop", fields });
  return { name: "shop.Money", subject: `${topic}-money`, schema };
}

function avroOrder({ item, note }, money) {
  const fields = [
    { name: "item", type: item === "string" ? "string" : "int" },
    { name: "price", type: money.name },
    ...(note ? [{ name: "note", type: "string", default: "" }] : []),
  ];
  return { schema: JSON.stringify({ type: "record", name: "Order", namespace: "shop", fields }) };
}

function jsonMoney(topic) {
  const properties = { currency: { type: "string" }, cents: { type: "integer" } };
  const name = "https://shop.example/money.json";
  return { name, subject: `${topic}-money`, schema: JSON.stringify({ $id: name, type: "object", properties }) };
}

function jsonOrder({ item, note }, money) {
  const properties = { item: { type: item }, price: { $ref: money.name }, ...(note && { note: { type: "string" } }) };
  // Adding a property is compatible only if the object is closed.
  return { schema: JSON.stringify({ title: "Order", type: "object", properties, additionalProperties: false }) };
}

function protobufMoney(topic) {
  // Confluent's serializers register an imported file under its name.
  const name = `${topic}/money.proto`;
  return { name, subject: name, ...protobufFile(name, [], "Money", { currency: "string", cents: "int32" }) };
}

function protobufOrder({ item, note }, money) {
  const fields = {
    item: item === "string" ? "string" : "int32",
    price: ".shop.Money",
    ...(note && { note: "string" }),
  };
  return protobufFile("order.proto", [money.name], "Order", fields);
}

function protobufFile(name, imports, message, types) {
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
