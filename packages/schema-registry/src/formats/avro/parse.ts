/**
 * Parses Avro schemas by the rules of Apache Avro's Java library, which is more lenient than the specification. Names
 * are validated only in new schemas, because older releases of that library did not validate them.
 */
import { InvalidSchemaError, type ReferencedSchema, type SchemaSource } from "../format.ts";
import {
  isArray,
  isObject,
  type Json,
  type JsonDocument,
  JsonNumber,
  type JsonObject,
  parseJson,
  printJson,
} from "../json-text.ts";
import { LIMITS, scaleLimit } from "../limits.ts";
import { printSignature } from "./print.ts";
import {
  type AvroType,
  abbreviate,
  type Definition,
  describeType,
  type EnumType,
  type Field,
  type FixedType,
  isNamed,
  isPrimitive,
  type Name,
  type NamedType,
  PRIMITIVES,
  type RecordType,
  type TypeGraph,
  typeName,
  type UnionType,
} from "./types.ts";
import { createDefaultValidator, integerOf, NON_FINITE } from "./values.ts";

const TYPE_KEYS = ["type", "name", "namespace", "doc", "aliases", "fields", "items", "values", "size", "symbols"];
const ENUM_KEYS = [...TYPE_KEYS, "default"];
const FIELD_KEYS = ["name", "type", "doc", "default", "order", "aliases"];
const ORDERS = ["ascending", "descending", "ignore"];
const NO_PROPERTIES: JsonObject = new Map();
const PLAIN_PRIMITIVES = new Map<string, AvroType>(
  PRIMITIVES.map((kind) => [kind, { kind, properties: NO_PROPERTIES }]),
);
const STRING_OR_COMMENT = /"[^"\\]*(?:\\.[^"\\]*)*"?|\/\/[^\r\n]*|\/\*.*?(?:\*\/|$)/gs;

/** Every name in a namespace repeats it, so long namespaces multiply the size of a parsed schema. */
const MAX_NAMESPACE = 1000;
const MAX_NAME_CHARACTERS = 32 * 1024 * 1024;

/**
 * - `strict`: as in Confluent, names are ASCII, defaults match their types, and no comment follows the schema.
 * - `default`: names consist of letters and digits of any script.
 * - `none`: any name is allowed.
 */
type Validation = "strict" | "default" | "none";

/** What a schema shares with its references. */
interface Scope {
  readonly defined: Map<string, NamedType>;
  /** The total length of the full names that were defined or used. */
  nameCharacters: number;
  /** Whether the schema is stored, which raises the limits. */
  readonly isStored: boolean | undefined;
  /** Whether a stored type with a namespace can refer to an enclosing record without one, as up to Avro 1.11. */
  readonly isLegacy: boolean;
}

/**
 * Parses a schema and its references. If references with the same name conflict, the first counts. Confluent always
 * uses only the first, so strict validation requires that to suffice.
 */
export function parseTypes(source: SchemaSource): TypeGraph {
  const all = listReferences(source, (reference) => reference);
  const distinct = listReferences(source, ({ name }) => name);
  if (distinct.length === all.length) return parseByAnyRules(source, all);
  if (validationOf(source) === "strict") parseByAnyRules(source, distinct);
  try {
    return parseByAnyRules(source, all);
  } catch (error) {
    if (!(error instanceof InvalidSchemaError)) throw error;
    return parseByAnyRules(source, distinct);
  }
}

/** A stored or referenced schema may resolve names by older rules. */
function parseByAnyRules(source: SchemaSource, references: readonly ReferencedSchema[]): TypeGraph {
  try {
    return parseWith(source, references, false);
  } catch (error) {
    const hasStored = validationOf(source) === "none" || references.length > 0;
    if (!(error instanceof InvalidSchemaError) || !hasStored) throw error;
    return parseWith(source, references, true);
  }
}

function validationOf({ isStored, validate }: SchemaSource): Validation {
  if (isStored || validate === false) return "none";
  return validate ? "strict" : "default";
}

/** Returns the direct and indirect references, each after those that it depends on. */
function listReferences(source: SchemaSource, keyOf: (reference: ReferencedSchema) => unknown): ReferencedSchema[] {
  const visited = new Set<unknown>();
  const list: ReferencedSchema[] = [];
  const visit = ({ references }: SchemaSource): void => {
    for (const reference of references) {
      if (visited.has(keyOf(reference))) continue;
      visited.add(keyOf(reference));
      visit(reference);
      list.push(reference);
    }
  };
  visit(source);
  return list;
}

function parseWith(source: SchemaSource, references: readonly ReferencedSchema[], isLegacy: boolean): TypeGraph {
  const scope: Scope = { defined: new Map(), nameCharacters: 0, isStored: source.isStored, isLegacy };
  const roots = references.map((reference) => {
    try {
      return new Parser(reference.text, scope, "none").parse();
    } catch (error) {
      if (!(error instanceof InvalidSchemaError)) throw error;
      throw new InvalidSchemaError(`in the reference ${quote(reference.name)}: ${error.message}`);
    }
  });
  const imported = new Set(scope.defined.keys());
  const referenced = new Set(roots.filter(isNamed).map(({ fullName }) => fullName));
  return { root: new Parser(source.text, scope, validationOf(source)).parse(), referenced, imported };
}

/** An object or array of the document, and the member or element that an error points to. */
type Location = readonly [parent: object, key?: string | number];

class Parser {
  readonly #document: JsonDocument;
  readonly #scope: Scope;
  readonly #validation: Validation;
  /** The full names of the records whose fields are being parsed. */
  readonly #open = new Set<string>();
  /** Names that were used before their definition was complete. The definition is copied into the placeholder. */
  readonly #pending = new Map<string, { placeholder: Name; at: Location }>();
  /** Defaults are validated last, when all names are resolved. */
  readonly #defaults: { field: Field; value: Json; json: JsonObject }[] = [];

  constructor(text: string, scope: Scope, validation: Validation) {
    const json = blankComments(text);
    this.#document = parseJson(json, InvalidSchemaError, false, scaleLimit(LIMITS.containers, scope.isStored));
    if (validation === "strict" && json.trimEnd().length < text.trimEnd().length) {
      throw new InvalidSchemaError("a comment cannot follow the end of the schema");
    }
    this.#scope = scope;
    this.#validation = validation;
  }

  parse(): AvroType {
    const { value } = this.#document;
    const root = this.#type(value, "", [isObject(value) || isArray(value) ? value : []]);
    for (const [name, { at }] of this.#pending) this.#fail(`undefined type ${quote(name)}`, at);
    const isValid = createDefaultValidator();
    for (const { field, value, json } of this.#defaults) {
      field.hasValidDefault = isValid(field.type, value);
      if (field.hasValidDefault || this.#validation !== "strict") continue;
      const expected = describeType(field.type);
      this.#fail(`the default of the field ${quote(field.name)} is not a valid ${expected}`, [json, "default"]);
    }
    return isNamed(root) ? this.#scope.defined.get(root.fullName)! : root;
  }

  #type(json: Json, namespace: string, at: Location): AvroType {
    if (typeof json === "string") return this.#lookUp(json, namespace, at);
    if (isArray(json)) return this.#union(json, namespace);
    if (!isObject(json)) this.#fail(`expected a type name, an object or a union, but found ${quote(json)}`, at);
    const kind = this.#string(json, "type");
    if (isPrimitive(kind)) return { kind, properties: propertiesOf(json, TYPE_KEYS) };
    switch (kind) {
      case "array":
      case "map": {
        const element = this.#member(json, kind === "array" ? "items" : "values", namespace);
        return { kind, element, properties: propertiesOf(json, TYPE_KEYS) };
      }
      case "record":
      case "error":
        return this.#define(this.#record(json, namespace), json);
      case "enum":
        return this.#define(this.#enum(json, namespace), json);
      case "fixed":
        return this.#define(this.#fixed(json, namespace), json);
      default:
        return this.#lookUp(kind, namespace, [json, "type"]);
    }
  }

  #member(json: JsonObject, key: string, namespace: string): AvroType {
    return this.#type(this.#required(json, key), namespace, [json, key]);
  }

  #lookUp(name: string, namespace: string, at: Location): AvroType {
    const primitive = PLAIN_PRIMITIVES.get(name);
    if (primitive !== undefined) return primitive;
    let fullName = name.includes(".") ? name : this.#fullName(name, namespace, at);
    const type = this.#scope.defined.get(fullName) ?? this.#scope.defined.get(name);
    if (type !== undefined) return type;
    const isLegacy = this.#scope.isLegacy && this.#validation === "none";
    if (isLegacy && this.#open.has(name) && !this.#open.has(fullName)) fullName = name;
    return this.#pending.getOrInsertComputed(fullName, () => ({ placeholder: { name, namespace, fullName }, at }))
      .placeholder as NamedType;
  }

  #define(type: NamedType, json: JsonObject): NamedType {
    const existing = this.#scope.defined.get(type.fullName);
    if (existing !== undefined) {
      if (printSignature(existing) === printSignature(type)) return type;
      this.#fail(`the type ${quote(type.fullName)} already has a different definition`, [json, "name"]);
    }
    const placeholder = this.#pending.get(type.fullName)?.placeholder;
    const definition = placeholder === undefined ? type : Object.assign(placeholder, type);
    this.#pending.delete(type.fullName);
    this.#scope.defined.set(type.fullName, definition);
    return definition;
  }

  #union(json: readonly Json[], namespace: string): UnionType {
    const indexes = new Map<string, number>();
    const branches = json.map((element, index) => {
      if (isArray(element)) this.#fail("a union cannot directly contain a union", [json, index]);
      const branch = this.#type(element, namespace, [json, index]);
      const name = typeName(branch);
      if (indexes.has(name)) this.#fail(`duplicate union branch ${quote(name)}`, [json, index]);
      indexes.set(name, index);
      return branch;
    });
    return { kind: "union", branches, indexes };
  }

  #record(json: JsonObject, namespace: string): RecordType {
    const definition = this.#definition(json, namespace, TYPE_KEYS);
    const fields = new Map<string, Field>();
    const list = this.#array(json, "fields");
    this.#open.add(definition.fullName);
    for (const [index, element] of list.entries()) {
      if (!isObject(element)) this.#fail("a field must be an object", [list, index]);
      const field = this.#field(element, definition.namespace);
      if (fields.has(field.name)) this.#fail(`duplicate field ${quote(field.name)}`, [element, "name"]);
      fields.set(field.name, field);
    }
    this.#open.delete(definition.fullName);
    return { kind: "record", isError: json.get("type") === "error", fields, ...definition };
  }

  #field(json: JsonObject, namespace: string): Field {
    const name = this.#identifier(this.#string(json, "name"), [json, "name"]);
    const type = this.#member(json, "type", namespace);
    const order = json.has("order") ? this.#string(json, "order").toLowerCase() : "ascending";
    if (!ORDERS.includes(order)) this.#fail(`"order" must be one of ${ORDERS.join(", ")}`, [json, "order"]);
    let value = json.get("default");
    const isFloat = type.kind === "float" || type.kind === "double";
    if (isFloat && typeof value === "string") value = unquoteFloat(value);
    const field: Field = {
      name,
      type,
      doc: optionalString(json, "doc"),
      default: value,
      hasValidDefault: value !== undefined,
      order,
      aliases: [...new Set(this.#aliases(json))],
      properties: propertiesOf(json, FIELD_KEYS),
    };
    if (value !== undefined && !(isFloat && NON_FINITE.has(value))) this.#defaults.push({ field, value, json });
    return field;
  }

  #enum(json: JsonObject, namespace: string): EnumType {
    const definition = this.#definition(json, namespace, ENUM_KEYS);
    const indexes = new Map<string, number>();
    const symbols = this.#strings(json, "symbols");
    for (const [index, symbol] of symbols.entries()) {
      if (indexes.has(symbol)) this.#fail(`duplicate enum symbol ${quote(symbol)}`, [symbols, index]);
      indexes.set(this.#identifier(symbol, [symbols, index]), index);
    }
    const fallback = optionalString(json, "default");
    if (fallback !== undefined && !indexes.has(fallback)) {
      this.#fail(`the default ${quote(fallback)} is not a symbol of the enum`, [json, "default"]);
    }
    return { kind: "enum", symbols, indexes, default: fallback, ...definition };
  }

  #fixed(json: JsonObject, namespace: string): FixedType {
    const size = integerOf(this.#required(json, "size"), "int");
    if (size === undefined || size < 0n) this.#fail('"size" must be a non-negative 32-bit integer', [json, "size"]);
    return { kind: "fixed", size: Number(size), ...this.#definition(json, namespace, TYPE_KEYS) };
  }

  #definition(json: JsonObject, enclosing: string, reserved: readonly string[]): Definition {
    const text = this.#string(json, "name");
    const name = this.#name(text, optionalString(json, "namespace") ?? enclosing, [json, "name"]);
    if (isPrimitive(name.fullName)) this.#fail(`${quote(text)} is the name of a primitive type`, [json, "name"]);
    if (name.namespace !== enclosing) this.#checkNamespace(name, [json, text.includes(".") ? "name" : "namespace"]);
    const aliases = this.#aliases(json).map((alias) => this.#name(alias, name.namespace, [json, "aliases"]));
    return {
      ...name,
      doc: optionalString(json, "doc"),
      aliases: [...new Map(aliases.map((alias) => [alias.fullName, alias])).values()],
      properties: propertiesOf(json, reserved),
    };
  }

  #name(text: string, enclosing: string, at: Location): Name {
    const dot = text.lastIndexOf(".");
    const name = this.#identifier(text.slice(dot + 1), at);
    const namespace = dot < 0 ? enclosing : text.slice(0, dot);
    return { name, namespace, fullName: this.#fullName(name, namespace, at) };
  }

  #fullName(name: string, namespace: string, at: Location): string {
    if (namespace.length > MAX_NAMESPACE) this.#fail(`the namespace is longer than ${MAX_NAMESPACE} characters`, at);
    this.#scope.nameCharacters += namespace.length + name.length;
    const limit = scaleLimit(MAX_NAME_CHARACTERS, this.#scope.isStored);
    if (this.#scope.nameCharacters > limit) {
      this.#fail(`with their namespaces, the names have more than ${limit} characters in total`, at);
    }
    return namespace === "" ? name : `${namespace}.${name}`;
  }

  #checkNamespace({ namespace }: Name, at: Location): void {
    if (namespace !== "") for (const part of namespace.split(".")) this.#identifier(part, at);
  }

  #identifier(text: string, at: Location): string {
    if (this.#validation === "none" || /^[A-Za-z_]\w*$/.test(text)) return text;
    const isStrict = this.#validation === "strict";
    if (!isStrict && /^[\p{L}_]/u.test(text) && !/[^\p{L}\p{Nd}_]|[\u{10000}-\u{10ffff}]/u.test(text)) return text;
    const allowed = isStrict ? "A-Z, a-z, 0-9" : "letters, digits";
    return this.#fail(`invalid name ${quote(text)} (use ${allowed} and _, and do not start with a digit)`, at);
  }

  #aliases(json: JsonObject): readonly string[] {
    return json.has("aliases") ? this.#strings(json, "aliases") : [];
  }

  #required(json: JsonObject, key: string): Json {
    const value = json.get(key);
    return value === undefined ? this.#fail(`"${key}" is missing from the object`, [json]) : value;
  }

  #string(json: JsonObject, key: string): string {
    const value = this.#required(json, key);
    return typeof value === "string" ? value : this.#fail(`"${key}" must be a string`, [json, key]);
  }

  #array(json: JsonObject, key: string): readonly Json[] {
    const value = this.#required(json, key);
    return isArray(value) ? value : this.#fail(`"${key}" must be an array`, [json, key]);
  }

  #strings(json: JsonObject, key: string): readonly string[] {
    const list = this.#array(json, key);
    const index = list.findIndex((element) => typeof element !== "string");
    return index < 0 ? (list as readonly string[]) : this.#fail(`"${key}" must contain only strings`, [list, index]);
  }

  #fail(message: string, at: Location): never {
    throw new InvalidSchemaError(`${message} at ${this.#document.positionOf(...at)}`);
  }
}

/** Replaces comments, which Java accepts, with spaces so that positions do not change. */
function blankComments(text: string): string {
  return text.replace(STRING_OR_COMMENT, (match) => {
    const isComment = match.startsWith("//") || (match.startsWith("/*") && match.endsWith("*/"));
    return isComment ? match.replace(/[^\r\n]+/g, (line) => " ".repeat(line.length)) : match;
  });
}

/** Converts the default of a `float` or `double` field, which Java also accepts in quotes, to a number. */
function unquoteFloat(text: string): Json {
  const special = /^(?:[+-]?(NaN)|\+?(-?Infinity))$/.exec(text.trim());
  if (special !== null) return special[1] ?? special[2]!;
  const digits = /^[+-]?(?:\d+(?:\.\d*)?|\.\d+)(?:e[+-]?\d+)?(?=[fd]?$)/i.exec(text.trim());
  if (digits === null) return text;
  const value = Number(digits[0]);
  if (!Number.isFinite(value)) return String(value);
  return new JsonNumber(Object.is(value, -0) ? "-0.0" : value.toExponential());
}

function optionalString(json: JsonObject, key: string): string | undefined {
  const value = json.get(key);
  return typeof value === "string" ? value : undefined;
}

function propertiesOf(json: JsonObject, reserved: readonly string[]): JsonObject {
  const entries = [...json].filter(([key]) => !reserved.includes(key));
  return entries.length === 0 ? NO_PROPERTIES : new Map(entries);
}

function quote(value: Json): string {
  return abbreviate(printJson(value));
}
