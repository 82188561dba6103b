/** The model of a JSON Schema, in which all drafts look alike and references are resolved. It may contain cycles. */
import type { Json, JsonNumber } from "../json-text.ts";
import type { Spend } from "./budget.ts";
import type { Matches } from "./pattern.ts";
import type { Kind } from "./values.ts";

/** The keywords that limit a size, by the kind of value to which they apply. */
export const SIZE_KEYWORDS = {
  string: ["minLength", "maxLength"],
  array: ["minItems", "maxItems"],
  object: ["minProperties", "maxProperties"],
} as const;
export type SizeKeyword = (typeof SIZE_KEYWORDS)[keyof typeof SIZE_KEYWORDS][number] | "minContains" | "maxContains";

export interface Bound {
  readonly value: JsonNumber;
  readonly exclusive: boolean;
}

/** The keywords that contain no subschema. */
export interface Assertions extends Partial<Record<SizeKeyword, number>> {
  /** From `type`. Empty for the schema `false`. */
  kinds?: readonly Kind[];
  /** From `enum` and `const`, by canonical text. */
  values?: ReadonlyMap<string, Json>;
  minimum?: Bound;
  maximum?: Bound;
  multipleOf?: JsonNumber;
  pattern?: string;
  uniqueItems?: boolean;
  required?: readonly string[];
}

/** The keywords that contain one subschema. `items` applies to the items after `prefixItems`. */
export const SINGLE_KEYWORDS = [
  "not",
  "if",
  "then",
  "else",
  "items",
  "contains",
  "unevaluatedItems",
  "additionalProperties",
  "propertyNames",
  "unevaluatedProperties",
] as const;
/** The keywords that contain a list of subschemas. `allOf` includes the target of `$ref`. */
export const LIST_KEYWORDS = ["allOf", "anyOf", "oneOf", "prefixItems"] as const;

export interface Schema
  extends Partial<Record<(typeof SINGLE_KEYWORDS)[number], Schema>>,
    Partial<Record<(typeof LIST_KEYWORDS)[number], Schema[]>> {
  /** Unique in the process. */
  readonly id: number;
  /** A JSON Pointer such as `#/properties/name`, preceded by the reference's name in a referenced schema. */
  readonly path: string;
  readonly assertions: Assertions;
  hasDefault?: boolean;
  /** Whether `items` was written as `unevaluatedItems`. */
  hasRewrittenItems?: boolean;
  /** Why the `$ref` of this schema has no target. Only a stored schema can have such a `$ref`. */
  unresolved?: string;
  properties?: Map<string, Schema>;
  patternProperties?: (readonly [string, Schema])[];
  /** From `dependencies`, `dependentSchemas` and `dependentRequired`. A name may occur twice. */
  dependencies?: (readonly [string, Schema])[];
}

let nextId = 0;

export function createSchema(path: string, assertions: Assertions = {}): Schema {
  return { id: nextId++, path, assertions };
}

/** Returns the given schemas and all that they include through `allOf` and `$ref`. */
export function flatten(schemas: readonly Schema[], spend: Spend): Schema[] {
  const parts = new Set(schemas);
  for (const { allOf = [] } of parts) {
    spend(allOf.length);
    for (const part of allOf) parts.add(part);
  }
  return [...parts];
}

/** Returns the subschemas that apply to the same value as `schema`, but only to some values. */
export function conditionalSubschemas(schema: Schema): Schema[] {
  const dependencies = schema.dependencies?.map(([, dependency]) => dependency);
  return [schema.anyOf, schema.oneOf, schema.if, schema.then, schema.else, dependencies].flatMap((part) => part ?? []);
}

/** Returns all subschemas, direct or not, that may apply to the same value as `schema`. */
export function inPlaceSubschemas(schema: Schema, spend: Spend): Set<Schema> {
  const found = new Set<Schema>();
  const visit = (part: Schema): void => {
    const subschemas = [...(part.allOf ?? []), ...conditionalSubschemas(part)];
    spend(1 + subschemas.length);
    for (const subschema of subschemas) found.add(subschema);
  };
  visit(schema);
  for (const part of found) visit(part);
  return found;
}

/** Returns a schema and all its subschemas, direct or not. */
export function reachableSchemas(root: Schema): Set<Schema> {
  const found = new Set([root]);
  for (const schema of found) {
    const { properties = [], patternProperties = [], dependencies = [] } = schema;
    for (const [, part] of [...properties, ...patternProperties, ...dependencies]) found.add(part);
    for (const keyword of LIST_KEYWORDS) for (const part of schema[keyword] ?? []) found.add(part);
    for (const keyword of SINGLE_KEYWORDS) if (schema[keyword]) found.add(schema[keyword]);
  }
  return found;
}

/** Returns the subschemas in `properties` and `patternProperties` that apply to a property. */
export function declaredSchemas(schema: Schema, name: string, matches: Matches): Schema[] {
  const matching = schema.patternProperties?.filter(([pattern]) => matches(pattern, name)) ?? [];
  return [schema.properties?.get(name) ?? [], matching.map(([, subschema]) => subschema)].flat();
}

/** Returns the subschemas that apply to a property, including `additionalProperties`. */
export function propertySchemas(schema: Schema, name: string, matches: Matches): Schema[] {
  const declared = declaredSchemas(schema, name, matches);
  return declared.length === 0 && schema.additionalProperties ? [schema.additionalProperties] : declared;
}

/** Returns the only properties that an object can have, if the schema is closed and has no patterns. */
export function closedProperties({
  properties,
  patternProperties,
  additionalProperties,
}: Schema): ReadonlyMap<string, Schema> | undefined {
  if (!isFalse(additionalProperties) || patternProperties?.length) return undefined;
  return properties ?? new Map();
}

export function isFalse(schema: Schema | undefined): boolean {
  return schema?.assertions.kinds?.length === 0;
}

/** Returns the names of the types that consist of the given kinds. */
export function typeNames(kinds: readonly Kind[]): string[] {
  if (!kinds.includes("fraction")) return [...kinds];
  return kinds.filter((kind) => kind !== "integer").map((kind) => (kind === "fraction" ? "number" : kind));
}
