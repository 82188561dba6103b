/** Converts records to and from the JSON of the control routes, which carries bytes as base64. */
import type { DecodedRecord, RecordToProduce } from "../../types.ts";
import { encodeRecord, fieldsOf } from "../produce-records.ts";
import { storedRecord, withContents } from "../stored-record.ts";

type Base64 = string | null;

/** The JSON form of {@link withRawFields}. */
export interface JsonRecord extends Pick<DecodedRecord, "partition" | "offset" | "timestamp" | "key" | "value"> {
  readonly keyBytes: Base64;
  readonly valueBytes: Base64;
  readonly headerList: readonly { readonly key: string; readonly valueBytes: Base64 }[];
}

/** Makes the raw fields enumerable, so that they are serialized. */
export function withRawFields(record: DecodedRecord): DecodedRecord {
  const { keyBytes, valueBytes } = record;
  const headerList = record.headerList.map((header) => ({ ...header, valueBytes: header.valueBytes }));
  return { ...record, keyBytes, valueBytes, headerList };
}

export function recordFromJson({ partition, offset, timestamp, ...raw }: JsonRecord): DecodedRecord {
  const bytes = (base64: Base64) => (base64 === null ? null : Buffer.from(base64, "base64"));
  const headers = raw.headerList.map(({ key, valueBytes }) => ({ key, value: bytes(valueBytes) }));
  const stored = storedRecord(partition, {
    offset,
    timestamp,
    key: bytes(raw.keyBytes),
    value: bytes(raw.valueBytes),
    headers,
  });
  return withContents(stored, raw);
}

/** @throws ControlError if the record is invalid. */
export function recordToJson(record: RecordToProduce): object {
  const fields = fieldsOf(record);
  const { key, value, headers = [], timestamp } = encodeRecord(fields);
  const json = (bytes: Uint8Array | null) => bytes && { base64: bytes.toBase64() };
  const byName = new Map<string, unknown[]>();
  for (const header of headers) byName.getOrInsert(header.key, []).push(json(header.value));
  const { partition } = fields;
  return { key: json(key), value: json(value), headers: Object.fromEntries(byName), partition, timestamp };
}
