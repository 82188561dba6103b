/** Prints a schema exactly as Java's `Schema.toString` does, because clients compare that text with the stored one. */
import { InvalidSchemaError } from "../format.ts";
import { isArray, isObject, type Json, JsonNumber, type JsonObject, printJson } from "../json-text.ts";
import { LIMITS } from "../limits.ts";
import { type AvroType, type Field, isNamed, isPrimitive, type Name, type NamedType } from "./types.ts";

const COMPLEX_TYPES = ["record", "enum", "array", "map", "union", "fixed"];

interface Style {
  /** Returns whether to print this occurrence of a type as its definition rather than its name. */
  readonly defines: (type: NamedType) => boolean;
  /** Whether to sort properties and aliases. */
  readonly sorted: boolean;
  /** Whether to omit what Java's `Schema.equals` ignores: docs, aliases and the default of an enum. */
  readonly bare: boolean;
}

type Member = readonly [string, Json | undefined];

/** Prints each named type in full at its first use, unless it is in `referenced`. */
export function printSchema(root: AvroType, referenced: Iterable<string>, { sorted = false } = {}): string {
  const known = new Set(referenced);
  const defines = ({ fullName }: NamedType) => !known.has(fullName) && Boolean(known.add(fullName));
  return print(root, { defines, sorted, bare: false });
}

/** Returns text that is equal for two definitions of a name if they are interchangeable. */
export function printSignature(root: NamedType): string {
  let count = 0;
  return print(root, { defines: () => count++ === 0, sorted: true, bare: true });
}

function print(root: AvroType, { defines, sorted, bare }: Style): string {
  const typeJson = (type: AvroType, namespace: string, depth: number): Json => {
    checkDepth(depth);
    if (isNamed(type)) return defines(type) ? definitionJson(type, namespace, depth) : qualify(type, namespace);
    if (type.kind === "union") return type.branches.map((branch) => typeJson(branch, namespace, depth + 1));
    const members: Member[] = [["type", type.kind]];
    if ("element" in type) {
      members.push([type.kind === "array" ? "items" : "values", typeJson(type.element, namespace, depth + 1)]);
    } else if (type.properties.size === 0) return type.kind;
    return objectOf([...members, ...membersOf(type.properties, depth)]);
  };

  const definitionJson = (type: NamedType, namespace: string, depth: number): Json =>
    objectOf([
      ["type", type.kind === "record" && type.isError ? "error" : type.kind],
      ["name", type.name],
      ["namespace", type.namespace === namespace ? undefined : type.namespace],
      ["doc", bare ? undefined : type.doc],
      ...bodyOf(type, depth),
      ...membersOf(type.properties, depth),
      aliasesOf(type.aliases.map((alias) => qualify(alias, type.namespace))),
    ]);

  const bodyOf = (type: NamedType, depth: number): Member[] => {
    if (type.kind === "fixed") return [["size", new JsonNumber(String(type.size))]];
    if (type.kind === "record") {
      return [["fields", Array.from(type.fields.values(), (field) => fieldJson(field, type.namespace, depth + 2))]];
    }
    return [
      ["symbols", valueJson(type.symbols, depth + 1)],
      ["default", bare ? undefined : type.default],
    ];
  };

  const fieldJson = (field: Field, namespace: string, depth: number): Json =>
    objectOf([
      ["name", field.name],
      ["type", typeJson(field.type, namespace, depth + 1)],
      ["doc", bare ? undefined : field.doc],
      ["default", field.default === undefined ? undefined : valueJson(field.default, depth + 1)],
      ["order", field.order === "ascending" ? undefined : field.order],
      aliasesOf(field.aliases),
      ...membersOf(field.properties, depth),
    ]);

  const aliasesOf = (aliases: readonly string[]): Member => {
    if (bare || aliases.length === 0) return ["aliases", undefined];
    return ["aliases", sorted ? aliases.toSorted() : aliases];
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
  if (!Number.isFinite(value)) return number;
  if (value === 0) return new JsonNumber(Object.is(value, -0) ? "-0.0" : "0.0");
  const plain = Math.abs(value) >= 1e-3 && Math.abs(value) < 1e7;
  const [digits, exponent] = (plain ? String(value) : value.toExponential()).split("e");
  return new JsonNumber(`${digits}${digits!.includes(".") ? "" : ".0"}${plain ? "" : `E${Number(exponent)}`}`);
}
