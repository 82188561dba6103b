/**
 * Builds the model of a schema. A keyword that its draft does not define is ignored. A malformed keyword is an error
 * in a new schema, except where Confluent's registry tolerates it, and is ignored in a stored one.
 */
import { InvalidSchemaError } from "../format.ts";
import { isArray, isObject, type Json } from "../json-text.ts";
import { LIMITS } from "../limits.ts";
import { createBudget } from "./budget.ts";
import type { Cursor, Draft } from "./cursor.ts";
import { type Documents, isMetaSchema } from "./documents.ts";
import { isWellFormed } from "./pattern.ts";
import { type Assertions, type Bound, createSchema, type Schema, SIZE_KEYWORDS } from "./schema.ts";
import { simplifyUnevaluated } from "./unevaluated.ts";
import { canonicalText, compareNumbers, KINDS, type Kind, kindOf, quote } from "./values.ts";

const TYPES: readonly Json[] = ["null", "boolean", "integer", "number", "string", "array", "object"];
/** `true` and `false` take as much memory as other subschemas, but do not count toward `LIMITS.containers`. */
const MAX_BOOLEANS = 150_000;
const A_SCHEMA = "a schema (an object, true or false)";
const SIZES = Object.values(SIZE_KEYWORDS).flat();

export function readSchema(documents: Documents): Schema {
  const schemas = new Map<Json, Schema>();
  const references: (readonly [Schema, Cursor])[] = [];

  const countBoolean = createBudget(
    MAX_BOOLEANS,
    () => new InvalidSchemaError(`the schema has more than ${MAX_BOOLEANS} subschemas that are true or false`),
  );

  const read = (at: Cursor): Schema => {
    if (!isObject(at.value)) {
      countBoolean(1);
      if (typeof at.value !== "boolean") at.expected(A_SCHEMA);
      return createSchema(at.path, at.value === false ? { kinds: [] } : {});
    }
    const known = schemas.get(at.value);
    if (known) return known;
    const { draft } = at.scope;
    // Before 2019-09, the keywords next to `$ref` have no effect.
    const onlyReference = draft < 2019 && at.has("$ref");
    const schema = createSchema(at.path, onlyReference ? {} : readAssertions(at, draft));
    schemas.set(at.value, schema);
    if (at.has("default")) schema.hasDefault = true;
    if (!onlyReference) readSubschemas(schema, at, draft, read);
    if (at.isStrict) checkAnnotations(at, draft, read);
    // Dynamic references are resolved like `$ref`, to their initial target.
    for (const reference of [
      at.get("$ref"),
      draft === 2019 && at.get("$recursiveRef"),
      draft === 2020 && at.get("$dynamicRef"),
    ]) {
      if (reference) references.push([schema, reference]);
    }
    return schema;
  };

  const root = read(documents.root);
  // Reading a target can add more references.
  for (const [schema, reference] of references) {
    const uri = reference.string();
    if (uri === undefined) continue;
    const target = documents.resolve(uri, reference.scope);
    schema.allOf ??= [];
    if (typeof target !== "string") schema.allOf.push(read(target));
    else if (isMetaSchema(uri)) schema.allOf.push(createSchema(reference.path, { kinds: ["boolean", "object"] }));
    else schema.unresolved = reference.reject(target) ?? target;
  }
  const spend = createBudget(
    LIMITS.comparisons,
    () => new InvalidSchemaError("the schema combines too many subschemas with the unevaluated keywords"),
  );
  for (const schema of schemas.values()) simplifyUnevaluated(schema, spend);
  return root;
}

/** Checks the keywords that do not restrict values. Before 2019-09, a definition is checked only if it is used. */
function checkAnnotations(at: Cursor, draft: Draft, read: (at: Cursor) => Schema): void {
  for (const keyword of ["title", "description"]) at.get(keyword)?.string();
  const onlyReference = draft < 2019 && at.has("$ref");
  if (!onlyReference) at.get("format")?.string();
  if (!onlyReference || at.path === "#") at.get("$schema")?.string();
  if (draft < 2019) {
    at.get(draft === 4 ? "id" : "$id")?.string();
    return;
  }
  at.get("$defs")?.members(read);
  const definitions = at.get("definitions");
  if (isObject(definitions?.value)) definitions.members(read);
}

function readAssertions(at: Cursor, draft: Draft): Assertions {
  const assertions: Assertions = {};
  const type = at.get("type");
  const kinds = type ? readKinds(type) : [];
  if (kinds.length > 0 || (isArray(type?.value) && type.value.length === 0)) assertions.kinds = kinds;

  const allowed = at.get("enum")?.items(({ value }) => [canonicalText(value), value] as const);
  if (allowed) assertions.values = new Map(allowed);
  const constant = draft >= 6 ? at.get("const") : undefined;
  if (constant) {
    const text = canonicalText(constant.value);
    assertions.values = new Map(assertions.values?.has(text) === false ? [] : [[text, constant.value]]);
  }

  const minimum = readBound(at.get("minimum"), at.get("exclusiveMinimum"), 1);
  if (minimum) assertions.minimum = minimum;
  const maximum = readBound(at.get("maximum"), at.get("exclusiveMaximum"), -1);
  if (maximum) assertions.maximum = maximum;
  const divisor = at.get("multipleOf")?.number();
  if (divisor && Number(divisor.text) > 0) assertions.multipleOf = divisor;
  else if (divisor && Number(divisor.text) === 0 && draft < 2019)
    at.get("multipleOf")!.expected("a number other than 0");

  for (const keyword of SIZES) {
    const size = at.get(keyword)?.number();
    if (!size) continue;
    if (draft < 2019 && kindOf(size) !== "integer") at.get(keyword)!.expected("an integer");
    assertions[keyword] = Number(size.text);
  }
  for (const keyword of ["minContains", "maxContains"] as const) {
    const size = draft >= 2019 && at.get(keyword)?.lenient().number();
    if (size) assertions[keyword] = Number(size.text);
  }

  const pattern = at.get("pattern");
  const source = pattern?.string();
  if (source !== undefined && checkPattern(source, pattern!)) assertions.pattern = source;
  if (at.get("uniqueItems")?.boolean()) assertions.uniqueItems = true;
  const required = at.get("required")?.names();
  if (required) assertions.required = [...required].sort();
  return assertions;
}

/** Sets the keywords of `schema` that contain subschemas, each of which is parsed by `read`. */
function readSubschemas(schema: Schema, at: Cursor, draft: Draft, read: (at: Cursor) => Schema): void {
  const since = (first: Draft, keyword: string): Cursor | undefined => (draft >= first ? at.get(keyword) : undefined);
  // Before 2020-12, `prefixItems` and `items` were called `items` and `additionalItems`.
  const isOldTuple = isArray(at.get("items")?.value);
  if (isOldTuple && draft === 2020) at.get("items")!.expected(A_SCHEMA);
  const branch = (keyword: string): Cursor | undefined =>
    draft >= 2019 && !at.has("if") ? undefined : since(7, keyword);
  for (const [keyword, list] of [
    ["allOf", at.get("allOf")],
    ["anyOf", at.get("anyOf")],
    ["oneOf", at.get("oneOf")],
    ["prefixItems", isOldTuple ? at.get("items") : since(2020, "prefixItems")],
  ] as const) {
    const subschemas = list?.items(read);
    if (subschemas) schema[keyword] = subschemas;
  }

  for (const [keyword, subschema] of [
    ["items", at.get(isOldTuple ? "additionalItems" : "items")],
    ["not", at.get("not")],
    ["additionalProperties", at.get("additionalProperties")],
    ["contains", since(6, "contains")],
    ["propertyNames", since(6, "propertyNames")],
    ["if", since(7, "if")],
    ["then", branch("then")],
    ["else", branch("else")],
    ["unevaluatedItems", since(2019, "unevaluatedItems")],
    ["unevaluatedProperties", since(2019, "unevaluatedProperties")],
  ] as const) {
    if (!subschema) continue;
    if (isObject(subschema.value) || typeof subschema.value === "boolean") schema[keyword] = read(subschema);
    else subschema.expected(A_SCHEMA);
  }

  const properties = at.get("properties")?.members(read);
  if (properties) schema.properties = properties;
  const patterns = at.get("patternProperties");
  const members = patterns?.members(read);
  if (members) schema.patternProperties = [...members].filter(([source]) => checkPattern(source, patterns!));

  const readDependency = (dependency: Cursor): Schema => {
    if (!isArray(dependency.value)) return read(dependency);
    return createSchema(dependency.path, { required: [...dependency.names()!].sort() });
  };
  const dependencies = [
    draft < 2019 ? at.get("dependencies") : at.get("dependencies")?.lenient(),
    since(2019, "dependentRequired"),
    since(2019, "dependentSchemas"),
  ];
  if (dependencies.some(Boolean)) {
    schema.dependencies = dependencies.flatMap((keyword) => [...(keyword?.members(readDependency) ?? [])]);
  }
}

function checkPattern(source: string, at: Cursor): boolean {
  if (isWellFormed(source)) return true;
  return at.reject(`the pattern ${quote(source)} has an incomplete group, character class or escape`) ?? false;
}

function readKinds(type: Cursor): Kind[] {
  const readName = (name: Cursor): Json | undefined =>
    TYPES.includes(name.value) ? name.value : name.expected("null, boolean, integer, number, string, array or object");
  const names = isArray(type.value) ? type.items(readName)! : [readName(type)];
  const hasNumber = names.includes("number");
  return KINDS.filter((kind) => names.includes(kind) || (hasNumber && (kind === "integer" || kind === "fraction")));
}

/** Returns the tighter of the two bounds. `direction` is 1 for lower bounds and -1 for upper bounds. */
function readBound(inclusive: Cursor | undefined, exclusive: Cursor | undefined, direction: number): Bound | undefined {
  if (exclusive?.scope.draft === 4) exclusive.boolean();
  const isModifier =
    typeof exclusive?.value === "boolean" && (exclusive.scope.draft === 4 || exclusive.scope.isUnversioned);
  const value = inclusive?.number();
  const limit = isModifier ? undefined : exclusive?.number();
  if (limit && (!value || direction * compareNumbers(limit, value) >= 0)) return { value: limit, exclusive: true };
  // In draft 4, the exclusive keyword is a boolean that modifies the other one.
  return value && { value, exclusive: exclusive?.value === true };
}
