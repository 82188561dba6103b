/** Works out what the schema in a request should lead to, for the requests that Confluent treats differently. */
import { isDeepStrictEqual } from "node:util";
import { unlessInvalid } from "../../../packages/schema-registry/src/api/versions.ts";
import { RegistryError } from "../../../packages/schema-registry/src/errors.ts";
import type { ParsedSchema } from "../../../packages/schema-registry/src/formats/format.ts";
import {
  type Metadata,
  mergeMetadata,
  propertyOf,
  withVersionProperty,
} from "../../../packages/schema-registry/src/state/metadata.ts";
import {
  type CompatibilityLevel,
  readSchema,
  type Schema,
  type Version,
} from "../../../packages/schema-registry/src/state/model.ts";
import { bodyOf, codeOf, isInvalid, isSet, LOOK_UP, type Observation, REGISTER } from "./observation.ts";
import { describedVersion, isLatest, parse } from "./stored.ts";

/** Returns the schema in the request, or undefined if it has none or a malformed one. */
export function requestedSchema({ method, route, body, state, subject }: Observation): Schema | undefined {
  if (method !== "POST" || !body) return undefined;
  let sent: Schema | undefined;
  try {
    sent = unlessInvalid(() => readSchema(body));
  } catch (error) {
    if (!(error instanceof RegistryError)) throw error;
  }
  if (!sent) return undefined;
  const latestOf = (name: string): Version | undefined => state.versions(name, false).at(-1);
  const latest = latestOf(subject!);
  if (sent.schema.trim() === "" && route === REGISTER && latest) {
    return { ...sent, schemaType: latest.schemaType, schema: latest.schema, references: latest.references };
  }
  const references = sent.references.map((one) =>
    one.version === -1 ? { ...one, version: latestOf(one.subject)?.version ?? -1 } : one,
  );
  return { ...sent, references };
}

export function parseRequested(seen: Observation): ParsedSchema | undefined {
  const requested = requestedSchema(seen);
  return requested && parse(seen.state, requested);
}

export function isNormalized(seen: Observation): boolean {
  return isSet(seen, "normalize") || seen.state.effectiveConfig(seen.subject).normalize === true;
}

export function isImport({ route, body, state, subject }: Observation): boolean {
  return route === REGISTER && state.effectiveMode(subject) === "IMPORT" && Number(body?.id ?? -1) >= 0;
}

/** Returns the text that a registration of the request's schema stores. */
export function textToStore(seen: Observation): string | undefined {
  const parsed = parseRequested(seen);
  return parsed && (isNormalized(seen) ? unlessInvalid(() => parsed.normalize()) : parsed.text);
}

/** Returns the metadata that a new version would get, apart from its number. */
export function inheritedMetadata(seen: Observation): Metadata | undefined {
  const { defaultMetadata, overrideMetadata } = seen.state.effectiveConfig(seen.subject);
  const own = requestedSchema(seen)?.metadata ?? seen.state.versions(seen.subject!, false).at(-1)?.metadata;
  return mergeMetadata(defaultMetadata, own, overrideMetadata);
}

/** Whether a version has the request's schema and metadata, as they were sent or as a registration stores them. */
export function hasRequested(seen: Observation, stored: Version): boolean {
  const requested = requestedSchema(seen);
  if (requested?.schemaType !== stored.schemaType) return false;
  const referencesOf = ({ references }: Schema): Set<string> => new Set(references.map((one) => JSON.stringify(one)));
  if (requested.references.length > 0 && !isDeepStrictEqual(referencesOf(requested), referencesOf(stored)))
    return false;
  const metadata = [requested.metadata, inheritedMetadata(seen)].map((one) => withVersionProperty(one, null));
  if (!metadata.some((one) => isDeepStrictEqual(one, withVersionProperty(stored.metadata, null)))) return false;
  const text = textToStore(seen);
  if (stored.schema === requested.schema || stored.schema === text) return true;
  const parsed = parse(seen.after, stored);
  if (text === undefined || parsed === undefined) return false;
  const forms = [parseRequested(seen), parse(seen.state, { ...requested, schema: text })];
  if (forms.some((form) => form?.identity() === parsed.identity())) return true;
  return seen.route === LOOK_UP && isNormalized(seen) && unlessInvalid(() => parsed.normalize()) === text;
}

/** Returns the versions that the request's schema must be compatible with. */
export function comparedVersions(seen: Observation, level = levelOf(seen)): Version[] {
  const { route, state, subject, selector } = seen;
  if (level === "NONE") return [];
  const live = state.versions(subject!, false);
  const named = live.filter(({ version }) => selector === undefined || version === Number(selector));
  const group = state.effectiveConfig(subject).compatibilityGroup;
  const metadata = route === REGISTER ? inheritedMetadata(seen) : requestedSchema(seen)?.metadata;
  return (isLatest(seen) ? live.slice(-1) : named)
    .filter((stored) => !group || propertyOf(stored.metadata, group) === propertyOf(metadata, group))
    .slice(level.endsWith("_TRANSITIVE") ? 0 : -1);
}

/** Returns the reasons why the request's schema is incompatible at a level, or undefined if it is invalid. */
export function reasonsAt(seen: Observation, level = levelOf(seen)): string[] | undefined {
  const requested = requestedSchema(seen);
  const text = textToStore(seen);
  const parsed = isNormalized(seen) && text ? parse(seen.state, { ...requested!, schema: text }) : parseRequested(seen);
  if (parsed === undefined) return undefined;
  const policy = seen.state.effectiveConfig(seen.subject).compatibilityPolicy;
  const compare = (stored: Version): string[] => {
    const earlier = parse(seen.state, stored);
    if (earlier === undefined) return [];
    if (stored.schemaType !== requested!.schemaType) return ["another type"];
    return [
      ...(level.startsWith("FORWARD") ? [] : parsed.incompatibilities(earlier, policy)),
      ...(level.startsWith("BACKWARD") ? [] : earlier.incompatibilities(parsed, policy)),
    ];
  };
  return unlessInvalid(() => comparedVersions(seen, level).flatMap(compare));
}

/** Whether Chronik's response is what the state calls for, given that the request's schema is acceptable. */
export function followsFromState(seen: Observation): boolean {
  const { route, chronik, state, subject } = seen;
  if (requestedSchema(seen) === undefined) return false;
  if (route === REGISTER) return isRegistrationRight(seen);
  if (route !== LOOK_UP)
    return !isInvalid(chronik) && bodyOf(chronik).is_compatible === (reasonsAt(seen)?.length === 0);
  const found = describedVersion(seen);
  if (found) return hasRequested(seen, found);
  const versions = state.versions(subject!, isSet(seen, "deleted"));
  return codeOf(chronik) === (versions.length > 0 ? 40403 : 40401) && !versions.some((one) => isVerbatim(seen, one));
}

function isRegistrationRight(seen: Observation): boolean {
  const { body, chronik, state, subject, isChanged } = seen;
  const id = Number(body?.id ?? -1);
  const version = Number(body?.version ?? 0);
  const next = (state.versionNumbers(subject!).at(-1) ?? 0) + 1;
  const isWritable = isImport(seen) || (state.effectiveMode(subject) === "READWRITE" && id <= 0);
  const stored = describedVersion(seen);
  if (stored) {
    const isAsked = (id <= 0 || id === stored.id) && (version <= 0 || version === stored.version);
    if (!isAsked || !hasRequested(seen, stored)) return false;
    if (!isChanged || isImport(seen)) return true;
    return (
      isWritable && stored.version === next && stored.schema === textToStore(seen) && reasonsAt(seen)?.length === 0
    );
  }
  if (!isWritable) return codeOf(chronik) === 42205;
  if (isImport(seen)) {
    const isIdTaken = state.entriesWithId(id).some((entry) => !isVerbatim(seen, entry));
    return codeOf(chronik) === 42205 && (isIdTaken || (state.version(subject!, version)?.id ?? id) !== id);
  }
  if (reasonsAt(seen)?.length) return codeOf(chronik) === 40901;
  return version > 0 && version !== next && isInvalid(chronik, /the next version of/);
}

function isVerbatim(seen: Observation, { schemaType, schema, references, metadata, ruleSet }: Schema): boolean {
  const sought = { ...requestedSchema(seen), schema: textToStore(seen) };
  return isDeepStrictEqual(sought, { schemaType, schema, references, metadata, ruleSet });
}

function levelOf({ state, subject }: Observation): CompatibilityLevel {
  return state.effectiveConfig(subject).compatibilityLevel;
}
