/** Parses schemas together with what they reference, and caches the results for stored schemas. */
import { createHash } from "node:crypto";
import { InvalidSchemaError, type ParsedSchema, type ReferencedSchema } from "../formats/format.ts";
import { LIMITS } from "../formats/limits.ts";
import { parseSchema } from "../formats/parse-schema.ts";
import type { Reference, Schema, Version } from "./model.ts";
import type { RegistryState } from "./registry-state.ts";

const CACHE_ENTRIES = 1000;
/** The total length of the texts from which the cached schemas were parsed. */
const CACHE_CHARACTERS = 16 * 1024 * 1024;
/** The maximum total length of the texts that one schema references. */
const REFERENCED_CHARACTERS = 4 * LIMITS.schemaBytes;

const parsers = new WeakMap<RegistryState, SchemaParser>();

/** Returns the parser for a state. It is replaced when a version is removed, which a cached schema might reference. */
export function parserOf(state: RegistryState): SchemaParser {
  let parser = parsers.get(state);
  if (parser?.removals !== state.removals) {
    parser = new SchemaParser(state);
    parsers.set(state, parser);
  }
  return parser;
}

class SchemaParser {
  readonly removals: number;
  readonly #state: RegistryState;
  /** By fingerprint, least recently used first. */
  readonly #cache = new Map<string, { readonly parsed: ParsedSchema; readonly size: number }>();
  /** Spares a lookup from parsing every version of its subject again. */
  readonly #digests = { plain: new WeakMap<Version, string>(), normalized: new WeakMap<Version, string>() };
  #size = 0;

  constructor(state: RegistryState) {
    this.#state = state;
    this.removals = state.removals;
  }

  /** @throws InvalidSchemaError */
  parse(schema: Schema): ParsedSchema {
    return this.#parse(schema).parsed;
  }

  /** @throws InvalidSchemaError, which is possible for a schema that another registry wrote. */
  parseStored(stored: Version): ParsedSchema {
    const cached = this.#cache.get(stored.fingerprint);
    const entry = cached ?? this.#parse(stored);
    this.#cache.delete(stored.fingerprint);
    this.#cache.set(stored.fingerprint, entry);
    if (!cached) this.#size += entry.size;
    for (const [fingerprint, { size }] of this.#cache) {
      if (this.#cache.size <= CACHE_ENTRIES && this.#size <= CACHE_CHARACTERS) break;
      this.#cache.delete(fingerprint);
      this.#size -= size;
    }
    return entry.parsed;
  }

  /**
   * Returns the versions that would be stored as `text` if they were registered now. Their own text can differ if
   * another registry wrote them, or if they were not normalized.
   */
  withText(versions: readonly Version[], text: string, normalize: boolean): Version[] {
    const digests = normalize ? this.#digests.normalized : this.#digests.plain;
    const wanted = digestOf(text);
    return versions.filter((stored) => {
      if (stored.schema === text) return true;
      try {
        if (!digests.has(stored)) {
          const parsed = this.parseStored(stored);
          digests.set(stored, digestOf(normalize ? parsed.normalize() : parsed.text));
        }
      } catch (error) {
        // An invalid schema equals no valid one.
        if (!(error instanceof InvalidSchemaError)) throw error;
      }
      return digests.get(stored) === wanted;
    });
  }

  #parse({ schemaType, schema, references }: Schema): { parsed: ParsedSchema; size: number } {
    /** Null while a version's own references are being resolved. */
    const resolved = new Map<Version, ReferencedSchema[] | null>();
    /** Formats count and parse each distinct object, so a schema that several others import must be one object. */
    const sources = new Map<string, ReferencedSchema>();
    let size = 0;
    const resolve = ({ name, subject, version }: Reference): ReferencedSchema => {
      const stored = this.#state.version(subject, version);
      const what = `version ${version} of subject '${subject}'`;
      if (stored === undefined) throw new InvalidSchemaError(`the referenced ${what} does not exist`);
      if (stored.schemaType !== schemaType) {
        throw new InvalidSchemaError(`the referenced ${what} has the type ${stored.schemaType}, not ${schemaType}`);
      }
      if (resolved.get(stored) === null) throw new InvalidSchemaError(`${what} is part of a reference cycle`);
      if (!resolved.has(stored)) {
        resolved.set(stored, null);
        size += stored.schema.length;
        if (resolved.size > LIMITS.references || size > REFERENCED_CHARACTERS) {
          throw new InvalidSchemaError(
            `a schema may reference at most ${LIMITS.references} schemas of ${REFERENCED_CHARACTERS} characters in total`,
          );
        }
        resolved.set(stored, stored.references.map(resolve));
      }
      const key = JSON.stringify([name, subject, version]);
      if (!sources.has(key)) sources.set(key, { name, text: stored.schema, references: resolved.get(stored)! });
      return sources.get(key)!;
    };
    const parsed = parseSchema(schemaType, { text: schema, references: references.map(resolve) });
    return { parsed, size: size + schema.length };
  }
}

function digestOf(text: string): string {
  return createHash("sha256").update(text).digest("base64");
}
