import { isUtf8 } from "node:buffer";
import type { ProducedRecord } from "@chronik/client";
import { type Encoder, type RecordPart, schemaIdHeader, type Version } from "@chronik/schema-registry/serde";
import { isSerdeError, type Registry } from "../schemas/open-registry.ts";
import { BadInput } from "./bad-input.ts";

export interface EncodeFlags {
  readonly encode?: true;
  readonly subject?: string;
  readonly schemaVersion?: Version;
  readonly schemaId?: number;
  readonly message?: string;
  readonly encodeKey?: true;
  readonly keySubject?: string;
  readonly keySchemaVersion?: Version;
  readonly keySchemaId?: number;
  readonly keyMessage?: string;
}

export type Encoders = ReadonlyMap<RecordPart, Encoder>;

/** Returns the parts that the flags ask to encode, with the choice of the schema for each. */
export function schemaChoices(flags: EncodeFlags) {
  const { encode, subject, schemaVersion, schemaId, message } = flags;
  const { encodeKey, keySubject, keySchemaVersion, keySchemaId, keyMessage } = flags;
  const choices = new Map([
    ["key", { isOn: encodeKey, subject: keySubject, version: keySchemaVersion, id: keySchemaId, message: keyMessage }],
    ["value", { isOn: encode, subject, version: schemaVersion, id: schemaId, message }],
  ] as const);
  return new Map([...choices].filter(([, choice]) => Object.values(choice).some((each) => each !== undefined)));
}

/** Fetches the schemas that the flags select. */
export async function loadEncoders({ client, codec }: Registry, topic: string, flags: EncodeFlags): Promise<Encoders> {
  const encoders = new Map<RecordPart, Encoder>();
  for (const [part, { subject = `${topic}-${part}`, version = "latest", id, message }] of schemaChoices(flags)) {
    encoders.set(part, await codec.encoder(id ?? (await client.version(subject, version)).id, message));
  }
  return encoders;
}

/**
 * Replaces the JSON in a record's key and value with its encoding. Null stays null.
 *
 * @throws BadInput
 */
export function encodeRecord(record: ProducedRecord, encoders: Encoders): ProducedRecord {
  let result = record;
  for (const [part, encode] of encoders) {
    const bytes = record[part];
    if (bytes === null) continue;
    const origin = `line ${record.line}: cannot encode the ${part}`;
    if (!isUtf8(bytes)) throw new BadInput(`${origin}: it is binary, not JSON`);
    try {
      // Consumers would prefer the schema id in a copied header to the new one.
      const headers = result.headers.filter(({ key }) => key !== schemaIdHeader(part));
      result = { ...result, headers, [part]: encodeText(Buffer.from(bytes).toString(), encode) };
    } catch (error) {
      throw isSerdeError(error) ? new BadInput(`${origin}: ${error.message}`) : error;
    }
  }
  return result;
}

/** Also accepts a string without quotes, as in `--key alice`. A malformed object or array is never taken for one. */
function encodeText(text: string, encode: Encoder): Uint8Array {
  try {
    return encode(text);
  } catch (error) {
    if (!isSerdeError(error) || /^\s*[{["\0]/.test(text)) throw error;
    try {
      return encode(JSON.stringify(text));
    } catch {
      throw error;
    }
  }
}
