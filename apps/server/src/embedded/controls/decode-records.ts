import { describeSchemaId, type RecordCodec, type RecordPart, readFrame } from "@chronik/schema-registry/serde";
import type { DecodedRecord, StoredRecord } from "../types.ts";
import { ControlError, formatValue, invalid } from "./control-error.ts";
import type { LocalNodes } from "./local-nodes.ts";
import { withContents } from "./stored-record.ts";

export type DecodeRecords = (topic: string, records: StoredRecord[]) => Promise<DecodedRecord[]>;

/** Matches the strings and numbers in JSON text. */
const TOKEN = /"[^"\\]*(?:\\.[^"\\]*)*"|-?\d[\d.eE+-]*/g;

/**
 * Returns the function that applies the option `decode` to the records of a topic.
 *
 * @throws ControlError if the option is invalid.
 */
export function decoderOf(nodes: LocalNodes, decode: unknown = false): DecodeRecords {
  if (decode === false) return async (_, records) => records;
  if (decode !== true && decode !== "key" && decode !== "value") {
    throw invalid(`decode must be true, false, "key" or "value", not ${formatValue(decode)}`);
  }
  const parts: readonly RecordPart[] = decode === true ? ["key", "value"] : [decode];
  return async (topic, records) => {
    const codec = await codecOf(nodes);
    const decoded: DecodedRecord[] = [];
    for (const record of records) {
      const contents: Record<RecordPart, unknown> = { key: record.key, value: record.value };
      for (const part of parts) contents[part] = await decodePart(codec, topic, record, part);
      decoded.push(withContents(record, contents));
    }
    return decoded;
  };
}

async function codecOf({ registry }: LocalNodes): Promise<RecordCodec> {
  if (registry === undefined) throw invalid("decode needs a running node that was started with schemaRegistry: true");
  const { RecordCodec, RegistryClient } = await import("@chronik/schema-registry/serde");
  return new RecordCodec(new RegistryClient((request) => registry.request(request, "node")));
}

async function decodePart(codec: RecordCodec, topic: string, record: StoredRecord, part: RecordPart): Promise<unknown> {
  const headers = record.headerList.map(({ key, valueBytes }) => ({ key, value: valueBytes }));
  const frame = readFrame({ key: record.keyBytes, value: record.valueBytes, headers }, part);
  if (frame === null) return record[part];
  const { json } = await codec.decode(frame).catch(({ message }: Error) => {
    const where = `${topic}-${record.partition} offset ${record.offset} (schema ${describeSchemaId(frame.schema)})`;
    throw new ControlError("REFUSED", `cannot decode the ${part} at ${where}: ${message}`);
  });
  const isRounded = (token: string) => /^-?\d+$/.test(token) && !Number.isSafeInteger(Number(token));
  return JSON.parse(json.replace(TOKEN, (token) => (isRounded(token) ? `"${token}"` : token)));
}
