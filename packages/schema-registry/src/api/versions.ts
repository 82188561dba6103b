/** Finds stored versions, and converts them to responses. */
import { RegistryError } from "../errors.ts";
import { InvalidSchemaError } from "../formats/format.ts";
import { type Fields, parseInt32 } from "../state/fields.ts";
import { type Version, writeSchema } from "../state/model.ts";
import type { RegistryState } from "../state/registry-state.ts";
import type { Call } from "./call.ts";

/** The version number that stands for the latest live version. */
export const LATEST = -1;

export function requireSubject(state: RegistryState, subject: string, includeDeleted: boolean): void {
  if (state.hasVersions(subject, includeDeleted)) return;
  throw new RegistryError("subjectNotFound", `Subject '${subject}' not found.`);
}

export function findVersion(
  state: RegistryState,
  subject: string,
  number: number,
  includeDeleted: boolean,
): Version | undefined {
  const stored = number === LATEST ? state.versions(subject, false).at(-1) : state.version(subject, number);
  return includeDeleted || !stored?.deleted ? stored : undefined;
}

export function requireVersion(
  state: RegistryState,
  subject: string,
  number: number,
  includeDeleted: boolean,
): Version {
  const stored = findVersion(state, subject, number, includeDeleted);
  if (stored) return stored;
  requireSubject(state, subject, includeDeleted);
  throw versionNotFound(number);
}

/** Replaces {@link LATEST} with the subject's highest version, even if that is soft-deleted. */
export function resolveAmongDeleted(state: RegistryState, subject: string, number: number): number {
  return number === LATEST ? (state.versions(subject, true).at(-1)?.version ?? LATEST) : number;
}

export function readVersionNumber(selector: string): number {
  const text = selector.trim().toLowerCase();
  const number = text === "latest" ? LATEST : (parseInt32(text) ?? 0);
  if (number > 0 || number === LATEST) return number;
  throw new RegistryError(
    "invalidVersion",
    `The specified version '${selector}' is not a valid version id. ` +
      'Allowed values are between [1, 2^31-1] and the string "latest"',
  );
}

export function versionNotFound(number: number): RegistryError {
  return new RegistryError("versionNotFound", `Version ${number} not found.`);
}

/** Returns the result of `parse`, or undefined if the schema is invalid, which a stored one can be. */
export function unlessInvalid<T>(parse: () => T): T | undefined {
  try {
    return parse();
  } catch (error) {
    if (error instanceof InvalidSchemaError) return undefined;
    throw error;
  }
}

/** Returns a schema's text in the format that the client asked for. An invalid schema has only its stored text. */
export function formatText(call: Call, stored: Version): string {
  const format = call.query.get("format")?.trim();
  if (!format) return stored.schema;
  call.authorizeReferences(stored, "the schema");
  return unlessInvalid(() => call.parser.parseStored(stored).format(format)) ?? stored.schema;
}

export function describeVersion(call: Call, stored: Version, schema = formatText(call, stored)): Fields {
  const { subject, version, id, guid, ts, deleted } = stored;
  return { subject, version, id, guid, ...writeSchema(stored), schema, ts, deleted };
}

/** Applies the `deleted` and `deletedOnly` parameters. */
export function filterDeleted<T extends { readonly deleted: boolean }>(call: Call, items: readonly T[]): readonly T[] {
  if (call.flag("deletedOnly")) return items.filter(({ deleted }) => deleted);
  return call.flag("deleted") ? items : items.filter(({ deleted }) => !deleted);
}
