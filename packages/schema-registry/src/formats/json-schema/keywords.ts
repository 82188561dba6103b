/** Reads the keywords of one schema object into the model. Keywords that its draft does not define are ignored. */
import { InvalidSchemaError } from "../format.ts";
import { isArray, isObject, type Json, type JsonDocument, JsonNumber, type JsonObject } from "../json-text.ts";
import { isBalanced, Pattern } from "./pattern.ts";
import {
  type Assertions,
  appendPointer,
  type Bound,
  createSchema,
  type Schema,
  SIZE_KEYWORDS,
  type SizeKeyword,
} from "./schema.ts";
import { canonicalText, compareNumbers, KINDS, type Kind, kindOf, quote } from "./values.ts";

export type Draft = 4 | 6 | 7 | 2019 | 2020;

/** A value in a document, with what an error message needs to locate it. */
export class Cursor {
  readonly value: Json;
  readonly path: string;
  readonly #document: JsonDocument;
  readonly #position: () => string;

  constructor(document: JsonDocument, value: Json, path: string, position: () => string) {
    this.#document = document;
    this.value = value;
    this.path = path;
    this.#position = position;
  }

  /** Returns a member or an item, if it exists. */
  get(key: string | number): Cursor | undefined {
    const { value } = this;
    if (!isObject(value) && !isArray(value)) return undefined;
    const index = isArray(value) ? Number(key) : key;
    const child = isArray(value) ? value[index as number] : value.get(key as string);
    if (child === undefined) return undefined;
    const position = (): string => this.#document.positionOf(value, index);
    return new Cursor(this.#document, child, appendPointer(this.path, key), position);
  }

  fail(problem: string): never {
    throw new InvalidSchemaError(`${this.path} at ${this.#position()}: ${problem}`);
  }

  expected(what: string): never {
    this.fail(`expected ${what}, but found ${quote(this.value)}`);
  }

  string(): string {
    return typeof this.value === "string" ? this.value : this.expected("a string");
  }

  boolean(): boolean {
    return typeof this.value === "boolean" ? this.value : this.expected("true or false");
  }

  number(): JsonNumber {
    return this.value instanceof JsonNumber ? this.value : this.expected("a number");
  }

  object(): JsonObject {
    return isObject(this.value) ? this.value : this.expected("an object");
  }

  items(): Cursor[] {
    return isArray(this.value) ? this.value.map((_, index) => this.get(index)!) : this.expected("an array");
  }

  members(): [string, Cursor][] {
    return Array.from(this.object().keys(), (name) => [name, this.get(name)!]);
  }
}

export function readAssertions(at: Cursor, draft: Draft): Assertions {
  const assertions: Assertions = {};
  const type = at.get("type");
  if (type) assertions.kinds = readKinds(type);

  const allowed = at.get("enum")?.items();
  if (allowed) assertions.values = new Map(allowed.map(({ value }) => [canonicalText(value), value]));
  const constant = draft >= 6 ? at.get("const") : undefined;
  if (constant) {
    const text = canonicalText(constant.value);
    assertions.values = new Map(assertions.values?.has(text) === false ? [] : [[text, constant.value]]);
  }

  const minimum = readBound(at.get("minimum"), at.get("exclusiveMinimum"), 1, draft);
  if (minimum) assertions.minimum = minimum;
  const maximum = readBound(at.get("maximum"), at.get("exclusiveMaximum"), -1, draft);
  if (maximum) assertions.maximum = maximum;
  const divisor = at.get("multipleOf");
  if (divisor) {
    if (!(Number(divisor.number().text) > 0)) divisor.expected("a number greater than 0");
    assertions.multipleOf = divisor.number();
  }

  const sizes: SizeKeyword[] = Object.values(SIZE_KEYWORDS).flat();
  if (draft >= 2019) sizes.push("minContains", "maxContains");
  for (const keyword of sizes) {
    const size = at.get(keyword);
    if (!size) continue;
    assertions[keyword] = Number(size.number().text);
    if (kindOf(size.value) !== "integer" || assertions[keyword] < 0) size.expected("a non-negative integer");
  }

  const pattern = at.get("pattern");
  if (pattern) assertions.pattern = readPattern(pattern.string(), pattern);
  if (at.get("uniqueItems")?.boolean()) assertions.uniqueItems = true;
  const required = at.get("required");
  if (required) assertions.required = readNames(required);
  return assertions;
}

/** Sets the keywords of `schema` that contain subschemas, each of which is parsed by `read`. */
export function readSubschemas(schema: Schema, at: Cursor, draft: Draft, read: (at: Cursor) => Schema): void {
  const since = (first: Draft, keyword: string): Cursor | undefined => (draft >= first ? at.get(keyword) : undefined);
  for (const keyword of ["allOf", "anyOf", "oneOf"] as const) {
    const list = at.get(keyword);
    if (!list) continue;
    schema[keyword] = list.items().map(read);
    if (schema[keyword].length === 0) list.expected("at least one schema");
  }

  // Before 2020-12, `prefixItems` and `items` were called `items` and `additionalItems`.
  const isOldTuple = draft < 2020 && isArray(at.get("items")?.value);
  const prefix = isOldTuple ? at.get("items") : since(2020, "prefixItems");
  if (prefix) schema.prefixItems = prefix.items().map(read);
  for (const [keyword, subschema] of [
    ["items", at.get(isOldTuple ? "additionalItems" : "items")],
    ["not", at.get("not")],
    ["additionalProperties", at.get("additionalProperties")],
    ["contains", since(6, "contains")],
    ["propertyNames", since(6, "propertyNames")],
    ["if", since(7, "if")],
    ["then", since(7, "then")],
    ["else", since(7, "else")],
    ["unevaluatedItems", since(2019, "unevaluatedItems")],
    ["unevaluatedProperties", since(2019, "unevaluatedProperties")],
  ] as const) {
    if (subschema) schema[keyword] = read(subschema);
  }

  const properties = at.get("properties")?.members();
  if (properties) schema.properties = new Map(properties.map(([name, property]) => [name, read(property)]));
  const patterns = at.get("patternProperties")?.members();
  if (patterns) schema.patternProperties = patterns.map(([source, value]) => [readPattern(source, value), read(value)]);

  const readRequired = (names: Cursor): Schema => createSchema(names.path, { required: readNames(names) });
  for (const [dependencies, readDependency] of [
    [at.get("dependencies"), (value: Cursor) => (isArray(value.value) ? readRequired(value) : read(value))],
    [since(2019, "dependentRequired"), readRequired],
    [since(2019, "dependentSchemas"), read],
  ] as const) {
    for (const [name, value] of dependencies?.members() ?? []) {
      schema.dependencies ??= [];
      schema.dependencies.push([name, readDependency(value)]);
    }
  }
}

function readKinds(type: Cursor): Kind[] {
  const names = isArray(type.value) ? type.items() : [type];
  if (names.length === 0) type.expected("at least one type");
  const kinds = names.flatMap((name): Kind[] => {
    if (name.value === "number") return ["integer", "fraction"];
    const kind = KINDS.find((kind) => kind === name.value && kind !== "fraction");
    return kind ? [kind] : name.expected("null, boolean, integer, number, string, array or object");
  });
  return KINDS.filter((kind) => kinds.includes(kind));
}

/** Returns the tighter of the two bounds. `direction` is 1 for lower bounds and -1 for upper bounds. */
function readBound(
  inclusive: Cursor | undefined,
  exclusive: Cursor | undefined,
  direction: number,
  draft: Draft,
): Bound | undefined {
  const value = inclusive?.number();
  if (draft === 4) {
    const isExclusive = exclusive?.boolean() ?? false;
    return value && { value, exclusive: isExclusive };
  }
  const limit = exclusive?.number();
  if (limit && (!value || direction * compareNumbers(limit, value) >= 0)) return { value: limit, exclusive: true };
  return value && { value, exclusive: false };
}

function readPattern(source: string, at: Cursor): Pattern {
  if (!isBalanced(source)) at.fail(`the pattern ${quote(source)} has an incomplete group, character class or escape`);
  return new Pattern(source, at.path);
}

function readNames(names: Cursor): string[] {
  return [...new Set(names.items().map((name) => name.string()))].sort();
}
