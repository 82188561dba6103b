/** A parsed Avro schema. Each named type is one object, so a recursive schema is a cyclic graph. */
import type { Json, JsonObject } from "../json-text.ts";

export const PRIMITIVES = ["null", "boolean", "int", "long", "float", "double", "bytes", "string"] as const;

export type AvroType = PrimitiveType | CollectionType | UnionType | NamedType;
export type NamedType = RecordType | EnumType | FixedType;

/** A schema whose references are resolved. */
export interface TypeGraph {
  readonly root: AvroType;
  /** The full names of the top-level types of the references. */
  readonly referenced: ReadonlySet<string>;
  /** The full names of all types that the references define. */
  readonly imported: ReadonlySet<string>;
}

interface Annotated {
  /** Logical types and custom properties. */
  readonly properties: JsonObject;
}

export interface Name {
  readonly name: string;
  /** Empty for the null namespace. */
  readonly namespace: string;
  readonly fullName: string;
}

export interface Definition extends Name, Annotated {
  readonly doc: string | undefined;
  readonly aliases: readonly Name[];
}

export interface PrimitiveType extends Annotated {
  readonly kind: (typeof PRIMITIVES)[number];
}

export interface CollectionType extends Annotated {
  readonly kind: "array" | "map";
  readonly element: AvroType;
}

export interface UnionType {
  readonly kind: "union";
  readonly branches: readonly AvroType[];
  /** The position of each branch, by its {@link typeName}. */
  readonly indexes: ReadonlyMap<string, number>;
}

export interface RecordType extends Definition {
  readonly kind: "record";
  readonly isError: boolean;
  /** The fields by name, in order. */
  readonly fields: ReadonlyMap<string, Field>;
}

export interface Field extends Annotated {
  readonly name: string;
  readonly type: AvroType;
  readonly doc: string | undefined;
  readonly default: Json | undefined;
  /** False if the default is missing or does not match the type. Set when all names are resolved. */
  hasValidDefault: boolean;
  readonly order: string;
  readonly aliases: readonly string[];
}

export interface EnumType extends Definition {
  readonly kind: "enum";
  readonly symbols: readonly string[];
  /** The position of each symbol. */
  readonly indexes: ReadonlyMap<string, number>;
  readonly default: string | undefined;
}

export interface FixedType extends Definition {
  readonly kind: "fixed";
  readonly size: number;
}

export function isPrimitive(name: string): name is PrimitiveType["kind"] {
  return (PRIMITIVES as readonly string[]).includes(name);
}

export function isNamed(type: AvroType): type is NamedType {
  return "fullName" in type;
}

/** Returns the name that identifies a type within a union. */
export function typeName(type: AvroType): string {
  return isNamed(type) ? type.fullName : type.kind;
}

/** Describes a type in a message. */
export function describeType(type: AvroType): string {
  if (type.kind !== "union") return isNamed(type) ? `${type.kind} ${abbreviate(type.fullName)}` : type.kind;
  return `union [${abbreviate(type.branches.slice(0, 50).map(typeName).join(", "))}]`;
}

/** Truncates user input for a message. */
export function abbreviate(text: string): string {
  return text.length > 200 ? `${text.slice(0, 200)}...` : text;
}
