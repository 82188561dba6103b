/** Soft deletion hides a version but keeps its id usable. Permanent deletion, which must follow it, removes both. */
import { RegistryError } from "../errors.ts";
import type { LogRecord } from "../ports.ts";
import type { Version } from "../state/model.ts";
import { deleteSubjectRecord, schemaRecord, subjectKey, tombstone } from "../state/records.ts";
import type { RegistryState } from "../state/registry-state.ts";
import type { Call } from "./call.ts";
import { requireWritable } from "./settings.ts";
import { isLatest, requireVersion, requireVersions } from "./versions.ts";

export function deleteSubject(call: Call): Promise<number[]> {
  const subject = call.subject!;
  const permanent = call.flag("permanent");
  return call.store.write((state) => {
    const all = requireVersions(state, subject, true);
    const live = state.versions(subject, false);
    requireWritable(state, subject);
    if (permanent && live.length > 0) {
      throw new RegistryError(
        "subjectNotSoftDeleted",
        `Subject '${subject}' was not deleted first before being permanently deleted`,
      );
    }
    if (!permanent && live.length === 0) {
      throw new RegistryError(
        "subjectSoftDeleted",
        `Subject '${subject}' was soft deleted. Set permanent=true to delete permanently`,
      );
    }
    const versions = permanent ? all : live;
    requireUnreferenced(state, versions, permanent);
    // Compaction removes the previous DELETE_SUBJECT record, so this write must cover all that it did: the new record
    // includes the soft-deleted versions, and versions that were cleared get tombstones.
    const tombstones = state
      .versionNumbers(subject)
      .filter((version) => permanent || !state.version(subject, version))
      .flatMap((version) => state.versionTombstones(subject, version));
    const deletion = permanent
      ? [tombstone(subjectKey("DELETE_SUBJECT", subject))]
      : [deleteSubjectRecord(subject, all.at(-1)!.version), ...settingTombstones(state, subject)];
    return { records: [...tombstones, ...deletion], result: versions.map(({ version }) => version) };
  });
}

export function deleteVersion(call: Call): Promise<number> {
  const subject = call.subject!;
  const permanent = call.flag("permanent");
  return call.store.write((state) => {
    const stored = requireVersion(state, subject, call.selector, permanent || !isLatest(call.selector));
    const { version } = stored;
    requireWritable(state, subject);
    if (permanent && !stored.deleted) {
      throw new RegistryError(
        "versionNotSoftDeleted",
        `Subject '${subject}' Version ${version} was not deleted first before being permanently deleted`,
      );
    }
    if (!permanent && stored.deleted) {
      throw new RegistryError(
        "versionSoftDeleted",
        `Subject '${subject}' Version ${version} was soft deleted. Set permanent=true to delete permanently`,
      );
    }
    requireUnreferenced(state, [stored], permanent);
    if (permanent) return { records: state.versionTombstones(subject, version), result: version };
    const settings = state.versions(subject, false).length === 1 ? settingTombstones(state, subject) : [];
    return { records: [schemaRecord({ ...stored, deleted: true }), ...settings], result: version };
  });
}

/** A soft-deleted schema is still used to read records, so it prevents the permanent deletion of what it references. */
function requireUnreferenced(state: RegistryState, versions: readonly Version[], permanent: boolean): void {
  const deleting = new Set(versions);
  for (const stored of versions) {
    if (state.referrers(stored).some((referrer) => !deleting.has(referrer) && (permanent || !referrer.deleted))) {
      throw new RegistryError(
        "referenced",
        "One or more references exist to the schema " +
          `{magic=1,keytype=SCHEMA,subject=${stored.subject},version=${stored.version}}.`,
      );
    }
  }
}

/** A subject loses its settings with its last live version. */
function settingTombstones(state: RegistryState, subject: string): LogRecord[] {
  return [...state.settingTombstones("CONFIG", subject), ...state.settingTombstones("MODE", subject)];
}
