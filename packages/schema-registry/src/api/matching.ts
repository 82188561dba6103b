/** Finds the version that a request's schema stands for. Each function prefers the last of the given versions. */
import { createHash } from "node:crypto";
import type { TextKind } from "../formats/tasks.ts";
import { type Metadata, versionPropertyOf, withVersionProperty } from "../state/metadata.ts";
import { fingerprintOf, type Schema, type Version } from "../state/model.ts";
import type { CheckedSchema } from "../state/schema-parser.ts";
import type { Call } from "./call.ts";
import { type Candidate, inherit, isEmpty, isNormalized, parseCandidate } from "./candidate.ts";
import { unlessInvalid } from "./versions.ts";

export interface Match {
  readonly stored: Version;
  /** Whether the schemas are equal and not just equivalent. Confluent's response then has no `ts` and `deleted`. */
  readonly isExact: boolean;
}

/** @throws InvalidSchemaError if the schema is invalid, unless a version has exactly its text. */
export function findMatch(call: Call, requested: Schema, versions: readonly Version[]): Match | undefined {
  if (isEmpty(requested)) return undefined;
  const verbatim = findEqual(requested, versions);
  if (verbatim && !isNormalized(call)) return { stored: verbatim, isExact: true };
  const parse = (): Candidate => parseCandidate(call, requested, false);
  const candidate = verbatim ? unlessInvalid(parse) : parse();
  const equal = candidate ? findEqual(candidate.schema, versions) : verbatim;
  const stored = equal ?? findEquivalent(call, candidate!, versions);
  return stored && { stored, isExact: equal !== undefined };
}

export function findEqual(schema: Schema, versions: readonly Version[]): Version | undefined {
  const similar = versions.filter((stored) => stored.schema === schema.schema);
  const fingerprint = similar.length > 0 && fingerprintOf(schema);
  return similar.findLast((stored) => stored.fingerprint === fingerprint);
}

/**
 * Finds a version that the format considers the same schema. A request without references may have them inlined.
 *
 * @param kind The text to compare.
 */
export function findEquivalent(
  call: Call,
  { schema, parsed }: Candidate,
  versions: readonly Version[],
  kind: TextKind = "identity",
): Version | undefined {
  const hasReferences = equalTo(schema.references);
  const hasRules = equalTo(schema.ruleSet);
  const hasMetadata = matchingMetadata(schema.metadata);
  const similar = versions.filter(
    (stored) =>
      stored.schemaType === schema.schemaType &&
      (schema.references.length === 0 || hasReferences(stored.references)) &&
      hasRules(stored.ruleSet) &&
      hasMetadata(stored),
  );
  return findSameText(call, parsed, similar, kind);
}

/**
 * Finds a legacy version by the rules under which it was registered, so that the same request still finds it: the order
 * of references does not count, nor do metadata and rules that the request lacks, and the global `normalize` applies.
 */
export function findLegacy(call: Call, requested: Schema, versions: readonly Version[]): Version | undefined {
  const legacy = versions.filter(({ isLegacy, schemaType }) => isLegacy && schemaType === requested.schemaType);
  if (legacy.length === 0 || isEmpty(requested)) return undefined;
  const inherited = inherit(call, requested);
  const [hasMetadata, hasRules] = (["metadata", "ruleSet"] as const).map((part) => {
    const accepted = [equalTo(requested[part]), equalTo(inherited[part])];
    const isAbsent = Object.keys(requested[part] ?? {}).length === 0;
    return (stored: Version) => isAbsent || accepted.some((isEqual) => isEqual(stored[part]));
  });
  const similar = legacy.filter((one) => hasSameReferences(one, requested) && hasMetadata!(one) && hasRules!(one));
  const verbatim = similar.findLast(({ schema }) => schema === requested.schema);
  const parsed = verbatim || similar.length === 0 ? undefined : unlessInvalid(() => parseAsStored(call, requested));
  if (!parsed) return verbatim;
  const normalize = isNormalized(call) || call.state.configs.get(null)?.normalize;
  // Normalizing a legacy Avro schema only sorted it, so the defaults 1 and 1.0 could make two versions.
  const normalized = requested.schemaType === "AVRO" ? "identity" : "normalized";
  const kind = requested.schemaType === "PROTOBUF" ? "identity" : normalize && normalized;
  return findSameText(call, parsed, similar, "text") ?? (kind ? findSameText(call, parsed, similar, kind) : undefined);
}

/** Finds a version that has the schema and its references, even if the schema would be invalid as a new one. */
export function findUnchanged(call: Call, requested: Schema, versions: readonly Version[]): Version | undefined {
  const similar = versions.filter(
    (one) => one.schemaType === requested.schemaType && hasSameReferences(one, requested),
  );
  const verbatim = similar.findLast(({ schema }) => schema === requested.schema);
  if (verbatim || similar.length === 0 || isEmpty(requested)) return verbatim;
  const find = (kind: TextKind): Version | undefined =>
    unlessInvalid(() => findSameText(call, parseAsStored(call, requested), similar, kind));
  return find("identity") ?? find("normalized");
}

/** Ignores their order. */
function hasSameReferences(one: Schema, other: Schema): boolean {
  return referenceSetDigestOf(one.references) === referenceSetDigestOf(other.references);
}

function parseAsStored(call: Call, requested: Schema): CheckedSchema {
  return call.parser.parse(requested, { isStored: true });
}

/** Finds a version that was not normalized for a request that asks for normalization. */
export function findUnnormalized(call: Call, requested: Schema, versions: readonly Version[]): Version | undefined {
  const candidate = parseCandidate(call, requested, false);
  if (!isNormalized(call)) return undefined;
  const usable = versions.filter((stored) => !hasMapEntries(stored));
  const stored = findEquivalent(call, candidate, usable, "normalized");
  if (stored || requested.schemaType !== "PROTOBUF") return stored;
  // Normalizing a descriptor drops its custom options, which the file that it was compiled from has.
  return findEquivalent(call, { ...candidate, parsed: parseAsStored(call, requested) }, usable);
}

/**
 * Finds a Protobuf version that Confluent normalized. It has the request's messages, indexes, fields and enum numbers,
 * but may have lost a default. Only a lookup accepts that, because a registration can store the exact schema.
 */
export function findLossy(call: Call, requested: Schema, versions: readonly Version[]): Version | undefined {
  if (requested.schemaType !== "PROTOBUF" || !isNormalized(call)) return undefined;
  const candidate = parseCandidate(call, requested, false);
  const usable = versions.filter((stored) => !hasMapEntries(stored));
  return unlessInvalid(() => {
    const lossy = { ...candidate.schema, schema: parseAsStored(call, requested).normalizeLossily() };
    return findEquivalent(call, { schema: lossy, parsed: parseAsStored(call, lossy) }, usable, "normalized");
  });
}

/**
 * Whether the message indexes of Confluent's Java serializer could select the wrong message of a version. If it asks
 * for normalization, it sends map entries as messages, but does not count them.
 */
export function shiftsIndexes(call: Call, requested: Schema, stored: Schema): boolean {
  return isNormalized(call) && hasMapEntries(requested) && hasMapEntries(stored);
}

function hasMapEntries({ schemaType, schema }: Schema): boolean {
  return schemaType === "PROTOBUF" && schema.includes("option map_entry = true;");
}

/** Skips versions with references that the client may not read, because a match would confirm a guess of their text. */
function findSameText(
  call: Call,
  parsed: CheckedSchema,
  versions: readonly Version[],
  kind: TextKind,
): Version | undefined {
  if (versions.length === 0) return undefined;
  const { parser } = call;
  const digest = parsed.digest(kind);
  const match = (stored: Version): Version | undefined =>
    call.mayReadReferences(stored) && parser.digestOf(stored, kind) === digest ? stored : undefined;
  return parser.map(versions.toReversed(), match, (found) => found !== undefined).at(-1);
}

/** Only one side needs `confluent:version`. If that is the request, it must be the number of the version. */
function matchingMetadata(metadata: Metadata | undefined): (stored: Version) => boolean {
  const wanted = versionPropertyOf(metadata);
  const isEqual = equalTo(metadata);
  return (stored) => {
    const hasNumber = versionPropertyOf(stored.metadata) !== undefined;
    if (hasNumber === (wanted !== undefined)) return isEqual(stored.metadata);
    if (hasNumber) return unnumberedDigestOf(stored.metadata!) === digestOf(metadata ?? {});
    return wanted === stored.version && unnumberedDigestOf(metadata!) === digestOf(stored.metadata ?? {});
  };
}

function equalTo(expected: object | undefined): (value: object | undefined) => boolean {
  return (value) => {
    if (value === expected || value === undefined || expected === undefined) return value === expected;
    return digestOf(value) === digestOf(expected);
  };
}

const digestOf = cachedDigest((value: object) => value);
const unnumberedDigestOf = cachedDigest((metadata: Metadata) => withVersionProperty(metadata, null));
const referenceSetDigestOf = cachedDigest((references: Schema["references"]) =>
  references.map((one) => JSON.stringify(one)).sort(),
);

/** Every attempt of a request compares every version, so each immutable value is converted to JSON only once. */
function cachedDigest<Value extends object>(convert: (value: Value) => object): (value: Value) => string {
  const digests = new WeakMap<Value, string>();
  return (value) =>
    digests.getOrInsertComputed(value, () =>
      createHash("sha256")
        .update(JSON.stringify(convert(value)))
        .digest("base64"),
    );
}
