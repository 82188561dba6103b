/** A client for any registry with Confluent's REST API, and a codec between JSON text and encoded records. */

export {
  type DecodeOptions,
  type EncodeOptions,
  InvalidDataError,
  InvalidSchemaError,
  type SchemaType,
} from "../formats/format.ts";
export {
  describeSchemaId,
  type Frame,
  type FramedRecord,
  type RecordPart,
  readFrame,
  type SchemaId,
  schemaIdHeader,
  writeFrame,
} from "./framing.ts";
export { type Decoded, type Encoder, type MessageEncoder, RecordCodec } from "./record-codec.ts";
export {
  type RegisteredSchema,
  RegistryClient,
  type Schema,
  type SchemaReference,
  type SubjectVersion,
  type Version,
} from "./registry-client.ts";
export { exportRegistry, type RegistryExport } from "./registry-export.ts";
export { type DiffLine, diffSchemas, prettySchema } from "./schema-diff.ts";
export {
  type Credentials,
  type HttpOptions,
  httpTransport,
  RegistryError,
  type RegistryRequest,
  type RegistryResponse,
  type Transport,
} from "./transport.ts";
export { collectUnits, type Units } from "./units.ts";
