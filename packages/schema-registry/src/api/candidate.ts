/** A schema that a client sends to register it, look it up or test its compatibility. */
import { RegistryError } from "../errors.ts";
import { LIMITS } from "../formats/limits.ts";
import type { TextKind } from "../formats/tasks.ts";
import {
  canonicalize,
  type Fields,
  invalidSchema,
  isFields,
  type Reference,
  readSchema,
  type Schema,
  type Version,
} from "../state/model.ts";
import type { RegistryState } from "../state/registry-state.ts";
import type { CheckedSchema, SchemaParser } from "../state/schema-parser.ts";
import { type Call, readSubject } from "./call.ts";

export interface Candidate {
  /** The schema as the client sent it. */
  readonly requested: Schema;
  /** The schema as it would be stored. */
  readonly schema: Schema;
  readonly parsed: CheckedSchema;
  readonly normalize: boolean;
}

/** Reads the schema in the request body, and checks that the client may read everything that it references. */
export async function readCandidate(call: Call): Promise<Schema> {
  const schema = readSchema(call.body);
  if (Buffer.byteLength(schema.schema) > LIMITS.schemaBytes) {
    throw invalidSchema(`it is larger than ${LIMITS.schemaBytes} bytes`);
  }
  if (schema.references.length > LIMITS.references) {
    throw invalidSchema(`it has more than ${LIMITS.references} references`);
  }
  const direct = schema.references.map((reference) => ({ ...reference, subject: readSubject(reference.subject) }));
  await call.authorize("read", [...new Set(direct.map(({ subject }) => subject))]);
  const references = direct.map((reference) => pinLatest(call.state, reference));
  const indirect = indirectReferences(call.state, references);
  if ((await call.readable(indirect)).length < indirect.length) {
    throw new RegistryError("forbidden", "User is denied operation read on a subject that is referenced indirectly");
  }
  return { ...schema, references };
}

/** Replaces the version -1 with the subject's latest version. */
function pinLatest(state: RegistryState, reference: Reference): Reference {
  const latest = reference.version === -1 ? state.versions(reference.subject, false).at(-1) : undefined;
  return latest ? { ...reference, version: latest.version } : reference;
}

function indirectReferences(state: RegistryState, references: readonly Reference[]): Reference[] {
  const find = ({ subject, version }: Reference): Version | undefined => state.version(subject, version);
  const indirect: Reference[] = [];
  const visited = new Set(references.map(find));
  for (const stored of visited) {
    for (const reference of stored?.references ?? []) {
      indirect.push(reference);
      visited.add(find(reference));
    }
  }
  return indirect;
}

/** Parses a schema, and completes it from the subject's configuration and latest version. */
export function resolveCandidate({ state, subject, query, parser }: Call, requested: Schema): Candidate {
  const config = state.effectiveConfig(subject);
  const normalize = query.get("normalize")?.toLowerCase() === "true" || config.normalize === true;
  const isImport = state.effectiveMode(subject) === "IMPORT";
  const parsed = parser.parse(requested, isImport);
  const schema = {
    ...requested,
    schema: normalize ? parsed.normalize() : parsed.text,
    references: normalize ? sortReferences(requested.references) : requested.references,
  };
  // An import reproduces another registry's schemas, so nothing is added to them.
  if (isImport) return { requested, schema, parsed, normalize };
  const latest = state.versions(subject!, false).at(-1);
  const metadata = merge([config.defaultMetadata, requested.metadata ?? latest?.metadata, config.overrideMetadata]);
  const ruleSet = merge([config.defaultRuleSet, requested.ruleSet ?? latest?.ruleSet, config.overrideRuleSet]);
  return { requested, schema: { ...schema, metadata, ruleSet }, parsed, normalize };
}

/** Returns the latest of the versions that equals the candidate. Metadata and rules count if the client sent them. */
export function findVersion(
  parser: SchemaParser,
  { requested, schema, parsed, normalize }: Candidate,
  versions: readonly Version[],
): Version | undefined {
  const isEqual = (a: unknown, b: unknown): boolean => JSON.stringify(a) === JSON.stringify(b);
  const matches = (stored: Version, part: "metadata" | "ruleSet"): boolean =>
    !requested[part] || isEqual(stored[part], requested[part]) || isEqual(stored[part], schema[part]);
  const similar = versions.filter(
    (stored) =>
      stored.schemaType === schema.schemaType &&
      isEqual(sortReferences(stored.references), sortReferences(schema.references)) &&
      matches(stored, "metadata") &&
      matches(stored, "ruleSet"),
  );
  // A stored text can differ if another registry wrote it, or if it was not normalized.
  const withSame = (kind: TextKind): Version | undefined => {
    const digests = parser.map(similar, (stored) => parser.digestOf(stored, kind));
    return similar.findLast((_, index) => digests[index] === parsed.digest(kind));
  };
  return (
    similar.findLast((stored) => stored.schema === schema.schema) ??
    withSame(normalize ? "normalized" : "text") ??
    withSame("identity")
  );
}

function sortReferences(references: readonly Reference[]): Reference[] {
  return references.toSorted((a, b) => Number(a.name > b.name) - Number(a.name < b.name));
}

/** Merges metadata or rule sets. A later layer replaces the properties, tags and rules that have the same name. */
function merge(layers: readonly (Fields | undefined)[]): Fields | undefined {
  const nameOf = (element: unknown): unknown => (isFields(element) ? (element.name ?? element) : element);
  const merged = new Map<string, unknown>();
  for (const [name, value] of layers.flatMap((layer) => Object.entries(layer ?? {}))) {
    const earlier = merged.get(name);
    if (Array.isArray(earlier) && Array.isArray(value)) {
      const replaced = new Set(value.map(nameOf));
      merged.set(name, [...earlier.filter((element) => !replaced.has(nameOf(element))), ...value]);
    } else {
      merged.set(name, isFields(earlier) && isFields(value) ? { ...earlier, ...value } : value);
    }
  }
  return canonicalize(Object.fromEntries(merged));
}
