/** Applies a subject's compatibility level. The rules for a pair of schemas belong to their format. */
import { InvalidSchemaError } from "../formats/format.ts";
import { type Fields, propertyOf, type Version } from "../state/model.ts";
import type { CheckedSchema, SchemaParser } from "../state/schema-parser.ts";
import type { Call } from "./call.ts";
import { type Candidate, readCandidate, resolveCandidate } from "./candidate.ts";
import { isLatest, readVersionNumber, versionNotFound } from "./versions.ts";

const MAX_REASONS = 100;

export async function testCompatibility(call: Call): Promise<Fields> {
  const requested = await readCandidate(call);
  const { state, selector } = call;
  let versions = state.versions(call.subject!, false);
  // A first version is compatible with the latest one.
  if (isLatest(selector)) versions = versions.slice(-1);
  else if (selector !== "") {
    const number = readVersionNumber(selector);
    versions = versions.filter(({ version }) => version === number);
    // Unlike the other routes, this one does not report an unknown subject as such.
    if (versions.length === 0) throw versionNotFound(selector);
  }
  const reasons = findIncompatibilities(call, resolveCandidate(call, requested), versions);
  return { is_compatible: reasons.length === 0, messages: call.flag("verbose") ? reasons : undefined };
}

/** Returns the reasons why the candidate may not follow `versions`, for the latest version that it conflicts with. */
export function findIncompatibilities(
  { state, subject, parser }: Call,
  { schema, parsed }: Candidate,
  versions: readonly Version[],
): string[] {
  const { compatibilityLevel: level, compatibilityPolicy, compatibilityGroup: group } = state.effectiveConfig(subject);
  if (level === "NONE") return [];
  const peers = versions.filter((stored) => !group || propertyOf(stored, group) === propertyOf(schema, group));
  const compare = (stored: Version): string[] => {
    const { version, schemaType } = stored;
    if (schemaType !== schema.schemaType) {
      return [`The new schema has the type ${schema.schemaType}, but version ${version} has the type ${schemaType}`];
    }
    const earlier = parseEarlier(parser, stored);
    const backward = level.startsWith("FORWARD") ? [] : parsed.incompatibilities(earlier, compatibilityPolicy);
    const forward = level.startsWith("BACKWARD") ? [] : earlier.incompatibilities(parsed, compatibilityPolicy);
    return [
      ...backward.map((reason) => `The new schema cannot read data written with version ${version}: ${reason}`),
      ...forward.map((reason) => `Version ${version} cannot read data written with the new schema: ${reason}`),
    ];
  };
  const compared = peers.slice(level.endsWith("_TRANSITIVE") ? 0 : -1).reverse();
  return parser
    .map(compared, compare, (reasons) => reasons.length > 0)
    .flat()
    .slice(0, MAX_REASONS);
}

function parseEarlier(parser: SchemaParser, stored: Version): CheckedSchema {
  try {
    return parser.parseStored(stored);
  } catch (error) {
    if (!(error instanceof InvalidSchemaError)) throw error;
    throw new InvalidSchemaError(
      `cannot compare with version ${stored.version}, which is invalid (${error.message}); ` +
        "delete that version or set the compatibility level to NONE",
    );
  }
}
