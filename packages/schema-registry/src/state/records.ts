/**
 * The records of the `_schemas` topic, in Confluent's format. Compaction compares keys byte by byte, so the order of a
 * key's members must not change.
 */
import type { LogRecord } from "../ports.ts";
import { type Fields, isFields, isIntFrom } from "./fields.ts";
import {
  type Config,
  fingerprintOf,
  guidOf,
  type Mode,
  parseGuid,
  readSchema,
  type Version,
  writeSchema,
} from "./model.ts";

/** The subject of the NOOP record that holds the highest id. Other registries take no action on NOOP records. */
export const MAX_ID_SUBJECT = "__chronik_max_id";

export function schemaKey(subject: string, version: number): string {
  return JSON.stringify({ keytype: "SCHEMA", subject, version, magic: 1 });
}

export function subjectKey(keytype: "CONFIG" | "MODE" | "DELETE_SUBJECT" | "NOOP", subject: string | null): string {
  return JSON.stringify({ keytype, subject, magic: 0 });
}

export function schemaRecord(stored: Omit<Version, "guid"> & { readonly guid: string | undefined }): LogRecord {
  const { subject, version, id, guid, deleted, ts } = stored;
  const schema = { ...writeSchema(stored), schemaType: stored.schemaType === "AVRO" ? undefined : stored.schemaType };
  return record(schemaKey(subject, version), { subject, version, id, guid, ...schema, deleted, ts });
}

/** Reads the value of a SCHEMA record. Confluent omits an empty text, such as that of a file with only comments. */
export function readVersion(subject: string, version: number, fields: Fields): Version {
  const written = readSchema(fields);
  const references = written.references.map((one) => ({ ...one, subject: one.subject.replace(/^:\.:/, "") }));
  const schema = references.length === 0 ? written : { ...written, references };
  const ownGuid = typeof fields.guid === "string" ? parseGuid(fields.guid) : undefined;
  // Confluent records the hash if it encrypts sensitive properties, because the GUID covers their plain text.
  const hash = typeof fields.md5 === "string" ? Buffer.from(fields.md5, "base64").toString("hex") : "";
  const ts = typeof fields.ts === "number" ? fields.ts : undefined;
  return {
    subject,
    version,
    id: readId(fields),
    guid: ownGuid ?? parseGuid(hash) ?? guidOf(written),
    fingerprint: fingerprintOf(schema),
    ts,
    isLegacy: ownGuid !== undefined && ts === undefined,
    deleted: fields.deleted === true,
    ...schema,
  };
}

export function readId({ id }: Fields): number {
  if (!isIntFrom(0, id)) throw new Error("its value has no valid id");
  return id;
}

/** Soft-deletes the versions of a subject up to and including `version`. */
export function deleteSubjectRecord(subject: string, version: number): LogRecord {
  return record(subjectKey("DELETE_SUBJECT", subject), { subject, version });
}

export function configRecord(subject: string | null, config: Config): LogRecord {
  return record(subjectKey("CONFIG", subject), { subject: subject ?? undefined, ...config });
}

export function modeRecord(subject: string | null, mode: Mode): LogRecord {
  return record(subjectKey("MODE", subject), { subject: subject ?? undefined, mode });
}

export function maxIdRecord(id: number): LogRecord {
  return record(subjectKey("NOOP", MAX_ID_SUBJECT), { id });
}

export function tombstone(key: string): LogRecord {
  return { key: Buffer.from(key), value: null };
}

function record(key: string, value: Fields): LogRecord {
  return { key: Buffer.from(key), value: Buffer.from(JSON.stringify(value)) };
}

export function textOf(bytes: Uint8Array | null): string | null {
  return bytes && Buffer.from(bytes.buffer, bytes.byteOffset, bytes.byteLength).toString();
}

/** Parses a key or value. The error does not quote the text, which could be anything that was sent to the topic. */
export function parseFields(text: string, part: "key" | "value"): Fields {
  let value: unknown;
  try {
    value = JSON.parse(text);
  } catch {
    throw new Error(`its ${part} is not valid JSON`);
  }
  if (!isFields(value)) throw new Error(`its ${part} is not a JSON object`);
  return value;
}
