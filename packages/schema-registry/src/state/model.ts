/** What the registry stores, and how it is read from the JSON of a request or a record. */
import { createHash } from "node:crypto";
import { RegistryError } from "../errors.ts";
import type { SchemaType } from "../formats/format.ts";

/** The highest schema id and version number. */
export const MAX_INT32 = 2 ** 31 - 1;
export const SCHEMA_TYPES: readonly SchemaType[] = ["JSON", "PROTOBUF", "AVRO"];
const LEVELS = [
  "NONE",
  "BACKWARD",
  "BACKWARD_TRANSITIVE",
  "FORWARD",
  "FORWARD_TRANSITIVE",
  "FULL",
  "FULL_TRANSITIVE",
] as const;
const MODES = ["READWRITE", "READONLY", "READONLY_OVERRIDE", "IMPORT"] as const;
const POLICIES = ["STRICT", "LENIENT"] as const;
/** The maximum nesting depth of metadata and rule sets. */
const MAX_DEPTH = 16;

export type Fields = Readonly<Record<string, unknown>>;
export type CompatibilityLevel = (typeof LEVELS)[number];
export type Mode = (typeof MODES)[number];

export interface Reference {
  readonly name: string;
  readonly subject: string;
  readonly version: number;
}

/** Everything that a schema id stands for. */
export interface Schema {
  readonly schemaType: SchemaType;
  readonly schema: string;
  readonly references: readonly Reference[];
  readonly metadata: Fields | undefined;
  readonly ruleSet: Fields | undefined;
}

/** A schema that is registered under a subject. */
export interface Version extends Schema {
  readonly subject: string;
  readonly version: number;
  readonly id: number;
  readonly guid: string;
  /** The result of {@link fingerprintOf}. */
  readonly fingerprint: string;
  /** True after a soft deletion. */
  deleted: boolean;
}

/** The settings of a subject or of the registry. A setting that is not set has no member. */
export interface Config {
  readonly compatibilityLevel?: CompatibilityLevel;
  readonly compatibilityPolicy?: (typeof POLICIES)[number];
  readonly compatibilityGroup?: string;
  readonly alias?: string;
  readonly normalize?: boolean;
  readonly defaultMetadata?: Fields;
  readonly overrideMetadata?: Fields;
  readonly defaultRuleSet?: Fields;
  readonly overrideRuleSet?: Fields;
}

export function isFields(value: unknown): value is Fields {
  return typeof value === "object" && value !== null && !Array.isArray(value);
}

export function isIntFrom(minimum: number, value: unknown): value is number {
  return Number.isInteger(value) && (value as number) >= minimum && (value as number) <= MAX_INT32;
}

export function readSchema(fields: Fields): Schema {
  const { schema } = fields;
  if (schema === "") throw new RegistryError("invalidSchema", "Empty schema");
  if (typeof schema !== "string") throw invalidSchema('"schema" must be a string');
  const schemaType = SCHEMA_TYPES.find((type) => type === (fields.schemaType || "AVRO"));
  if (schemaType === undefined) throw invalidSchema(`"schemaType" must be one of ${SCHEMA_TYPES.join(", ")}`);
  const references = fields.references ?? [];
  if (!Array.isArray(references)) throw invalidSchema('"references" must be an array');
  return {
    schemaType,
    schema,
    references: references.map(readReference),
    metadata: readObject(fields, "metadata"),
    ruleSet: readObject(fields, "ruleSet"),
  };
}

function readReference(value: unknown): Reference {
  const { name, subject, version } = isFields(value) ? value : ({} as Fields);
  if (typeof name !== "string" || typeof subject !== "string" || !isIntFrom(-1, version)) {
    throw invalidSchema('a reference must have a "name", a "subject" and an integer "version"');
  }
  return { name, subject, version };
}

export function invalidSchema(reason: string): RegistryError {
  return new RegistryError("invalidSchema", `Invalid schema: ${reason}`);
}

/** Returns the members of a schema in a record or response. Confluent omits the defaults. */
export function writeSchema({ schemaType, references, metadata, ruleSet, schema }: Schema): Fields {
  return {
    schemaType: schemaType === "AVRO" ? undefined : schemaType,
    references: references.length === 0 ? undefined : references,
    metadata,
    ruleSet,
    schema,
  };
}

export function readConfig(fields: Fields): Config {
  const config = {
    alias: readPrimitive(fields, "alias", "string"),
    normalize: readPrimitive(fields, "normalize", "boolean"),
    compatibilityLevel: readChoice(fields.compatibilityLevel, LEVELS, "invalidCompatibility", "compatibility level"),
    compatibilityPolicy: readChoice(fields.compatibilityPolicy, POLICIES, "invalidCompatibility", "policy"),
    compatibilityGroup: readPrimitive(fields, "compatibilityGroup", "string"),
    defaultMetadata: readObject(fields, "defaultMetadata"),
    overrideMetadata: readObject(fields, "overrideMetadata"),
    defaultRuleSet: readObject(fields, "defaultRuleSet"),
    overrideRuleSet: readObject(fields, "overrideRuleSet"),
  };
  return Object.fromEntries(Object.entries(config).filter(([, value]) => value !== undefined));
}

export function readMode(fields: Fields): Mode {
  return readChoice(fields.mode ?? "", MODES, "invalidMode", "mode")!;
}

function readChoice<T extends string>(
  value: unknown,
  choices: readonly T[],
  error: "invalidCompatibility" | "invalidMode",
  description: string,
): T | undefined {
  if (value === undefined || value === null) return undefined;
  const choice = choices.find((one) => typeof value === "string" && one === value.toUpperCase());
  if (choice !== undefined) return choice;
  throw new RegistryError(error, `Invalid ${description}. Valid values are ${choices.join(", ")}`);
}

function readPrimitive(fields: Fields, name: string, type: "string" | "boolean"): unknown {
  const value = fields[name] ?? undefined;
  if (value === undefined || typeof value === type) return value;
  throw new RegistryError("invalidBody", `"${name}" must be a ${type}`);
}

function readObject(fields: Fields, name: string): Fields | undefined {
  const value = fields[name] ?? undefined;
  if (value === undefined) return undefined;
  if (!isFields(value)) throw new RegistryError("invalidBody", `"${name}" must be an object`);
  return canonicalize(value);
}

/** Sorts members and drops null and empty ones, in which clients differ. Returns undefined if nothing is left. */
export function canonicalize(fields: Fields): Fields | undefined {
  const isEmpty = (value: unknown): boolean =>
    value === undefined || value === null || (typeof value === "object" && Object.keys(value).length === 0);
  const visit = (value: unknown, depth: number): unknown => {
    if (depth > MAX_DEPTH) {
      throw new RegistryError("invalidBody", `Metadata and rule sets may be nested at most ${MAX_DEPTH} levels deep`);
    }
    if (Array.isArray(value)) return value.map((element) => visit(element, depth + 1));
    if (!isFields(value)) return value;
    const members = Object.keys(value)
      .sort()
      .map((name) => [name, visit(value[name], depth + 1)]);
    return Object.fromEntries(members.filter(([, member]) => !isEmpty(member)));
  };
  const result = visit(fields, 0) as Fields;
  return isEmpty(result) ? undefined : result;
}

/** Returns the value of a metadata property. */
export function propertyOf({ metadata }: Schema, name: string): unknown {
  const properties = metadata?.properties;
  return isFields(properties) && Object.hasOwn(properties, name) ? properties[name] : undefined;
}

/** Returns a hash that is equal for two schemas exactly if they share an id. */
export function fingerprintOf({ schemaType, references, metadata, ruleSet, schema }: Schema): string {
  const head = JSON.stringify([schemaType, references, metadata, ruleSet]);
  return createHash("sha256").update(head).update(schema).digest("base64");
}

/**
 * Derives a GUID from a schema's content, so that every node finds the same one for a record that has none.
 *
 * @param salt Distinguishes schemas that would otherwise get the same GUID.
 */
export function guidOf({ schema, references, metadata, ruleSet }: Schema, salt = ""): string {
  const hash = createHash("md5").update(schema);
  for (const { name, subject, version } of references) {
    const number = Buffer.alloc(4);
    number.writeInt32BE(version);
    hash.update(name).update(subject).update(number);
  }
  if (metadata || ruleSet) hash.update(JSON.stringify([metadata, ruleSet]));
  return hash
    .update(salt)
    .digest("hex")
    .replace(/^(.{8})(.{4})(.{4})(.{4})/, "$1-$2-$3-$4-");
}
