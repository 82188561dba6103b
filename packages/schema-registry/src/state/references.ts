/** Collects the texts that a schema references. */
import { createHash } from "node:crypto";
import { InvalidSchemaError, type ReferencedSchema, type SchemaRules } from "../formats/format.ts";
import { LIMITS } from "../formats/limits.ts";
import type { TaskSchema } from "../formats/tasks.ts";
import { isKnownType, type Reference, type Schema, type Version } from "./model.ts";
import type { RegistryState } from "./registry-state.ts";

/** The maximum total length of the texts that one schema references. */
const REFERENCED_CHARACTERS = 4 * LIMITS.schemaBytes;

/**
 * @param fingerprint Identifies the schema's type, text and direct references.
 * @throws InvalidSchemaError if a reference is missing, is part of a cycle or exceeds a limit.
 */
export function resolveReferences(
  state: RegistryState,
  { schemaType, schema, references }: Schema,
  fingerprint: string,
  { isStored = false, validate }: SchemaRules,
): TaskSchema {
  if (!isKnownType(schemaType)) throw new InvalidSchemaError(`"schemaType" must be AVRO, PROTOBUF or JSON`);
  /** Null while a version's own references are being resolved. */
  const resolved = new Map<Version, ReferencedSchema[] | null>();
  /** Formats count and parse each distinct object, so a schema that several others import must be one object. */
  const sources = new Map<string, ReferencedSchema>();
  /** A version can be deleted and replaced, so the key covers what the references mean now. */
  const key = createHash("sha256").update(`${isStored} ${validate} ${fingerprint}`);
  let size = 0;
  const resolve = ({ name, subject, version }: Reference): ReferencedSchema => {
    const stored = state.version(subject, version);
    const what = `version ${version} of subject '${subject}'`;
    if (stored === undefined) throw new InvalidSchemaError(`the referenced ${what} does not exist`);
    if (stored.schemaType !== schemaType) {
      throw new InvalidSchemaError(`the referenced ${what} has the type ${stored.schemaType}, not ${schemaType}`);
    }
    if (resolved.get(stored) === null) throw new InvalidSchemaError(`${what} is part of a reference cycle`);
    if (!resolved.has(stored)) {
      resolved.set(stored, null);
      key.update(stored.fingerprint);
      size += stored.schema.length;
      if (resolved.size > LIMITS.references || size > REFERENCED_CHARACTERS) {
        throw new InvalidSchemaError(
          `a schema may reference at most ${LIMITS.references} schemas of ${REFERENCED_CHARACTERS} characters in total`,
        );
      }
      resolved.set(stored, stored.references.map(resolve));
    }
    const id = JSON.stringify([name, subject, version]);
    if (!sources.has(id)) {
      sources.set(id, { name, text: stored.schema, references: resolved.get(stored)!, isStored: true });
    }
    return sources.get(id)!;
  };
  const source = { text: schema, references: references.map(resolve), isStored, validate };
  return { key: key.digest("base64"), type: schemaType, source, characters: size + schema.length };
}
