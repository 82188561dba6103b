/** Checks Chronik's responses against its stored versions, for the parts that cannot be compared with Confluent's. */
import { isDeepStrictEqual } from "node:util";
import { unlessInvalid } from "../../../packages/schema-registry/src/api/versions.ts";
import type { ParsedSchema, SchemaRules } from "../../../packages/schema-registry/src/formats/format.ts";
import { parseSchema } from "../../../packages/schema-registry/src/formats/parse-schema.ts";
import { parseGuid, type Schema, type Version } from "../../../packages/schema-registry/src/state/model.ts";
import { resolveReferences } from "../../../packages/schema-registry/src/state/references.ts";
import type { RegistryState } from "../../../packages/schema-registry/src/state/registry-state.ts";
import { allVersions, type Body, bodyOf, isSet, isWrite, type Observation, REGISTER } from "./observation.ts";

/** The routes that respond with one version, or with its text. */
const DESCRIBES = /^(POST \/subjects|GET \/(subjects\/\{\}\/(versions\/\{\}|metadata)|schemas\/\w+\/\{\})(\/schema)?$)/;

/** Returns undefined if the schema is invalid under the rules. */
export function parse(
  state: RegistryState,
  schema: Schema,
  rules: SchemaRules = { isStored: true },
): ParsedSchema | undefined {
  return unlessInvalid(() => {
    const { type, source } = resolveReferences(state, schema, "", rules);
    return parseSchema(type, source);
  });
}

/** Whether an error changed nothing, and every version in the response is stored as described and was asked for. */
export function agreesWithState(seen: Observation): boolean {
  const { route, chronik, after } = seen;
  if (chronik.status !== 200) return !seen.isChanged;
  if (seen.isChanged && !isWrite(seen)) return false;
  if (route !== "GET /schemas") return !DESCRIBES.test(route) || describedVersion(seen) !== undefined;
  return (chronik.body as Body[]).every((one) => allVersions(after).some((stored) => describes(seen, one, stored)));
}

/** Returns the version that Chronik's response describes, if it is among those that the path selects. */
export function describedVersion(seen: Observation): Version | undefined {
  if (seen.chronik.status !== 200 || !DESCRIBES.test(seen.route)) return undefined;
  return selectedVersions(seen).find((stored) => describes(seen, bodyOf(seen.chronik), stored));
}

/** Returns the version that a registration or a lookup found, and did not add. */
export function foundVersion(seen: Observation): Version | undefined {
  return seen.method === "POST" && !seen.isChanged ? describedVersion(seen) : undefined;
}

/** Whether the path names the id or the GUID of a version. */
export function isNamed({ route, selector }: Observation, { id, guid }: Version): boolean {
  if (route.startsWith("GET /schemas/ids/")) return Number(selector) === id;
  return route.startsWith("GET /schemas/guids/") && parseGuid(selector!) === guid;
}

export function isLatest({ selector }: Observation): boolean {
  return selector === "latest" || selector === "-1";
}

/** Returns the versions that the path of a deletion or of `referencedby` names. */
export function targetsOf(seen: Observation): Version[] {
  const { state, subject, selector } = seen;
  if (subject === null) return [];
  if (isLatest(seen)) return state.versions(subject, !state.hasVersions(subject, false)).slice(-1);
  return state.versions(subject, true).filter(({ version }) => selector === undefined || version === Number(selector));
}

function selectedVersions(seen: Observation): Version[] {
  const { route, subject, selector, after } = seen;
  if (subject === null) return allVersions(after).filter((stored) => isNamed(seen, stored));
  const versions = after.versions(subject, route !== REGISTER && isSet(seen, "deleted"));
  if (selector === undefined) return versions;
  if (!isLatest(seen)) return versions.filter(({ version }) => version === Number(selector));
  return (after.hasVersions(subject, false) ? after.versions(subject, false) : versions).slice(-1);
}

function describes({ query, after, chronik }: Observation, body: Body, stored: Version): boolean {
  const optional = (["subject", "version", "id", "deleted"] as const).filter((name) => name in body);
  const members = [...optional, "guid", "schemaType", "metadata", "ruleSet"] as const;
  const hasMembers =
    members.every((name) => isDeepStrictEqual(body[name], stored[name])) &&
    isDeepStrictEqual(body.references ?? [], stored.references);
  if (!hasMembers && typeof chronik.body !== "string") return false;
  const format = query.get("format");
  return body.schema === ((format ? parse(after, stored)?.format(format) : undefined) ?? stored.schema);
}
