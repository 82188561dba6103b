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
  readonly logicalTypes?: boolean;
}

interface PartEncoders {
  /** For JSON of unknown origin, in which a string for an Avro decimal is ambiguous. */
  readonly given: Encoder;
  /** For the decoded fields of `consume --json`, in which that string is always bytes. */
  readonly decoded: Encoder;
}

export type Encoders = ReadonlyMap<RecordPart, PartEncoders>;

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
  const encoders = new Map<RecordPart, PartEncoders>();
  for (const [part, { subject = `${topic}-${part}`, version = "latest", id, message }] of schemaChoices(flags)) {
    const schemaId = id ?? (await client.version(subject, version)).id;
    encoders.set(part, {
      given: await codec.encoder(schemaId, message, { logicalTypes: flags.logicalTypes ?? "auto" }),
      decoded: await codec.encoder(schemaId, message, { logicalTypes: flags.logicalTypes ?? false }),
    });
  }
  return encoders;
}

/**
 * Replaces the JSON in a record's key and value with its encoding. Null stays null.
 *
 * @param decodedParts The parts that were taken from `keyDecoded` or `valueDecoded`.
 * @throws BadInput
 */
export function encodeRecord(
  record: ProducedRecord,
  encoders: Encoders,
  decodedParts: readonly RecordPart[] = [],
): ProducedRecord {
  let result = record;
  for (const [part, { given, decoded }] of encoders) {
    const bytes = record[part];
    if (bytes === null) continue;
    const origin = `line ${record.line}: cannot encode the ${part}`;
    if (!isUtf8(bytes)) throw new BadInput(`${origin}: it is binary, not JSON`);
    try {
      // Consumers would prefer the schema id in a copied header to the new one.
      const headers = result.headers.filter(({ key }) => key !== schemaIdHeader(part));
      const encode = decodedParts.includes(part) ? decoded : given;
      result = { ...result, headers, [part]: encodeText(Buffer.from(bytes).toString(), encode, given) };
    } catch (error) {
      throw isSerdeError(error) ? new BadInput(`${origin}: ${error.message}`) : error;
    }
  }
  return result;
}

/** Also accepts a string without quotes, as in `--key alice`. A malformed object or array is never taken for one. */
function encodeText(text: string, encode: Encoder, encodeQuoted: Encoder): Uint8Array {
  try {
    return encode(text);
  } catch (error) {
    if (!isSerdeError(error) || /^\s*[{["\0]/.test(text)) throw error;
    try {
      return encodeQuoted(JSON.stringify(text));
    } catch (quoted) {
      // For text such as an impossible date, the first error only says that it is not JSON.
      if (isSerdeError(quoted) && error.message.startsWith("invalid JSON")) {
        error.message += ` (and as a string: ${quoted.message})`;
      }
      throw error;
    }
  }
}
