import type { ConsumedRecord } from "@chronik/client";
import {
  collectUnits,
  type Decoded,
  type DecodeOptions,
  describeSchemaId,
  type RecordPart,
  readFrame,
  type SchemaId,
  type Units,
} from "@chronik/schema-registry/serde";
import { isExpected, note } from "../note.ts";
import { isSerdeError, type Registry } from "../schemas/open-registry.ts";

/** The result for a key or value that has a schema id. If only a part was decoded, it has both `json` and `error`. */
export type Decoding = { readonly schema: SchemaId } & (
  | (Decoded & { readonly units?: Units })
  | { readonly error: string; readonly json?: string }
);

export interface PrintedRecord extends ConsumedRecord {
  readonly decoded?: { readonly [Part in RecordPart]?: Decoding };
}

/** Further failures are only counted, since every record of a topic may fail for its own reason. */
const NOTES_MAX = 5;
/** Maximum number of omissions that the error of one key or value lists. */
const LOSSES_MAX = 20;

/** Decodes the keys and values that have a schema id, and reports those that it cannot decode in full. */
export class RecordDecoder {
  readonly #parts: readonly RecordPart[];
  readonly #options: DecodeOptions;
  readonly #findRegistry: () => Promise<Registry | null>;
  #registry: Promise<Registry | null> | undefined;
  readonly #reasons = new Set<string>();
  /** Number of records with a key or value that could not be decoded. */
  failed = 0;

  /** @param findRegistry Called at the first schema id. If it resolves to null, nothing is decoded. */
  constructor(parts: readonly RecordPart[], options: DecodeOptions, findRegistry: () => Promise<Registry | null>) {
    this.#parts = parts;
    this.#options = options;
    this.#findRegistry = findRegistry;
  }

  async decode(records: readonly ConsumedRecord[]): Promise<PrintedRecord[]> {
    const results: PrintedRecord[] = [];
    for (const record of records) {
      const decoded: { [Part in RecordPart]?: Decoding } = {};
      for (const part of this.#parts) {
        const decoding = await this.#decodePart(record, part);
        if (decoding !== null) decoded[part] = decoding;
      }
      if (Object.values(decoded).some((each) => "error" in each)) this.failed++;
      results.push({ ...record, decoded });
    }
    return results;
  }

  async #decodePart(record: ConsumedRecord, part: RecordPart): Promise<Decoding | null> {
    const frame = readFrame(record, part);
    if (frame === null) return null;
    const { schema } = frame;
    const where = (): string =>
      `${part} at ${record.topic}-${record.partition} offset ${record.offset} (schema ${describeSchemaId(schema)})`;
    const fail = (error: string): Decoding => {
      if (addReason(this.#reasons, error)) note(`cannot decode the ${where()}: ${error}`);
      return { schema, error };
    };
    const losses = new Set<string>();
    const onLoss = (loss: string): void => {
      losses.add(losses.size < LOSSES_MAX || losses.has(loss) ? loss : "more data");
    };
    try {
      this.#registry ??= this.#findRegistry();
      const registry = await this.#registry;
      if (registry === null) return null;
      // If a migrated registry gave one id to different schemas and this subject lacks the id, the first one applies.
      const subject = `${record.topic}-${part}`;
      const { units, onUnit } = collectUnits();
      const options = { ...this.#options, onLoss, onUnit, subject };
      const decoded = await registry.codec.decode(frame, options);
      if (losses.size === 0) return { schema, units, ...decoded };
      return { ...fail(`the JSON omits ${[...losses].join("; ")}`), json: decoded.json };
    } catch (error) {
      if (!isSerdeError(error) && !isExpected(error as Error)) throw error;
      return fail((error as Error).message);
    }
  }
}

/** Returns false if the reason is known, or if enough have been reported. */
function addReason(reported: Set<string>, reason: string): boolean {
  if (reported.size === NOTES_MAX || reported.has(reason)) return false;
  reported.add(reason);
  return true;
}
