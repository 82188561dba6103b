/** Soft deletion hides a version but keeps its id usable. Permanent deletion, which must follow it, removes both. */
import { RegistryError } from "../errors.ts";
import type { LogRecord } from "../ports.ts";
import type { Version } from "../state/model.ts";
import { deleteSubjectRecord, schemaRecord, subjectKey, tombstone } from "../state/records.ts";
import type { RegistryState } from "../state/registry-state.ts";
import type { Decision } from "../state/store.ts";
import type { Call } from "./call.ts";
import { requireWritable } from "./settings.ts";
import { readVersionNumber, requireSubject, requireVersion, resolveAmongDeleted } from "./versions.ts";

export function deleteSubject(call: Call): Promise<number[]> {
  const subject = call.subject!;
  const permanent = call.flag("permanent");
  return call.store.write((state) => {
    requireSubject(state, subject, true);
    const all = state.versions(subject, true);
    const live = state.versions(subject, false);
    if (!permanent && live.length === 0) {
      throw new RegistryError(
        "subjectSoftDeleted",
        `Subject '${subject}' was soft deleted. Set permanent=true to delete permanently`,
      );
    }
    requireWritable(state, subject);
    const versions = permanent ? all : live;
    for (const stored of versions) {
      const referrers = state.referrers(stored).filter((referrer) => referrer.subject !== subject);
      requireUnreferenced(stored, referrers, permanent);
      if (permanent && !stored.deleted) {
        throw new RegistryError(
          "subjectNotSoftDeleted",
          `Subject '${subject}' was not deleted first before being permanently deleted`,
        );
      }
    }
    // Compaction removes the previous DELETE_SUBJECT record, so this write must cover all that it did: the new record
    // includes the soft-deleted versions, and versions that were cleared get tombstones.
    const tombstones = state
      .versionNumbers(subject)
      .filter((version) => permanent || !state.version(subject, version))
      .flatMap((version) => state.versionTombstones(subject, version));
    const deletion = permanent
      ? [
          tombstone(subjectKey("DELETE_SUBJECT", subject)),
          ...settingTombstones(state, subject),
          ...keepMeanings(state, all),
        ]
      : [deleteSubjectRecord(subject, all.at(-1)!.version)];
    return {
      records: [...tombstones, ...deletion],
      result: versions.map(({ version }) => version),
      isAllowedWhenFull: true,
    };
  });
}

export function deleteVersion(call: Call): Promise<number> {
  const subject = call.subject!;
  const permanent = call.flag("permanent");
  return call.store.write((state) => {
    const requested = readVersionNumber(call.selector);
    const number = permanent ? resolveAmongDeleted(state, subject, requested) : requested;
    const stored = requireVersion(state, subject, number, true);
    const { version } = stored;
    if (!permanent && stored.deleted) {
      throw new RegistryError(
        "versionSoftDeleted",
        `Subject '${subject}' Version ${version} was soft deleted. Set permanent=true to delete permanently`,
      );
    }
    requireWritable(state, subject);
    const referrers = state.referrers(stored).filter((referrer) => referrer !== stored);
    requireUnreferenced(stored, referrers, permanent);
    const decide = (records: LogRecord[]): Decision<number> => ({
      records: [...records, ...keepMeanings(state, [stored])],
      result: version,
      isAllowedWhenFull: true,
    });
    if (!permanent) return decide([schemaRecord({ ...stored, deleted: true })]);
    if (!stored.deleted) {
      throw new RegistryError(
        "versionNotSoftDeleted",
        `Subject '${subject}' Version ${version} was not deleted first before being permanently deleted`,
      );
    }
    const settings = state.versions(subject, true).length === 1 ? settingTombstones(state, subject) : [];
    return decide([...state.versionTombstones(subject, version), ...settings]);
  });
}

/**
 * An id that another registry gave to different schemas means the one whose record comes first. The other records are
 * written again, so that its schema still comes first when the records of these versions are replaced.
 */
function keepMeanings(state: RegistryState, changed: readonly Version[]): LogRecord[] {
  const later = changed.flatMap(({ id, fingerprint }) => {
    const entries = state.entriesWithId(id);
    return entries[0]!.fingerprint === fingerprint ? entries.filter((entry) => entry.fingerprint !== fingerprint) : [];
  });
  return [...state.holders([...new Set(later)])].filter((held) => !changed.includes(held)).map(schemaRecord);
}

/**
 * A soft-deleted schema is still used to read records, so it prevents the permanent deletion of what it references.
 * The error names no referrer, because the client may not be allowed to read it.
 */
function requireUnreferenced({ subject, version }: Version, referrers: readonly Version[], permanent: boolean): void {
  if (!referrers.some(({ deleted }) => permanent || !deleted)) return;
  throw new RegistryError(
    "referenced",
    `One or more references exist to the schema {magic=1,keytype=SCHEMA,subject=${subject},version=${version}}.`,
  );
}

/** A subject loses its settings when its last version is deleted permanently. */
function settingTombstones(state: RegistryState, subject: string): LogRecord[] {
  return [...state.settingTombstones("CONFIG", subject), ...state.settingTombstones("MODE", subject)];
}
