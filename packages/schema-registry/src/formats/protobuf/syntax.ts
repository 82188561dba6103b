/** The syntax tree of a .proto file. Names are as written, and comments are dropped. */
import { FieldDescriptorProto_Type as Type } from "@bufbuild/protobuf/wkt";
import { scaleLimit } from "../limits.ts";

export interface Node {
  /** The offset in the text. Absent in a tree that was built from a descriptor. */
  readonly at?: number;
}

export interface Declaration extends Node {
  readonly name: string;
  readonly options: Option[];
}

/** A scalar as its literal (a string includes its quotes), a list, or a message in the text format. */
export type Value = string | Value[] | Map<string, Value>;

export interface Option extends Node {
  /** The parts of the name. The name of an extension is in parentheses. `default` and `json_name` count as options. */
  readonly path: string[];
  readonly value: Value;
}

export interface Field extends Declaration {
  readonly label: "optional" | "required" | "repeated" | undefined;
  /** For a map, the type of its values. */
  readonly type: string;
  readonly mapKey?: string | undefined;
  readonly group?: Message | undefined;
  readonly number: number;
}

/** An inclusive range of field or enum numbers, or a single number. `max` is {@link MAX_FIELD_NUMBER}. */
export interface Range {
  readonly from: number;
  readonly to?: number;
}

export interface Reserved extends Node {
  readonly items: (Range | string)[];
}

export interface Extensions extends Node {
  readonly ranges: Range[];
  readonly options: Option[];
}

export interface Oneof extends Declaration {
  readonly fields: Field[];
}

export interface Extend extends Node {
  readonly type: string;
  readonly fields: Field[];
}

export interface Container {
  readonly options: Option[];
  readonly messages: Message[];
  readonly enums: Enum[];
  readonly extends: Extend[];
}

export interface Message extends Declaration, Container {
  readonly reserved: Reserved[];
  readonly fields: Field[];
  readonly oneofs: Oneof[];
  readonly extensions: Extensions[];
}

export interface Enum extends Declaration {
  readonly reserved: Reserved[];
  readonly values: (Declaration & { readonly number: number })[];
}

export interface Method extends Declaration {
  readonly input: { readonly type: string; readonly stream: boolean };
  readonly output: Method["input"];
}

export interface Service extends Declaration {
  readonly methods: Method[];
}

export interface Import extends Node {
  readonly path: string;
  readonly modifier: "public" | "weak" | undefined;
}

export interface File extends Container {
  /** A year is an edition. A file without a syntax statement is proto2. */
  syntax: "proto2" | "proto3" | "2023" | "2024" | undefined;
  package: string | undefined;
  readonly imports: Import[];
  readonly services: Service[];
}

/** An error in one file. The loader converts it to an `InvalidSchemaError` with the line and column. */
export class SourceError extends Error {
  readonly at: number | undefined;

  constructor(message: string, node?: Node) {
    super(message);
    this.at = node?.at;
  }
}

export const MAX_FIELD_NUMBER = 2 ** 29 - 1;
/** Maximum length of a number or a name, including a fully qualified one. */
export const MAX_NAME_LENGTH = 1024;
const MAX_ELEMENTS = 250_000;

/** Counts the declarations, options and values of a schema and its references, which determine the memory it takes. */
export class Budget {
  readonly #limit: number;
  #elements = 0;

  constructor(isStored?: boolean) {
    this.#limit = scaleLimit(MAX_ELEMENTS, isStored);
  }

  spend(node?: Node, elements = 1): void {
    this.#elements += elements;
    if (this.#elements > this.#limit) {
      throw new SourceError(`the schema and its references have more than ${this.#limit} elements`, node);
    }
  }
}

export const SCALARS: ReadonlyMap<string, Type> = new Map(
  "double float int64 uint64 int32 fixed64 fixed32 bool string bytes uint32 sfixed32 sfixed64 sint32 sint64"
    .split(" ")
    .map((name) => [name, Type[name.toUpperCase() as keyof typeof Type]]),
);

export function emptyMessage(name: string): Message {
  return {
    name,
    options: [],
    messages: [],
    enums: [],
    extends: [],
    reserved: [],
    fields: [],
    oneofs: [],
    extensions: [],
  };
}

export function defaultJsonName(field: string): string {
  return field.replace(/_+(.?)/g, (_, next: string) => next.toUpperCase());
}

/** Returns the name of the message that protoc generates for the entries of a map field. */
export function mapEntryName(field: string): string {
  return `${defaultJsonName(`_${field}`)}Entry`;
}

export function isEdition(syntax: File["syntax"]): boolean {
  return syntax === "2023" || syntax === "2024";
}

/** Returns the fields of a message, including those in its oneofs. */
export function allFields(message: Message): Field[] {
  return [...message.fields, ...message.oneofs.flatMap((oneof) => oneof.fields)];
}

export function findOption({ options }: Declaration, name: string): Option | undefined {
  return options.findLast(({ path }) => path.length === 1 && path[0] === name);
}

/** Whether the message is the explicit form of a map's entries, which is how serializers write a map. */
export function isMapEntry(message: Message): boolean {
  return findOption(message, "map_entry")?.value === "true";
}

export function sortBy<T>(items: readonly T[], key: (item: T) => string | number): T[] {
  return items
    .map((item) => ({ item, key: key(item) }))
    .sort((a, b) => (a.key < b.key ? -1 : Number(a.key > b.key)))
    .map(({ item }) => item);
}

/** The kinds of declaration that have options. */
export type OptionsKind = "file" | "message" | "field" | "oneof" | "range" | "enum" | "value" | "service" | "method";
