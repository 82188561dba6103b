/** Checks records that were not made by this registry, such as those that a client copies from another one. */
import type { LogRecord } from "../ports.ts";
import type { Version } from "./model.ts";
import { parseFields, textOf } from "./records.ts";
import { FOLLOWED_ID_MAX, RegistryState } from "./registry-state.ts";

/** Returns why the records could change or remove a schema, or null if they only add versions. */
export function findConflict(state: RegistryState, records: readonly LogRecord[]): string | null {
  const problems: Error[] = [];
  const added = new RegistryState((error) => problems.push(error));
  for (const [offset, record] of records.entries()) {
    const place = placeOf(record);
    if (place === null) return `record ${offset} is not a version of a subject`;
    const earlier = added.version(place.subject, place.version) ?? state.version(place.subject, place.version);
    if (earlier === undefined && state.referrers(place).length > 0) {
      return `record ${offset} would replace a lost version that other schemas reference; import it instead`;
    }
    const before = earlier && contentOf(earlier);
    added.apply({ ...record, offset });
    const version = added.version(place.subject, place.version);
    if (version === undefined || problems.length > 0) return `record ${offset} is invalid or contradicts another one`;
    if (isIdTaken(state, version) || hasOtherSchema(added, version))
      return `record ${offset} has the id ${version.id} or a GUID of another schema`;
    if (before !== undefined && before !== contentOf(version)) {
      return `record ${offset} would change version ${place.version} of its subject`;
    }
  }
  return null;
}

function contentOf({ id, fingerprint, guid, deleted }: Version): string {
  return [id, fingerprint, guid, deleted].join();
}

function placeOf({ key, value }: LogRecord): { readonly subject: string; readonly version: number } | null {
  try {
    const { keytype, subject, version } = parseFields(textOf(key) ?? "", "key");
    const isVersion = keytype === "SCHEMA" && typeof subject === "string" && typeof version === "number";
    return isVersion && value !== null ? { subject, version } : null;
  } catch {
    return null;
  }
}

/** An id without a schema may have belonged to one that was deleted or lost. `maxId` omits the highest ids. */
function isIdTaken(state: RegistryState, version: Version): boolean {
  const mayBeIssued = version.id <= state.maxId || version.id > FOLLOWED_ID_MAX;
  return (mayBeIssued && state.entriesWithId(version.id).length === 0) || hasOtherSchema(state, version);
}

function hasOtherSchema(state: RegistryState, { id, guid, fingerprint }: Version): boolean {
  return [...state.entriesWithId(id), ...state.entriesWithGuid(guid)].some(
    (entry) => entry.fingerprint !== fingerprint,
  );
}
