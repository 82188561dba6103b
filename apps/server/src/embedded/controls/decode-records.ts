import { describeSchemaId, type RecordCodec, type RecordPart, readFrame } from "@chronik/schema-registry/serde";
import type { DecodedRecord, StoredRecord } from "../types.ts";
import { ControlError, formatValue, invalid } from "./control-error.ts";
import type { LocalNodes } from "./local-nodes.ts";
import { withContents } from "./stored-record.ts";

export type DecodeRecords = (topic: string, records: StoredRecord[]) => Promise<DecodedRecord[]>;

/** Matches the strings and numbers in JSON text. */
const TOKEN = /"[^"\\]*(?:\\.[^"\\]*)*"|-?\d[\d.eE+-]*/g;

/**
 * Returns the function that applies the options `decode` and `logicalTypes` to the records of a topic.
 *
 * @throws ControlError if an option is invalid.
 */
export function decoderOf(
  nodes: LocalNodes,
  { decode = false, logicalTypes = false }: { readonly decode?: unknown; readonly logicalTypes?: unknown },
): DecodeRecords {
  if (typeof logicalTypes !== "boolean") {
    throw invalid(`logicalTypes must be true or false, not ${formatValue(logicalTypes)}`);
  }
  if (decode === false && logicalTypes) throw invalid("logicalTypes needs the option decode");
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
      for (const part of parts) contents[part] = await decodePart(codec, topic, record, part, logicalTypes);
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

async function decodePart(
  codec: RecordCodec,
  topic: string,
  record: StoredRecord,
  part: RecordPart,
  logicalTypes: boolean,
): Promise<unknown> {
  const headers = record.headerList.map(({ key, valueBytes }) => ({ key, value: valueBytes }));
  const frame = readFrame({ key: record.keyBytes, value: record.valueBytes, headers }, part);
  if (frame === null) return record[part];
  const subject = `${topic}-${part}`;
  const { json, schemaType } = await codec.decode(frame, { logicalTypes, subject }).catch(({ message }: Error) => {
    const where = `${topic}-${record.partition} offset ${record.offset} (schema ${describeSchemaId(frame.schema)})`;
    throw new ControlError("REFUSED", `cannot decode the ${part} at ${where}: ${message}`);
  });
  const hasDecimals = logicalTypes && schemaType === "AVRO";
  const isRounded = (token: string): boolean => {
    if (/^-?\d+$/.test(token)) return !Number.isSafeInteger(Number(token));
    return (
      hasDecimals && !token.startsWith('"') && significantDigits(token) !== significantDigits(String(Number(token)))
    );
  };
  return JSON.parse(json.replace(TOKEN, (token) => (isRounded(token) ? `"${token}"` : token)));
}

function significantDigits(number: string): string {
  return /[1-9](?:\d*[1-9])?/.exec(number.replace(/e.*|\./gi, ""))?.[0] ?? "";
}
