/** The differences from Confluent that the reference lists for JSON Schema. */
import { InvalidSchemaError, type SchemaSource } from "../../../../packages/schema-registry/src/formats/format.ts";
import { parseJsonSchema } from "../../../../packages/schema-registry/src/formats/json-schema/index.ts";
import type { Reference } from "../../../../packages/schema-registry/src/state/model.ts";
import type { Difference } from "../explanation.ts";
import { isInvalid, type Observation, verdictOf } from "../observation.ts";
import { comparedVersions, followsFromState, reasonsAt } from "../submission.ts";
import { isKeywords, type Keywords } from "./json-bundle.ts";
import { type Evidence, searchCounterexample } from "./json-counterexample.ts";

const MODERN = /\/draft\/20/;

const DIFFERENCES: readonly Difference[] = [
  {
    name: "Usable JSON Schemas that Confluent's libraries cannot load are accepted",
    explains(observation: Observation) {
      if (!isJson(observation) || !isInvalid(observation.confluent) || isInvalid(observation.chronik)) return false;
      const source = sourceOf(observation);
      const objects = objectsIn(source.text);
      const [root = {}] = objects;
      return (
        objects.some((keywords) => isBeyondLibraries(keywords, root)) ||
        referencedBy(source).some((referenced) => isUnloadable(referenced, root))
      );
    },
  },
  {
    name: "JSON Schemas that earlier releases accepted stay valid",
    explains(observation: Observation) {
      if (!isJson(observation) || !isInvalid(observation.confluent) || isInvalid(observation.chronik)) return false;
      const source = sourceOf(observation);
      const [root = {}] = objectsIn(source.text);
      return [source, ...referencedBy(source)].some(({ text, references }) => {
        const objects = objectsIn(text);
        const [own] = objects;
        const dialects = `${root.$schema} ${own?.$schema}`;
        return objects.some(
          (keywords) =>
            wasTolerated(keywords, dialects) ||
            ("additionalItems" in keywords && !isValid({ ...own, not: keywords.additionalItems }, references)) ||
            ("prefixItems" in keywords &&
              dialects.includes("2019-09") &&
              !isValid({ ...own, not: { allOf: keywords.prefixItems } }, references)),
        );
      });
    },
  },
  {
    name: "A change that makes JSON data invalid is incompatible",
    explains: (observation) =>
      hasVerdicts(observation, false) && justifiesRejection(evidenceOf(observation), reasonsAt(observation) ?? []),
  },
  {
    name: "A change that keeps JSON data valid is compatible",
    explains: (observation) => hasVerdicts(observation, true) && evidenceOf(observation).every((one) => one === "none"),
  },
  {
    name: "The exceptions for JSON Schemas apply to some changes that Confluent rejects",
    explains: (observation) =>
      hasVerdicts(observation, true) && evidenceOf(observation).every((one) => one === "none" || one === "excepted"),
  },
  {
    name: "A JSON Schema change that cannot be proven harmless is incompatible",
    explains: (observation) =>
      hasVerdicts(observation, false) && evidenceOf(observation).every((one) => one === "none"),
  },
  {
    name: "Some verdicts on JSON Schemas are not verified",
    explains(observation) {
      const evidence = hasVerdicts(observation, true) || hasVerdicts(observation, false) ? evidenceOf(observation) : [];
      return evidence.includes("unknown") && !evidence.includes("found");
    },
  },
];

export const listedDifferences: readonly Difference[] = DIFFERENCES.map(({ name, explains }) => ({
  name,
  explains: (observation) => explains!(observation) && followsFromState(observation),
}));

/** An invalid value that an exception covers counts only if the writer lists it, because no exception applies then. */
export function justifiesRejection(evidence: readonly Evidence[], reasons: readonly string[]): boolean {
  const rejectsListedValue = reasons.some((reason) => reason.includes(", which the reader rejects: "));
  return evidence.includes("found") || (evidence.includes("excepted") && rejectsListedValue);
}

function isJson({ body }: Observation): boolean {
  return body?.schemaType === "JSON";
}

/** Tests whether Chronik's verdict is `isCompatible`, and Confluent's is the opposite. */
function hasVerdicts(observation: Observation, isCompatible: boolean): boolean {
  const { route, chronik, confluent } = observation;
  if (!isJson(observation) || !/^POST (\/compatibility|\/subjects\/{}\/versions$)/.test(route)) return false;
  // Without a pair of JSON Schemas, the format cannot be the cause.
  if (!comparedVersions(observation).some(({ schemaType }) => schemaType === "JSON")) return false;
  return verdictOf(chronik) === isCompatible && verdictOf(confluent) === !isCompatible;
}

/** Searches each pair of a reader and a writer that the request compares. */
function evidenceOf(observation: Observation): Evidence[] {
  const { compatibilityLevel: level, compatibilityPolicy } = observation.state.effectiveConfig(observation.subject);
  const candidate = sourceOf(observation);
  const isLenient = compatibilityPolicy === "LENIENT";
  return comparedVersions(observation).flatMap((version) => {
    if (version.schemaType !== "JSON") return "found";
    const earlier = sourceOf({ ...observation, body: { ...version } });
    return [
      ...(level.startsWith("FORWARD") ? [] : [searchCounterexample(candidate, earlier, isLenient)]),
      ...(level.startsWith("BACKWARD") ? [] : [searchCounterexample(earlier, candidate, isLenient)]),
    ];
  });
}

/** @param dialects The `$schema` of the root and of the document that has the keywords. */
function wasTolerated(keywords: Keywords, dialects: string): boolean {
  const isBoolean = (value: unknown): boolean => typeof value === "boolean";
  const isDraft4 = /draft-04|org\/schema/.test(dialects);
  return Object.entries(keywords).some(
    ([name, value]) =>
      (/^(deprecated|readOnly|writeOnly)$/.test(name) && !isBoolean(value)) ||
      (name === "id" && dialects.includes("org/schema") && typeof value !== "string") ||
      (name === "pattern" && /^[*+?]/.test(String(value))) ||
      (isDraft4 && /^(items|not|(all|any|one)Of)$/.test(name) && [value].flat().some(isBoolean)) ||
      (isDraft4 &&
        /^((patternP|p)roperties|dependencies|definitions|\$defs)$/.test(name) &&
        Object.values(value ?? {}).some(isBoolean)) ||
      (dialects.includes("org/schema") && name.startsWith("exclusiveM") && !isBoolean(value)),
  );
}

function isBeyondLibraries(keywords: Keywords, root: Keywords): boolean {
  return Object.entries(keywords).some(
    ([name, value]) =>
      (name === "items" && Array.isArray(value) && String(root.$schema).includes("2019-09")) ||
      (/^(min|max)[A-Z]/.test(name) && Number(value) >= 2 ** 31) ||
      (name === "pattern" && String(value).includes("[^]")) ||
      (name === "$id" && keywords !== root && objectsIn(JSON.stringify(keywords)).some(isExternalReference)) ||
      (name === "$ref" && /[ <>]/.test(String(value))),
  );
}

/** Tests whether a referenced schema is invalid under the root's draft, or resolves references against its own id. */
function isUnloadable(source: SchemaSource, root: Keywords): boolean {
  const [own = {}, ...others] = objectsIn(source.text);
  if ("$id" in own && source.references.length > 0) return true;
  if (String(root.$schema).includes("draft-04") && MODERN.test(String(own.$schema))) return true;
  if (MODERN.test(String(root.$schema)) && [own, ...others].some(({ items }) => Array.isArray(items))) return true;
  const $schema =
    MODERN.test(String(root.$schema)) || MODERN.test(String(own.$schema ?? "/draft/20")) ? root.$schema : own.$schema;
  const allOf = ["definitions", "$defs"].flatMap((keyword) =>
    Object.keys(own[keyword] ?? {}).map((name) => ({ $ref: `#/${keyword}/${name}` })),
  );
  const { definitions, $defs } = own;
  return (
    !isValid({ ...own, $schema }, source.references) ||
    !isValid({ $schema, definitions, $defs, allOf }, source.references)
  );
}

function isValid(schema: Keywords, references: SchemaSource["references"]): boolean {
  try {
    parseJsonSchema({ text: JSON.stringify(schema), references });
    return true;
  } catch (error) {
    if (error instanceof InvalidSchemaError) return false;
    throw error;
  }
}

function isExternalReference({ $ref }: Keywords): boolean {
  return typeof $ref === "string" && !$ref.startsWith("#");
}

function sourceOf({ body, state }: Observation): SchemaSource {
  const resolve = (references: readonly Reference[]): SchemaSource["references"] =>
    references.flatMap(({ name, subject, version }) => {
      const stored = version === -1 ? state.versions(subject, false).at(-1) : state.version(subject, version);
      return stored ? { name, text: stored.schema, references: resolve(stored.references) } : [];
    });
  return { text: String(body?.schema), references: resolve((body?.references ?? []) as Reference[]) };
}

function referencedBy({ references }: SchemaSource): SchemaSource[] {
  return references.flatMap((source) => [source, ...referencedBy(source)]);
}

/**
 * Returns the objects in a text, starting with the outermost one, or none if it is not strict JSON. It omits the value
 * of `properties`, so that a property named `id` or `pattern` is not taken for that keyword.
 */
function objectsIn(text: string): Keywords[] {
  const objects: Keywords[] = [];
  try {
    JSON.parse(text, (name, value: unknown) => {
      if (isKeywords(value) && name !== "properties") objects.unshift(value);
      return value;
    });
  } catch (error) {
    if (!(error instanceof SyntaxError)) throw error;
  }
  return objects;
}
