/** Confluent's wire format, which tells a consumer the schema of a key or value. */

/** How a record identifies its schema: by id or by GUID. */
export type SchemaId = { readonly id: number } | { readonly guid: string };

/** The part of a record that has its own schema. */
export type RecordPart = "key" | "value";

/** The bytes of a Kafka record, in which {@link readFrame} looks for a schema id. */
export interface FramedRecord {
  readonly key: Uint8Array | null;
  readonly value: Uint8Array | null;
  readonly headers: readonly { readonly key: string; readonly value: Uint8Array | null }[];
}

/** A key or value, split into its schema id and its data. */
export interface Frame {
  readonly schema: SchemaId;
  /** The encoded data. For Protobuf it starts with the message indexes. */
  readonly payload: Uint8Array;
}

const ID_MAGIC = 0;
const ID_BYTES = 5;
const GUID_MAGIC = 1;
const GUID_BYTES = 17;

/**
 * Returns the schema id and the payload of a key or value, or null if it has no schema id. The id is in the header
 * `__key_schema_id` or `__value_schema_id`, or else follows a zero byte at the start of the data. Other binary data can
 * start with a zero byte too, so only the registry can confirm that the id is one.
 */
export function readFrame(record: FramedRecord, part: RecordPart): Frame | null {
  const data = record[part];
  if (data === null) return null;
  const name = schemaIdHeader(part);
  const header = record.headers.filter(({ key }) => key === name).at(-1)?.value;
  const inHeader = header ? (readGuid(header) ?? readId(header)) : null;
  if (inHeader === null) return readId(data);
  // The header also holds Protobuf's message indexes.
  return { schema: inHeader.schema, payload: Buffer.concat([inHeader.payload, data]) };
}

/** Returns the name of the header that can hold the schema id of a key or value. */
export function schemaIdHeader(part: RecordPart): string {
  return `__${part}_schema_id`;
}

/** Returns the payload with the schema id as its prefix. */
export function writeFrame(id: number, payload: Uint8Array): Uint8Array {
  const framed = Buffer.alloc(ID_BYTES + payload.length);
  framed.writeInt32BE(id, 1);
  framed.set(payload, ID_BYTES);
  return framed;
}

/** Returns "id 7" or "GUID …". */
export function describeSchemaId(schema: SchemaId): string {
  return "id" in schema ? `id ${schema.id}` : `GUID ${schema.guid}`;
}

function readId(bytes: Uint8Array): Frame | null {
  if (bytes.length < ID_BYTES || bytes[0] !== ID_MAGIC) return null;
  const id = new DataView(bytes.buffer, bytes.byteOffset).getInt32(1);
  // Registries issue positive ids. This excludes small 64-bit integers, which are common as keys.
  return id > 0 ? { schema: { id }, payload: bytes.subarray(ID_BYTES) } : null;
}

function readGuid(bytes: Uint8Array): Frame | null {
  if (bytes.length < GUID_BYTES || bytes[0] !== GUID_MAGIC) return null;
  const hex = bytes.subarray(1, GUID_BYTES).toHex();
  const guid = hex.replace(/^(.{8})(.{4})(.{4})(.{4})/, "$1-$2-$3-$4-");
  return { schema: { guid }, payload: bytes.subarray(GUID_BYTES) };
}
