import { Buffer } from "node:buffer";
import { parseAvro } from "./avro/index.ts";
import {
  InvalidSchemaError,
  type ParsedSchema,
  type ParseSchema,
  type SchemaSource,
  type SchemaType,
} from "./format.ts";
import { parseJsonSchema } from "./json-schema/index.ts";
import { LIMITS } from "./limits.ts";
import { parseProtobuf } from "./protobuf/index.ts";

const PARSERS: Record<SchemaType, ParseSchema> = {
  AVRO: parseAvro,
  PROTOBUF: parseProtobuf,
  JSON: parseJsonSchema,
};

/** @throws InvalidSchemaError if the schema is malformed or exceeds a limit. */
export function parseSchema(type: SchemaType, source: SchemaSource): ParsedSchema {
  // The codec passes on the type that a remote registry reports, and other registries can have custom types.
  if (!Object.hasOwn(PARSERS, type)) throw new InvalidSchemaError(`unsupported schema type ${JSON.stringify(type)}`);
  checkLimits(source);
  return PARSERS[type](source);
}

function checkLimits(root: SchemaSource): void {
  const sources = new Set([root]);
  for (const { text, references } of sources) {
    const bytes = Buffer.byteLength(text);
    if (bytes > LIMITS.schemaBytes) {
      throw new InvalidSchemaError(`the schema has ${bytes} bytes, but the limit is ${LIMITS.schemaBytes}`);
    }
    for (const reference of references) sources.add(reference);
    if (sources.size - 1 > LIMITS.references) {
      throw new InvalidSchemaError(`the schema references more than ${LIMITS.references} schemas`);
    }
  }
}
