/** Finds stored versions, and converts them to responses. */
import { RegistryError } from "../errors.ts";
import { type Fields, isIntFrom, type Version, writeSchema } from "../state/model.ts";
import type { RegistryState } from "../state/registry-state.ts";
import type { Call } from "./call.ts";

export function isLatest(selector: string): boolean {
  return selector.toLowerCase() === "latest" || selector === "-1";
}

export function requireVersions(state: RegistryState, subject: string, includeDeleted: boolean): Version[] {
  const versions = state.versions(subject, includeDeleted);
  if (versions.length === 0) throw new RegistryError("subjectNotFound", `Subject '${subject}' not found.`);
  return versions;
}

/** @param selector A version number, `latest` or `-1`. */
export function requireVersion(
  state: RegistryState,
  subject: string,
  selector: string,
  includeDeleted: boolean,
): Version {
  if (isLatest(selector)) return requireVersions(state, subject, includeDeleted).at(-1)!;
  const stored = state.version(subject, readVersionNumber(selector));
  if (stored && (includeDeleted || !stored.deleted)) return stored;
  requireVersions(state, subject, includeDeleted);
  throw versionNotFound(selector);
}

export function readVersionNumber(selector: string): number {
  if (/^\d+$/.test(selector) && isIntFrom(1, Number(selector))) return Number(selector);
  throw new RegistryError(
    "invalidVersion",
    `The specified version '${selector}' is not a valid version id. ` +
      'Allowed values are between [1, 2^31-1] and the string "latest"',
  );
}

export function versionNotFound(selector: string): RegistryError {
  return new RegistryError("versionNotFound", `Version ${selector} not found.`);
}

/** Returns a schema's text in the format that the client asked for. */
export function formatText(call: Call, stored: Version): string {
  const format = call.query.get("format");
  return format ? call.parser.parseStored(stored).format(format) : stored.schema;
}

export function describeVersion(call: Call, stored: Version): Fields {
  const { subject, version, id, guid, deleted } = stored;
  const schema = formatText(call, stored);
  return { subject, version, id, guid, ...writeSchema(stored), schema, deleted: deleted || undefined };
}

/** Applies the `deleted` and `deletedOnly` parameters. */
export function filterDeleted<T extends { readonly deleted: boolean }>(call: Call, items: readonly T[]): readonly T[] {
  if (call.flag("deletedOnly")) return items.filter(({ deleted }) => deleted);
  return call.flag("deleted") ? items : items.filter(({ deleted }) => !deleted);
}
