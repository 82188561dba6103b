/**
 * The JSON Schemas that serializers derive from a type of our own. They send them without white space. The Python
 * serializer derives none, and sends the application's text unchanged.
 */
export const DERIVED_SCHEMAS: readonly Record<string, unknown>[] = [
  // Java 8.3.1, with its defaults
  {
    $schema: "http://json-schema.org/draft-07/schema#",
    title: "Order",
    type: "object",
    additionalProperties: false,
    properties: {
      id: { type: "integer" },
      note: { oneOf: [{ type: "null", title: "Not included" }, { type: "string" }] },
      status: {
        oneOf: [
          { type: "null", title: "Not included" },
          { type: "string", enum: ["NEW", "PAID"] },
        ],
      },
      items: {
        oneOf: [
          { type: "null", title: "Not included" },
          { type: "array", items: { $ref: "#/definitions/Item" } },
        ],
      },
      prices: {
        oneOf: [
          { type: "null", title: "Not included" },
          { type: "object", additionalProperties: { type: "number" } },
        ],
      },
      parent: { oneOf: [{ type: "null", title: "Not included" }, { $ref: "#/definitions/Order" }] },
      at: { oneOf: [{ type: "null", title: "Not included" }, { type: "number" }] },
    },
    required: ["id"],
    definitions: {
      Item: {
        type: "object",
        additionalProperties: false,
        properties: {
          sku: { oneOf: [{ type: "null", title: "Not included" }, { type: "string" }] },
          count: { type: "integer" },
        },
        required: ["count"],
      },
      Order: {
        type: "object",
        additionalProperties: false,
        properties: {
          id: { type: "integer" },
          note: { oneOf: [{ type: "null", title: "Not included" }, { type: "string" }] },
          status: {
            oneOf: [
              { type: "null", title: "Not included" },
              { type: "string", enum: ["NEW", "PAID"] },
            ],
          },
          items: {
            oneOf: [
              { type: "null", title: "Not included" },
              { type: "array", items: { $ref: "#/definitions/Item" } },
            ],
          },
          prices: {
            oneOf: [
              { type: "null", title: "Not included" },
              { type: "object", additionalProperties: { type: "number" } },
            ],
          },
          parent: { oneOf: [{ type: "null", title: "Not included" }, { $ref: "#/definitions/Order" }] },
          at: { oneOf: [{ type: "null", title: "Not included" }, { type: "number" }] },
        },
        required: ["id"],
      },
    },
  },
  // Java 8.3.1, for 2020-12 and without `oneOf` for nullable fields
  {
    $schema: "http://json-schema.org/draft/2020-12/schema#",
    title: "Order",
    type: "object",
    additionalProperties: false,
    properties: {
      id: { type: "integer" },
      note: { type: "string" },
      status: { type: "string", enum: ["NEW", "PAID"] },
      items: { type: "array", items: { $ref: "#/definitions/Item" } },
      prices: { type: "object", additionalProperties: { type: "number" } },
      parent: { $ref: "#/definitions/Order" },
      at: { type: "number" },
    },
    required: ["id"],
    definitions: {
      Item: {
        type: "object",
        additionalProperties: false,
        properties: { sku: { type: "string" }, count: { type: "integer" } },
        required: ["count"],
      },
      Order: {
        type: "object",
        additionalProperties: false,
        properties: {
          id: { type: "integer" },
          note: { type: "string" },
          status: { type: "string", enum: ["NEW", "PAID"] },
          items: { type: "array", items: { $ref: "#/definitions/Item" } },
          prices: { type: "object", additionalProperties: { type: "number" } },
          parent: { $ref: "#/definitions/Order" },
          at: { type: "number" },
        },
        required: ["id"],
      },
    },
  },
  // The reflection that confluent-kafka-go 2.16 uses: invopop/jsonschema 0.14
  {
    $schema: "https://json-schema.org/draft/2020-12/schema",
    $ref: "#/$defs/Order",
    $defs: {
      Item: {
        properties: { sku: { type: "string" }, count: { type: "integer" } },
        additionalProperties: false,
        type: "object",
        required: ["sku", "count"],
      },
      Order: {
        properties: {
          id: { type: "integer" },
          note: { type: "string" },
          items: { items: { $ref: "#/$defs/Item" }, type: "array" },
          prices: { additionalProperties: { type: "number" }, type: "object" },
          parent: { $ref: "#/$defs/Order" },
          at: { type: "string", format: "date-time" },
          raw: { type: "string", contentEncoding: "base64" },
        },
        additionalProperties: false,
        type: "object",
        required: ["id", "items", "prices", "at", "raw"],
      },
    },
  },
  // @confluentinc/schemaregistry, from a value
  {
    type: "object",
    properties: {
      id: { type: "integer" },
      note: { type: "string" },
      price: { type: "number" },
      at: { type: "string", format: "date-time" },
      tags: { type: "array", items: { type: "string" } },
      items: {
        type: "array",
        items: { type: "object", properties: { sku: { type: "string" }, count: { type: "integer" } } },
      },
      parent: { type: "null" },
    },
  },
];
