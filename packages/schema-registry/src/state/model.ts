/** What the registry stores, and how it is read from the JSON of a request or a record. */
import { createHash } from "node:crypto";
import { RegistryError } from "../errors.ts";
import { InvalidSchemaError, type SchemaType } from "../formats/format.ts";
import {
  type Fields,
  readArray,
  readBoolean,
  readInteger,
  readObject,
  readString,
  withoutUndefined,
} from "./fields.ts";
import { guidInputOf, type Metadata, type RuleSet, readMetadata, readRuleSet } from "./metadata.ts";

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
const NO_REFERENCES: readonly Reference[] = [];

export type CompatibilityLevel = (typeof LEVELS)[number];
export type Mode = (typeof MODES)[number];

export interface Reference {
  readonly name: string;
  readonly subject: string;
  readonly version: number;
}

/** Everything that a schema id stands for. */
export interface Schema {
  /** Another registry may have stored a type that is not one of {@link SCHEMA_TYPES}. */
  readonly schemaType: string;
  readonly schema: string;
  readonly references: readonly Reference[];
  readonly metadata: Metadata | undefined;
  readonly ruleSet: RuleSet | undefined;
}

/** A schema with its id, which any number of versions share. */
export interface Entry extends Schema {
  readonly id: number;
  readonly guid: string;
  /** The result of {@link fingerprintOf}. */
  readonly fingerprint: string;
}

/** A schema that is registered under a subject. */
export interface Version extends Entry {
  readonly subject: string;
  readonly version: number;
  /** When it was registered, in milliseconds since the epoch. Undefined if its record does not have the time. */
  readonly ts: number | undefined;
  /** Whether its record has a GUID but no time, as the records of releases with looser rules for lookups do. */
  readonly isLegacy: boolean;
  /** True after a soft deletion. */
  deleted: boolean;
}

/** The settings of a subject or of the registry. A setting that is not set has no member. */
export interface Config {
  readonly compatibilityLevel?: CompatibilityLevel;
  readonly compatibilityPolicy?: (typeof POLICIES)[number];
  readonly compatibilityGroup?: string;
  readonly alias?: string;
  readonly aliasForDeks?: string;
  readonly normalize?: boolean;
  readonly validateFields?: boolean;
  readonly validateNewSchemas?: boolean;
  readonly validateRules?: boolean;
  readonly defaultMetadata?: Metadata;
  readonly overrideMetadata?: Metadata;
  readonly defaultRuleSet?: RuleSet;
  readonly overrideRuleSet?: RuleSet;
}

/** Returns an empty text if `schema` is missing. @throws InvalidSchemaError if a reference is incomplete. */
export function readSchema(fields: Fields): Schema {
  const schemaType = readString(fields.schemaType, "schemaType") || "AVRO";
  const references = readArray(fields.references, "references");
  return {
    // The constant takes no memory per version.
    schemaType: SCHEMA_TYPES.find((known) => known === schemaType) ?? schemaType,
    schema: readString(fields.schema, "schema") ?? "",
    metadata: readMetadata(fields.metadata),
    ruleSet: readRuleSet(fields.ruleSet),
    references: references.length === 0 ? NO_REFERENCES : references.map(readReference),
  };
}

function readReference(value: unknown): Reference {
  const fields = readObject(value, "reference") ?? {};
  const name = readString(fields.name, "name");
  const subject = readString(fields.subject, "subject");
  const version = readInteger(fields.version, "version");
  if (subject === undefined || name === undefined || version === undefined) {
    throw new InvalidSchemaError('a reference must have a "name", a "subject" and a "version"');
  }
  return { name, subject, version };
}

export function isKnownType(schemaType: string): schemaType is SchemaType {
  return SCHEMA_TYPES.some((known) => known === schemaType);
}

export function invalidSchema(reason: string): RegistryError {
  return new RegistryError("invalidSchema", `Invalid schema: ${reason}`);
}

/** Returns the members of a schema in a record or response. */
export function writeSchema({ schemaType, references, metadata, ruleSet, schema }: Schema): Fields {
  return { schemaType, references: references.length === 0 ? undefined : references, metadata, ruleSet, schema };
}

export function readConfig(fields: Fields): Config {
  const read = <T>(name: string, reader: (value: unknown, name: string) => T): T => reader(fields[name], name);
  return withoutUndefined({
    alias: read("alias", readString) || undefined,
    aliasForDeks: read("aliasForDeks", readString) || undefined,
    normalize: read("normalize", readBoolean),
    validateFields: read("validateFields", readBoolean),
    validateNewSchemas: read("validateNewSchemas", readBoolean),
    validateRules: read("validateRules", readBoolean),
    compatibilityLevel: readChoice(fields.compatibilityLevel, LEVELS, "invalidCompatibility", "compatibility level"),
    compatibilityPolicy: readChoice(fields.compatibilityPolicy, POLICIES, "invalidCompatibility", "policy"),
    compatibilityGroup: read("compatibilityGroup", readString) || undefined,
    defaultMetadata: read("defaultMetadata", readMetadata),
    overrideMetadata: read("overrideMetadata", readMetadata),
    defaultRuleSet: read("defaultRuleSet", readRuleSet),
    overrideRuleSet: read("overrideRuleSet", readRuleSet),
  });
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
  const text = readString(value, description)?.toUpperCase();
  const choice = choices.find((one) => one === text);
  if (text === undefined || choice !== undefined) return choice;
  throw new RegistryError(error, `Invalid ${description}. Valid values are ${choices.join(", ")}`);
}

/** Returns a hash that is equal for two schemas exactly if they share an id. */
export function fingerprintOf({ schemaType, references, metadata, ruleSet, schema }: Schema): string {
  const head = JSON.stringify([schemaType, references, metadata, ruleSet]);
  return createHash("sha256").update(head).update(schema).digest("base64");
}

/**
 * Derives a GUID from a schema's content. It is the GUID that Confluent's registry gives to the same schema.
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
  return parseGuid(hash.update(guidInputOf(metadata, ruleSet) + salt).digest("hex"))!;
}

/** Returns a GUID in lower case and with hyphens, or undefined if the text is not a GUID. */
export function parseGuid(text: string): string | undefined {
  return /^([\da-f]{8})-?([\da-f]{4})-?([\da-f]{4})-?([\da-f]{4})-?([\da-f]{12})$/
    .exec(text.toLowerCase())
    ?.slice(1)
    .join("-");
}
