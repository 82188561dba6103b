/** A schema that a client sends to register it, look it up or test its compatibility. */
import { isDeepStrictEqual } from "node:util";
import { InvalidSchemaError } from "../formats/format.ts";
import { LIMITS } from "../formats/limits.ts";
import { readInteger } from "../state/fields.ts";
import { mergeMetadata, mergeRuleSets } from "../state/metadata.ts";
import { type Reference, readSchema, type Schema } from "../state/model.ts";
import type { CheckedSchema } from "../state/schema-parser.ts";
import { type Call, readSubject } from "./call.ts";
import { isLarge } from "./large-turns.ts";
import { findVersion, LATEST } from "./versions.ts";

/** A request follows every reference of every schema that it references, on the thread that serves lookups. */
const INDIRECT_REFERENCES_MAX = 20_000;

export interface Candidate {
  /** The schema as it would be stored. */
  readonly schema: Schema;
  readonly parsed: CheckedSchema;
}

/** A request body. Only a registration uses `id` and `version`. */
export interface Submission {
  readonly requested: Schema;
  readonly id: number | undefined;
  readonly version: number | undefined;
}

/** Reads the request body, and checks that the client may read everything that its schema references. */
export function readSubmission(call: Call): Submission {
  const [id, version] = ["id", "version"].map((name) => readInteger(call.body[name], name));
  return { id, version, requested: readRequested(call) };
}

function readRequested(call: Call): Schema {
  const requested = readSchema(call.body);
  if (requested.references.length > LIMITS.references) {
    throw new InvalidSchemaError(`it has more than ${LIMITS.references} references`);
  }
  const latest = new Map<string, number>();
  const references = requested.references.map(({ name, subject: qualified, version }) => {
    const subject = readSubject(qualified);
    if (version !== LATEST) return { name, subject, version };
    const findLatest = () => findVersion(call.state, subject, LATEST, false)?.version ?? LATEST;
    return { name, subject, version: latest.getOrInsertComputed(subject, findLatest) };
  });
  const schema = { ...requested, references };
  call.authorizeReferences(schema, "the schema");
  checkIndirectReferences(call, schema);
  return schema;
}

/** A subject may keep the references that it already has, so that its stored versions are still found. */
function checkIndirectReferences({ state, subject }: Call, schema: Schema): void {
  if ((state.allReferences(schema)?.length ?? 0) - schema.references.length <= INDIRECT_REFERENCES_MAX) return;
  if (state.versions(subject!, true).some(({ references }) => isDeepStrictEqual(references, schema.references))) return;
  throw new InvalidSchemaError(`the schemas that it references have more than ${INDIRECT_REFERENCES_MAX} references`);
}

export function isEmpty({ schema }: Schema): boolean {
  return schema.trim() === "";
}

export function requireText(schema: Schema): void {
  if (isEmpty(schema)) throw new InvalidSchemaError("Empty schema");
  if (Buffer.byteLength(schema.schema) > LIMITS.schemaBytes) {
    throw new InvalidSchemaError(`it is larger than ${LIMITS.schemaBytes} bytes`);
  }
}

export function isNormalized(call: Call): boolean {
  return call.flag("normalize") || call.state.effectiveConfig(call.subject).normalize === true;
}

/**
 * Parses a schema, and converts it to the form in which it would be stored.
 *
 * @param isNew Whether it is meant as a new version, which cannot reference a deleted one.
 * @throws InvalidSchemaError
 */
export function parseCandidate(call: Call, requested: Schema, isNew: boolean): Candidate {
  const { state, subject, parser } = call;
  requireText(requested);
  const validate = isNew && state.effectiveConfig(subject).validateNewSchemas;
  const references = state.allReferences(requested);
  if (references === null) throw new InvalidSchemaError(`it references more than ${LIMITS.references} schemas`);
  const deleted =
    validate !== false && references.find(({ subject, version }) => state.version(subject, version)?.deleted);
  if (deleted) {
    throw new InvalidSchemaError(`the referenced version ${deleted.version} of '${deleted.subject}' was deleted`);
  }
  // In IMPORT mode, a compatibility check still treats an Avro schema as new.
  const isStored = state.effectiveMode(subject) === "IMPORT" && !(isNew && requested.schemaType === "AVRO");
  const parsed = parser.parse(requested, { isStored, validate });
  if (!isNormalized(call)) return { schema: { ...requested, schema: parsed.text }, parsed };
  const schema = { ...requested, schema: parsed.normalize(), references: normalizeReferences(requested.references) };
  return { schema, parsed: parser.parse(schema, { isStored: true }) };
}

/** Adds the metadata and rules of the subject's configuration and, if the schema has none, of its latest version. */
export function inherit({ state, subject }: Call, requested: Schema): Schema {
  const config = state.effectiveConfig(subject);
  const latest = findVersion(state, subject!, LATEST, false);
  return {
    ...requested,
    metadata: mergeMetadata(config.defaultMetadata, requested.metadata ?? latest?.metadata, config.overrideMetadata),
    ruleSet: mergeRuleSets(config.defaultRuleSet, requested.ruleSet ?? latest?.ruleSet, config.overrideRuleSet),
  };
}

/** A request without a schema takes the text of the latest version, which costs as much as sending it. */
export function inheritedTextLength({ state, subject, body: { schema } }: Call): number {
  if (subject === null || (typeof schema === "string" && schema.trim() !== "")) return 0;
  return findVersion(state, subject, LATEST, false)?.schema.length ?? 0;
}

/** Whether what even a small request can inherit makes it large. */
export function inheritsMuch({ state, subject }: Call): boolean {
  const latest = subject === null ? undefined : findVersion(state, subject, LATEST, false);
  return isLarge([state.effectiveConfig(subject), latest?.metadata, latest?.ruleSet, latest?.references]);
}

function normalizeReferences(references: readonly Reference[]): Reference[] {
  const distinct = new Map(references.map((reference) => [JSON.stringify(reference), reference]));
  return [...distinct.values()].sort(
    (a, b) => Number(a.subject > b.subject) - Number(a.subject < b.subject) || a.version - b.version,
  );
}
