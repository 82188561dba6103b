/** The differences from Confluent that the reference lists for JSON Schema. */
import { InvalidSchemaError, type SchemaSource } from "../../../../packages/schema-registry/src/formats/format.ts";
import { parseJsonSchema } from "../../../../packages/schema-registry/src/formats/json-schema/index.ts";
import type { Reference } from "../../../../packages/schema-registry/src/state/model.ts";
import type { Observation } from "../observation.ts";
import type { ListedDifference, Response } from "./family.ts";

type Keywords = Record<string, unknown>;

const MODERN = /\/draft\/20/;

export const listedDifferences: readonly ListedDifference[] = [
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
    name: "The first matching pattern applies",
    explains(observation: Observation) {
      const objects = hasOtherVerdict(observation) ? textsOf(observation).flatMap(objectsIn) : [];
      const names = objects.flatMap(({ properties }) => Object.keys(properties ?? {}));
      return objects.some(({ patternProperties }) =>
        names.some((name) => Object.keys(patternProperties ?? {}).filter((one) => matches(one, name)).length > 1),
      );
    },
  },
  {
    name: "A `$ref` means the same wherever it occurs",
    explains: (observation: Observation) =>
      hasOtherVerdict(observation) &&
      textsOf(observation).some((text) => {
        const [root = {}, ...others] = objectsIn(text);
        const isUnchecked = ["unevaluatedProperties", "unevaluatedItems", "contains"].some((name) => name in root);
        if (MODERN.test(String(root.$schema))) return isUnchecked && others.some(({ $ref }) => $ref === "#");
        return ("$id" in root || "id" in root) && [root, ...others].some(repeatsReference);
      }),
  },
];

function isJson({ body }: Observation): boolean {
  return body?.schemaType === "JSON";
}

function isInvalid({ body }: Response): boolean {
  const { error_code, messages } = body as { error_code?: number; messages?: string[] };
  return error_code === 42201 || messages?.some((message) => message.includes("Invalid schema")) === true;
}

function hasOtherVerdict(observation: Observation): boolean {
  const verdictOf = ({ status, body }: Response): boolean | undefined =>
    status === 200 ? ((body as { is_compatible?: boolean }).is_compatible ?? true) : status === 409 ? false : undefined;
  const [ours, theirs] = [verdictOf(observation.chronik), verdictOf(observation.confluent)];
  return isJson(observation) && ours !== undefined && theirs === !ours;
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
  try {
    for (const variant of [
      { ...own, $schema },
      { $schema, definitions, $defs, allOf },
    ]) {
      parseJsonSchema({ text: JSON.stringify(variant), references: source.references });
    }
    return false;
  } catch (error) {
    if (error instanceof InvalidSchemaError) return true;
    throw error;
  }
}

function isExternalReference({ $ref }: Keywords): boolean {
  return typeof $ref === "string" && !$ref.startsWith("#");
}

function repeatsReference({ allOf, anyOf, oneOf }: Keywords): boolean {
  return [allOf, anyOf, oneOf].filter(Array.isArray).some((parts: (Keywords | null)[]) => {
    const references = parts.flatMap((part) => part?.$ref ?? []);
    return new Set(references).size < references.length;
  });
}

function matches(pattern: string, name: string): boolean {
  return new RegExp(pattern.replace("(?i)", ""), pattern.startsWith("(?i)") ? "iu" : "u").test(name);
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

/** Returns the texts that take part in a check. */
function textsOf(observation: Observation): string[] {
  const source = sourceOf(observation);
  return [source.text, ...observation.versions, ...referencedBy(source).map(({ text }) => text)];
}

/** Returns all objects in a text, starting with the outermost one, or none if it is not strict JSON. */
function objectsIn(text: string): Keywords[] {
  const objects: Keywords[] = [];
  try {
    JSON.parse(text, (_, value: unknown) => {
      if (typeof value === "object" && value !== null && !Array.isArray(value)) objects.unshift(value as Keywords);
      return value;
    });
  } catch (error) {
    if (!(error instanceof SyntaxError)) throw error;
  }
  return objects;
}
