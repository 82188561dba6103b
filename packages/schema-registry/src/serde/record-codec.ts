import {
  type DecodeOptions,
  type EncodeOptions,
  InvalidSchemaError,
  type ParsedSchema,
  type SchemaSource,
  type SchemaType,
} from "../formats/format.ts";
import { LIMITS } from "../formats/limits.ts";
import { parseSchema } from "../formats/parse-schema.ts";
import { describeSchemaId, type Frame, type SchemaId, writeFrame } from "./framing.ts";
import type { RegistryClient, Schema } from "./registry-client.ts";
import { collectUnits, requireSameUnits, type Units } from "./units.ts";

/** A key or value that {@link RecordCodec.decode} has converted to JSON text. */
export interface Decoded {
  readonly schemaType: SchemaType;
  /** The data as JSON text, in which 64-bit integers keep all their digits. */
  readonly json: string;
  /** The full name of the message. Only for Protobuf. */
  readonly message?: string;
}

/**
 * Converts JSON text to a key or value with a schema id.
 *
 * @throws InvalidDataError
 */
export type Encoder = (json: string) => Uint8Array;

/**
 * An {@link Encoder} that takes the Protobuf message with each value. Other formats ignore it.
 *
 * @throws InvalidDataError also if the schema has no such message.
 */
export type MessageEncoder = (json: string, message: string | undefined) => Uint8Array;

interface InSubject {
  /** Selects the schema if a faulty registry has given its id to different schemas in different subjects. */
  readonly subject?: string | undefined;
}

interface LoadedSchema {
  readonly schemaType: SchemaType;
  readonly parsed: ParsedSchema;
}

const MAX_CACHED_SCHEMAS = 1000;
/** How long a failure is cached, so that the records of an unknown schema do not each cause a request. */
const RETRY_AFTER_MS = 10_000;

/**
 * Converts between JSON text and encoded keys or values. It fetches the schemas from a registry, and caches them.
 *
 * If a faulty registry has given one id to different schemas, the option `subject` of each method selects the schema.
 */
export class RecordCodec {
  readonly #client: RegistryClient;
  readonly #onAmbiguity: ((warning: string) => void) | undefined;
  readonly #cache = new Map<string, { readonly schema: Promise<LoadedSchema>; expiresAt: number }>();

  /** @param options.onAmbiguity Called for a schema whose references other clients may resolve differently. */
  constructor(client: RegistryClient, options: { readonly onAmbiguity?: (warning: string) => void } = {}) {
    this.#onAmbiguity = options.onAmbiguity;
    this.#client = client;
  }

  /**
   * Converts a key or value, as `readFrame` returns it, to JSON text.
   *
   * @throws RegistryError if the schema cannot be fetched, InvalidSchemaError if it cannot be parsed, or
   *   InvalidDataError if the data does not match it, or if the JSON would omit data and there is no `onLoss`.
   */
  async decode({ schema, payload }: Frame, options?: DecodeOptions & InSubject): Promise<Decoded> {
    const { schemaType, parsed } = await this.#cached(schema, options?.subject);
    const json = parsed.decode(payload, options);
    return { schemaType, json, ...(parsed.messageOf && { message: parsed.messageOf(payload) }) };
  }

  /**
   * Returns a function that converts JSON text to a key or value of the schema with this id.
   *
   * @param message The Protobuf message to encode. Default: the first one.
   */
  async encoder(id: number, message?: string, options?: EncodeOptions & InSubject): Promise<Encoder> {
    const { schemaType, parsed } = await this.#cached({ id }, options?.subject);
    if (message !== undefined && schemaType !== "PROTOBUF") {
      throw new InvalidSchemaError(`only Protobuf has message names, but the schema with id ${id} is ${schemaType}`);
    }
    return (json) => writeFrame(id, parsed.encode(json, message, options));
  }

  /**
   * Returns an encoder for the results of {@link decode}, which can be different Protobuf messages of one schema. Use
   * it to convert records to another schema.
   */
  async messageEncoder(id: number, options?: EncodeOptions & InSubject): Promise<MessageEncoder> {
    const { parsed } = await this.#cached({ id }, options?.subject);
    return (json, message) => writeFrame(id, parsed.encode(json, message, options));
  }

  /**
   * Returns a check for a payload of this schema that was encoded from decoded JSON. It throws an `InvalidDataError` if
   * a value has changed its meaning, because the JSON had it in another unit.
   */
  async unitChecker(id: number, options?: InSubject): Promise<(payload: Uint8Array, source: Units) => void> {
    const { parsed } = await this.#cached({ id }, options?.subject);
    return (payload, source) => {
      const { units, onUnit } = collectUnits();
      parsed.decode(payload, { onUnit });
      requireSameUnits(source, units);
    };
  }

  /** Parses a schema, which need not be registered, with the references that it has in the registry. */
  async parse(schema: Schema): Promise<ParsedSchema> {
    return parseSchema(schema.schemaType, await this.#resolve(schema, new Map()));
  }

  #cached(id: SchemaId, subject: string | undefined): Promise<LoadedSchema> {
    const key = `${describeSchemaId(id)} ${subject ?? ""}`;
    const cached = this.#cache.get(key);
    if (cached !== undefined && Date.now() < cached.expiresAt) return cached.schema;
    const entry = { schema: this.#load(id, subject), expiresAt: Number.POSITIVE_INFINITY };
    entry.schema.catch(() => {
      entry.expiresAt = Date.now() + RETRY_AFTER_MS;
    });
    this.#cache.set(key, entry);
    if (this.#cache.size > MAX_CACHED_SCHEMAS) this.#cache.delete(this.#cache.keys().next().value!);
    return entry.schema;
  }

  async #load(id: SchemaId, subject: string | undefined): Promise<LoadedSchema> {
    const schema = await this.#client.schema(id, subject);
    const aliases: string[] = [];
    const source = await this.#resolve(schema, new Map(), aliases);
    const parsed = parseSchema(schema.schemaType, { ...source, isStored: true });
    const ambiguity = aliases.length > 0 ? `the alias ${JSON.stringify(aliases[0])}` : findConflict(source, parsed);
    if (ambiguity !== undefined) {
      this.#onAmbiguity?.(
        `the schema with ${describeSchemaId(id)} references ${ambiguity}, ` +
          "so other clients may read and write its records differently; register a version that avoids this",
      );
    }
    return { schemaType: schema.schemaType, parsed };
  }

  /**
   * @param visited The versions that were fetched. The value is null while a version's own references are resolved.
   * @param aliases Collects the referenced subjects that are aliases.
   */
  async #resolve(
    schema: Schema & InSubject,
    visited: Map<string, SchemaSource | null>,
    aliases: string[] = [],
  ): Promise<SchemaSource> {
    const references = [];
    // In Confluent, an unqualified reference is in the context of the schema that has it.
    const context = /^:\.[^:]+:/.exec(schema.subject ?? "")?.[0] ?? "";
    for (const { name, subject: written, version } of schema.references) {
      const subject = written.startsWith(":.") ? written : context + written;
      const key = `version ${version} of ${subject}`;
      let source = visited.get(key);
      if (source === null) throw new InvalidSchemaError(`${key} references itself`);
      if (source === undefined) {
        if (visited.size >= LIMITS.references) {
          throw new InvalidSchemaError(`the schema has more than ${LIMITS.references} references`);
        }
        visited.set(key, null);
        const referenced = await this.#client.referenced({ subject, version }, () => aliases.push(subject));
        source = await this.#resolve(referenced, visited, aliases);
        visited.set(key, source);
      }
      references.push({ name, ...source, isStored: true });
    }
    return { text: schema.schema, references };
  }
}

/** Describes a name that stands for different texts or types among the direct and indirect references. */
function findConflict(root: SchemaSource, parsed: ParsedSchema): string | undefined {
  const texts = new Map<string, string>();
  const lists = new Set([root.references]);
  for (const list of lists) {
    for (const { name, text, references } of list) {
      if ((texts.get(name) ?? text) !== text) return `two schemas named ${JSON.stringify(name)}`;
      texts.set(name, text);
      lists.add(references);
    }
  }
  const type = parsed.findDuplicateType?.();
  return type && `two declarations of ${JSON.stringify(type)}`;
}
