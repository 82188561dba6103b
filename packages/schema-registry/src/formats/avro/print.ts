/** Prints a schema exactly as Java's `Schema.toString` does, because clients compare that text with the stored one. */
import { Buffer } from "node:buffer";
import { shortestFloat } from "../float.ts";
import { InvalidSchemaError } from "../format.ts";
import { isArray, isObject, type Json, JsonNumber, type JsonObject, printJson } from "../json-text.ts";
import { LIMITS } from "../limits.ts";
import { isConfluentType, logicalTypeOf } from "./logical/logical-type.ts";
import {
  type AvroType,
  type Field,
  isNamed,
  isPrimitive,
  type Name,
  type NamedType,
  type RecordType,
  type TypeGraph,
  type UnionType,
} from "./types.ts";

const COMPLEX_TYPES = ["record", "enum", "array", "map", "union", "fixed"];
/** Java ignores the logical type of a type that has one of these properties. */
const JAVA_PROPERTIES = ["avro.java.string", "java-class", "java-key-class", "java-element-class"];

/**
 * - `stored`: keeps the order of properties and aliases.
 * - `normalized`: as Confluent normalizes a schema, except where that would change its meaning.
 * - `identity`: has what Confluent compares in a lookup.
 * - `signature`: also omits what Java's `Schema.equals` ignores: docs, aliases and the default of an enum.
 */
type Form = "stored" | "normalized" | "identity" | "signature";

interface Style {
  readonly form: Form;
  /** Returns whether to print this occurrence of a type as its definition rather than its name. */
  readonly defines: (type: NamedType) => boolean;
  /** Returns the default to print for a field of a record. */
  readonly defaultOf?: (field: Field, record: RecordType) => Json | undefined;
}

type Member = readonly [string, Json | undefined];

/** Prints the schema with the definitions of all referenced types. */
export function printResolved(root: AvroType): string {
  return print(root, { form: "stored", defines: atFirstUse([]) });
}

/**
 * Prints the text to store. As in Confluent, the top-level type of a reference is printed as a name, and a type that is
 * nested in a reference is copied. If the copies would exceed a limit, they are printed as names too.
 */
export function printSchema({ root, referenced, imported }: TypeGraph, form: "stored" | "normalized"): string {
  // The copy of an imported type must stay equal to the original, or the result would not parse.
  const defaultOf = ({ type, default: value }: Field, { fullName }: RecordType): Json | undefined =>
    form === "stored" || value === undefined || imported.has(fullName) ? value : normalizeDefault(type, value);
  const printWith = (names: ReadonlySet<string>): string => {
    const text = print(root, { form, defines: atFirstUse(names), defaultOf });
    if (Buffer.byteLength(text) <= LIMITS.schemaBytes) return text;
    throw new InvalidSchemaError(`in its ${form} form, the schema has more than ${LIMITS.schemaBytes} bytes`);
  };
  try {
    return printWith(referenced);
  } catch (error) {
    if (!(error instanceof InvalidSchemaError) || imported.size === referenced.size) throw error;
    return printWith(imported);
  }
}

/** Prints each named type on a line of its own, so that a long chain of references does not exceed the depth limit. */
export function printIdentity(root: AvroType): string {
  const types = new Map([[isNamed(root) ? root.fullName : null, root]]);
  const lines: string[] = [];
  for (const current of types.values()) {
    let isFirst = isNamed(current);
    const defines = (type: NamedType): boolean => {
      if (!types.has(type.fullName)) types.set(type.fullName, type);
      const result = isFirst;
      isFirst = false;
      return result;
    };
    lines.push(print(current, { form: "identity", defines }));
  }
  return lines.join("\n");
}

/** Returns text that is equal for two definitions of a name if they are interchangeable. */
export function printSignature(root: NamedType): string {
  let count = 0;
  return print(root, { form: "signature", defines: () => count++ === 0 });
}

function atFirstUse(referenced: Iterable<string>): Style["defines"] {
  const known = new Set(referenced);
  return ({ fullName }) => !known.has(fullName) && Boolean(known.add(fullName));
}

function print(root: AvroType, { form, defines, defaultOf = (field) => field.default }: Style): string {
  const sorted = form !== "stored";
  const bare = form === "signature";

  const typeJson = (type: AvroType, namespace: string, depth: number): Json => {
    checkDepth(depth);
    if (isNamed(type)) return defines(type) ? definitionJson(type, namespace, depth) : qualify(type, namespace);
    if (type.kind === "union") return type.branches.map((branch) => typeJson(branch, namespace, depth + 1));
    const members: Member[] = [["type", type.kind]];
    if ("element" in type) {
      members.push([type.kind === "array" ? "items" : "values", typeJson(type.element, namespace, depth + 1)]);
    } else if (type.properties.size === 0) return type.kind;
    return objectOf([...members, ...propertiesOf(type, depth)]);
  };

  const definitionJson = (type: NamedType, namespace: string, depth: number): Json =>
    objectOf([
      ["type", type.kind === "record" && type.isError && form === "stored" ? "error" : type.kind],
      ["name", type.name],
      ["namespace", type.namespace === namespace ? undefined : type.namespace],
      ["doc", bare || (form === "normalized" && type.doc === "") ? undefined : type.doc],
      ...bodyOf(type, depth),
      ...propertiesOf(type, depth),
      aliasesOf(bare ? [] : typeAliases(type)),
    ]);

  const bodyOf = (type: NamedType, depth: number): Member[] => {
    if (type.kind === "fixed") return [["size", new JsonNumber(String(type.size))]];
    if (type.kind === "record") {
      return [["fields", Array.from(type.fields.values(), (field) => fieldJson(field, type, depth + 2))]];
    }
    return [
      ["symbols", valueJson(type.symbols, depth + 1)],
      ["default", bare ? undefined : type.default],
    ];
  };

  const fieldJson = (field: Field, record: RecordType, depth: number): Json => {
    const value = defaultOf(field, record);
    return objectOf([
      ["name", field.name],
      ["type", typeJson(field.type, record.namespace, depth + 1)],
      ["doc", bare ? undefined : field.doc],
      ["default", value === undefined ? undefined : valueJson(value, depth + 1)],
      ["order", field.order === "ascending" ? undefined : field.order],
      aliasesOf(bare ? [] : fieldAliases(field)),
      ...membersOf(field.properties, depth),
    ]);
  };

  const aliasesOf = (aliases: readonly string[]): Member => ["aliases", aliases.length === 0 ? undefined : aliases];

  const fieldAliases = ({ aliases }: Field): readonly string[] => (sorted ? aliases.toSorted() : aliases);

  const typeAliases = ({ aliases, namespace }: NamedType): string[] => {
    const keyOf = (alias: Name): string =>
      alias.namespace === "" && namespace !== "" ? `.${alias.name}` : alias.fullName;
    const ordered = form === "normalized" ? aliases.toSorted((a, b) => (keyOf(a) < keyOf(b) ? -1 : 1)) : aliases;
    const names = ordered.map((alias) => qualify(alias, namespace));
    return form === "identity" ? names.sort() : names;
  };

  const propertiesOf = (type: Exclude<AvroType, UnionType>, depth: number): Member[] => {
    const members = membersOf(type.properties, depth);
    const leading =
      isConfluentType(type) && !bare ? ["logicalType"] : form === "normalized" ? logicalProperties(type) : [];
    // A map keeps the first position and the last value of a key.
    return [...leading.map((key): Member => [key, null]), ...members];
  };

  const membersOf = (object: JsonObject, depth: number): Member[] => {
    const members = Array.from(object, ([key, value]): Member => [key, valueJson(value, depth + 1)]);
    return sorted ? members.sort(([a], [b]) => (a < b ? -1 : 1)) : members;
  };

  const valueJson = (value: Json, depth: number): Json => {
    checkDepth(depth);
    if (value instanceof JsonNumber) return javaNumber(value);
    if (isArray(value)) return value.map((element) => valueJson(element, depth + 1));
    return isObject(value) ? objectOf(membersOf(value, depth)) : value;
  };

  // Java writes the escapes of control characters in uppercase.
  return printJson(typeJson(root, "", 0)).replace(/\\(?:\\|u00([01][a-f]))/g, (match, hex?: string) =>
    hex === undefined ? match : `\\u00${hex.toUpperCase()}`,
  );
}

/** Returns the properties that define a valid logical type, which normalization moves to the front. */
function logicalProperties(type: Exclude<AvroType, UnionType>): string[] {
  const logical = logicalTypeOf(type);
  if (logical === undefined || JAVA_PROPERTIES.some((key) => typeof type.properties.get(key) === "string")) return [];
  if (logical.name !== "decimal") return ["logicalType"];
  return ["logicalType", "precision", ...(logical.scale === 0 ? [] : ["scale"])];
}

/** Converts the integers in a default to floating point if their type is. A union has the type of its first branch. */
function normalizeDefault(type: AvroType | undefined, value: Json): Json {
  if (type === undefined) return value;
  if (type.kind === "union") return normalizeDefault(type.branches[0], value);
  if (isArray(value) && type.kind === "array") return value.map((item) => normalizeDefault(type.element, item));
  if (isObject(value) && (type.kind === "map" || type.kind === "record")) {
    const typeOf = (key: string) => (type.kind === "record" ? type.fields.get(key)?.type : type.element);
    return new Map(Array.from(value, ([key, item]) => [key, normalizeDefault(typeOf(key), item)]));
  }
  if (!(value instanceof JsonNumber) || (type.kind !== "float" && type.kind !== "double")) return value;
  const exact = value.text === "-0" ? 0 : Number(value.text);
  const number = type.kind === "float" ? shortestFloat(Math.fround(exact)) : exact;
  if (!Number.isFinite(number)) return value;
  return new JsonNumber(Object.is(number, -0) ? "-0.0" : number.toExponential());
}

/** Moving definitions to their first use can nest the output more deeply than the input. */
function checkDepth(depth: number): void {
  if (depth <= LIMITS.depth) return;
  throw new InvalidSchemaError(
    `with its named types inlined, the schema is nested more than ${LIMITS.depth} levels deep`,
  );
}

function objectOf(members: readonly Member[]): JsonObject {
  return new Map(members.filter((member): member is [string, Json] => member[1] !== undefined));
}

function qualify({ name, namespace, fullName }: Name, enclosing: string): string {
  return namespace === enclosing && !isPrimitive(name) && !COMPLEX_TYPES.includes(name) ? name : fullName;
}

/** Keeps the digits of an integer, and formats any other number like Java's `Double.toString`. */
function javaNumber(number: JsonNumber): Json {
  if (!/[.e]/i.test(number.text)) return number.text === "-0" ? new JsonNumber("0") : number;
  const value = Number(number.text);
  if (!Number.isFinite(value)) return String(value);
  if (value === 0) return new JsonNumber(Object.is(value, -0) ? "-0.0" : "0.0");
  const plain = Math.abs(value) >= 1e-3 && Math.abs(value) < 1e7;
  // Java prints at least two digits, which differ from the shortest form for the smallest numbers, such as 4.9E-324.
  const scientific = value.toExponential(value.toExponential().includes(".") ? undefined : 1);
  const [digits, exponent] = (plain ? String(value) : scientific).split("e");
  return new JsonNumber(`${digits}${digits!.includes(".") ? "" : ".0"}${plain ? "" : `E${Number(exponent)}`}`);
}
