/** Applies a subject's compatibility level. The rules for a pair of schemas belong to their format. */
import { InvalidSchemaError } from "../formats/format.ts";
import type { Fields } from "../state/fields.ts";
import { propertyOf } from "../state/metadata.ts";
import { invalidSchema, isKnownType, type Schema, type Version } from "../state/model.ts";
import type { Call } from "./call.ts";
import { type Candidate, parseCandidate, readSubmission } from "./candidate.ts";
import { findUnchanged } from "./matching.ts";
import { findVersion, LATEST, readVersionNumber, unlessInvalid, versionNotFound } from "./versions.ts";

const MAX_REASONS = 100;

/** With `verbose=true`, an invalid schema is reported as incompatible. */
export function testCompatibility(call: Call): Fields {
  const isVerbose = call.flag("verbose");
  try {
    const { requested } = readSubmission(call);
    const versions = selectVersions(call);
    const candidate = parseTested(call, requested);
    const reasons = candidate ? findIncompatibilities(call, candidate, versions) : [];
    return { is_compatible: reasons.length === 0, messages: isVerbose ? reasons : undefined };
  } catch (error) {
    if (!isVerbose || !(error instanceof InvalidSchemaError)) throw error;
    return { is_compatible: false, messages: [invalidSchema(error.message).message] };
  }
}

/**
 * A schema that the subject already has is never invalid. Returns undefined for such a schema if it cannot be parsed,
 * because it then conflicts with nothing.
 */
function parseTested(call: Call, requested: Schema): Candidate | undefined {
  try {
    return parseCandidate(call, requested, true);
  } catch (error) {
    if (!(error instanceof InvalidSchemaError)) throw error;
    const stored = findUnchanged(call, requested, call.state.versions(call.subject!, false));
    if (!stored) throw error;
    return unlessInvalid(() => ({ schema: requested, parsed: call.parser.parseStored(stored) }));
  }
}

function selectVersions({ state, subject, selector }: Call): Version[] {
  if (selector === "") return state.versions(subject!, false);
  const number = readVersionNumber(selector);
  const stored = findVersion(state, subject!, number, false);
  if (stored) return [stored];
  // A first version is compatible with the latest one. An unknown subject is not reported as such.
  if (number === LATEST) return [];
  throw versionNotFound(number);
}

/**
 * Returns the reasons why the candidate may not follow `versions`, for the latest version that it conflicts with. A
 * version that this registry cannot parse conflicts with nothing, because it would otherwise block its subject.
 */
export function findIncompatibilities(
  call: Call,
  { schema, parsed }: Candidate,
  versions: readonly Version[],
): string[] {
  const { state, subject, parser } = call;
  const { compatibilityLevel: level, compatibilityPolicy, compatibilityGroup: group } = state.effectiveConfig(subject);
  if (level === "NONE") return [];
  const peers = versions.filter(
    ({ metadata }) => !group || propertyOf(metadata, group) === propertyOf(schema.metadata, group),
  );
  const compare = (stored: Version): string[] => {
    const { version, schemaType } = stored;
    if (schemaType !== schema.schemaType && isKnownType(schemaType)) {
      return [`The new schema has the type ${schema.schemaType}, but version ${version} has the type ${schemaType}`];
    }
    // Both the reasons and the verdict depend on the referenced schemas.
    call.authorizeReferences(stored, `version ${version}`);
    const earlier = unlessInvalid(() => parser.parseStored(stored));
    if (earlier === undefined) return [];
    const backward = level.startsWith("FORWARD") ? [] : parsed.incompatibilities(earlier, compatibilityPolicy);
    const forward = level.startsWith("BACKWARD") ? [] : earlier.incompatibilities(parsed, compatibilityPolicy);
    return [
      ...backward.map((reason) => `The new schema cannot read data written with version ${version}: ${reason}`),
      ...forward.map((reason) => `Version ${version} cannot read data written with the new schema: ${reason}`),
    ];
  };
  const compared = peers.slice(level.endsWith("_TRANSITIVE") ? 0 : -1).reverse();
  const results = parser.map(compared, compare, (reasons) => reasons.length > 0);
  return results.at(-1)?.slice(0, MAX_REASONS) ?? [];
}
