import type { SchemaType } from "../api.ts";

export const SCHEMA_TYPES: Readonly<Record<SchemaType, string>> = {
  AVRO: "Avro",
  PROTOBUF: "Protobuf",
  JSON: "JSON Schema",
};
