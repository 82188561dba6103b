/** The routes that read subjects and their versions. */
import { RegistryError } from "../errors.ts";
import type { Fields } from "../state/fields.ts";
import { propertyOf } from "../state/metadata.ts";
import type { Schema, Version } from "../state/model.ts";
import { type Call, unqualify } from "./call.ts";
import { inherit, isEmpty, readSubmission } from "./candidate.ts";
import { findLegacy, findLossy, findMatch, findUnnormalized, type Match, shiftsIndexes } from "./matching.ts";
import {
  describeVersion,
  filterDeleted,
  formatText,
  readVersionNumber,
  requireSubject,
  requireVersion,
  resolveAmongDeleted,
  unlessInvalid,
} from "./versions.ts";

export async function listSubjects(call: Call): Promise<string[]> {
  const subjects = call.state
    .subjects(true, unqualify(call.query.get("subjectPrefix") ?? ""))
    .map((subject) => ({ subject, deleted: !call.state.hasVersions(subject, false) }));
  return call.page(await call.readable(filterDeleted(call, subjects))).map(({ subject }) => subject);
}

export function listVersions(call: Call): number[] {
  const all = call.state.versions(call.subject!, true);
  const isSigned = call.flag("deletedAsNegative");
  const versions = call.page(isSigned ? all : filterDeleted(call, all));
  requireSubject(call.state, call.subject!, call.flag("deleted") || call.flag("deletedOnly"));
  return versions.map(({ version, deleted }) => (isSigned && deleted ? -version : version));
}

export function getVersion(call: Call): Fields {
  return describeVersion(call, selectedVersion(call, call.flag("deleted")));
}

export function getVersionText(call: Call): Buffer {
  return Buffer.from(formatText(call, selectedVersion(call, call.flag("deleted"))));
}

export async function listReferrers(call: Call): Promise<number[]> {
  const referrers = filterDeleted(call, call.state.referrers(selectedVersion(call, true)));
  const ids = new Set((await call.readable(referrers)).map(({ id }) => id));
  return call.page([...ids].sort((a, b) => a - b));
}

/** Returns the latest version that has metadata with the given properties. A key without a value is ignored. */
export function getVersionByMetadata(call: Call): Fields {
  const keys = call.query.getAll("key");
  const values = call.query.getAll("value").slice(0, keys.length);
  const wanted = [...new Map(values.map((value, index) => [keys[index]!, value]))];
  const found = call.state
    .versions(call.subject!, call.flag("deleted"))
    .findLast(({ metadata }) => metadata && wanted.every(([key, value]) => propertyOf(metadata, key) === value));
  return describeVersion(call, found ?? schemaNotFound(call));
}

export function lookUpSchema(call: Call): Fields {
  const versions = call.state.versions(call.subject!, call.flag("deleted"));
  const { stored, isExact } = lookUp(call, readSubmission(call).requested, versions) ?? schemaNotFound(call);
  return { ...describeVersion(call, stored), ...(isExact && { ts: undefined, deleted: stored.deleted || undefined }) };
}

/** Tries the schema as it was sent, and then with the metadata and rules that a registration would add. */
function lookUp(call: Call, requested: Schema, versions: readonly Version[]): Match | undefined {
  if (isEmpty(requested)) return undefined;
  const legacy = findLegacy(call, requested, versions);
  if (legacy && !shiftsIndexes(call, requested, legacy)) return { stored: legacy, isExact: false };
  const forms = [requested, ...(call.state.hasVersions(call.subject!, false) ? [inherit(call, requested)] : [])];
  for (const form of forms) {
    const match = unlessInvalid(() => findMatch(call, form, versions));
    if (match) return match;
  }
  for (const find of [findUnnormalized, findLossy]) {
    for (const form of forms) {
      const stored = find(call, form, versions);
      if (stored) return { stored, isExact: false };
    }
  }
  return legacy && { stored: legacy, isExact: false };
}

function schemaNotFound(call: Call): never {
  requireSubject(call.state, call.subject!, call.flag("deleted"));
  throw new RegistryError("schemaNotFound", "Schema not found");
}

/** `latest` is a soft-deleted version only if no other is left. */
function selectedVersion({ state, subject, selector }: Call, includeDeleted: boolean): Version {
  const requested = readVersionNumber(selector);
  const isDeleted = includeDeleted && !state.hasVersions(subject!, false);
  const number = isDeleted ? resolveAmongDeleted(state, subject!, requested) : requested;
  return requireVersion(state, subject!, number, includeDeleted);
}
