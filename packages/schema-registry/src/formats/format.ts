/** The interface that Avro, Protobuf and JSON Schema implement. Formats do no I/O and generate no code. */

/** The format of a schema. `JSON` is JSON Schema. */
export type SchemaType = "AVRO" | "PROTOBUF" | "JSON";

/** A schema with the text of everything that it references. */
export interface SchemaSource {
  readonly text: string;
  /** The direct references. They form an acyclic graph, in which one object may be reachable by several paths. */
  readonly references: readonly ReferencedSchema[];
  /**
   * Whether the schema is stored or being imported, as referenced schemas always are. Such a schema only has to be
   * usable, because another registry may have accepted it under other rules.
   */
  readonly isStored?: boolean;
  /**
   * The setting `validateNewSchemas`, for an Avro schema that is not stored. If true, Confluent's rules apply. If false,
   * any name is allowed. By default, a name may have letters outside of ASCII, and a field may have any default.
   */
  readonly validate?: boolean | undefined;
}

/** The rules by which a schema is parsed. */
export type SchemaRules = Pick<SchemaSource, "isStored" | "validate">;

export interface ReferencedSchema extends SchemaSource {
  /** How the referencing schema names it: an Avro type name, a Protobuf import path or a JSON Schema `$ref`. */
  readonly name: string;
}

export interface ParsedSchema {
  /** The text as Confluent Schema Registry stores and returns it. Schemas with equal text are the same schema. */
  readonly text: string;
  /** The full name of the top-level record or first message, or a JSON Schema's title. */
  readonly name: string | null;
  /** Returns the text for `normalize=true`. */
  normalize(): string;
  /** Returns Confluent's normalized text, which can lose defaults and parts of options. Only for Protobuf. */
  normalizeLossily?(): string;
  /** Returns a text that is equal for two schemas if a lookup of one finds the other, although their texts differ. */
  identity(): string;
  /** Returns the text for a `format` query parameter such as `serialized`; {@link text} if the format is unknown. */
  format(name: string): string;
  /**
   * Returns the reasons why this schema cannot read data that was written with `writer`, a schema of the same type.
   *
   * @throws InvalidSchemaError if the comparison exceeds a limit.
   */
  incompatibilities(writer: ParsedSchema, policy?: "STRICT" | "LENIENT"): string[];
  /**
   * Converts a payload to JSON text, without rounding 64-bit integers. The payload is what follows the schema id in a
   * record, so for Protobuf it starts with the message indexes.
   *
   * @throws InvalidDataError
   */
  decode(payload: Uint8Array, options?: DecodeOptions): string;
  /**
   * Returns the full name of the message that a payload holds. Only Protobuf has this method.
   *
   * @throws InvalidDataError
   */
  messageOf?(payload: Uint8Array): string;
  /** Returns a top-level type that several of its files declare. Only for Protobuf. */
  findDuplicateType?(): string | undefined;
  /**
   * Converts JSON text to a payload. Accepts everything that {@link decode} returns.
   *
   * @param message The Protobuf message to encode. Default: the first one.
   * @throws InvalidDataError that names the field if the JSON does not match the schema.
   */
  encode(json: string, message?: string, options?: EncodeOptions): Uint8Array;
}

/** Options for converting a key or value to JSON text. A format ignores the options of other formats. */
export interface DecodeOptions {
  /**
   * Whether to print Avro's logical types as decimals, dates and so on, and not as their underlying types. A Protobuf
   * `float` then has the fewest digits that identify it: 19.99 instead of 19.989999771118164. An encoder accepts these
   * forms. Default: false.
   */
  readonly logicalTypes?: boolean;
  /** Called in ascending order with the index in the JSON of each object that wraps the value of an Avro union. */
  readonly onUnion?: (index: number) => void;
  /**
   * Called for each Avro decimal, date or time that is printed in its underlying form, with its path
   * (`$.items[].price`) and what its number counts (`decimal with scale 2`, `timestamp-millis`).
   */
  readonly onUnit?: (path: string, unit: string) => void;
  /**
   * Called with a description of each part of the data that the JSON cannot represent, such as an undeclared Protobuf
   * field or a repeated key. Without this option, such data is an `InvalidDataError`.
   */
  readonly onLoss?: (description: string) => void;
}

/** Options for converting JSON text to a key or value. A format ignores the options of other formats. */
export interface EncodeOptions {
  /**
   * What a string means for an Avro logical type that is stored as bytes, such as `"12"` for a decimal. If false, the
   * default, it is the bytes, as in Avro's JSON encoding. If true, it is the value. With `"auto"`, it is the bytes, but
   * a string that looks like text is an error. With `"text"`, it is the value, but unlike with true, a string is not
   * validated as a `uuid`, and a union prefers a branch that needs no conversion.
   */
  readonly logicalTypes?: boolean | "auto" | "text";
}

/** @throws InvalidSchemaError */
export type ParseSchema = (source: SchemaSource) => ParsedSchema;

/** A schema is malformed or exceeds a limit. The message includes the line and column, if there is a position. */
export class InvalidSchemaError extends Error {
  override readonly name = "InvalidSchemaError";
}

/** Data does not match its schema. */
export class InvalidDataError extends Error {
  override readonly name = "InvalidDataError";
}

export type OnLoss = NonNullable<DecodeOptions["onLoss"]>;

/** The default of {@link DecodeOptions.onLoss}. */
export function rejectLoss(description: string): never {
  throw new InvalidDataError(`the JSON would omit ${description}`);
}

/** Describes the loss of a key that an object or map has more than once. */
export function describeRepeatedKey(key: string, owner: string): string {
  const shown = JSON.stringify(key.slice(0, 100)) + (key.length > 100 ? "…" : "");
  return `a value of the repeated key ${shown} in ${owner}`;
}
