/**
 * The state that the records of the log add up to. It depends only on the last record of each key and on the order of
 * those records, so compaction does not change it.
 */
import type { LogRecord, StoredRecord } from "../ports.ts";
import {
  type CompatibilityLevel,
  type Config,
  type Fields,
  fingerprintOf,
  guidOf,
  isIntFrom,
  type Mode,
  readConfig,
  readMode,
  readSchema,
  type Version,
} from "./model.ts";
import { MAX_ID_SUBJECT, maxIdRecord, parseFields, schemaKey, subjectKey, textOf, tombstone } from "./records.ts";

const GUID = /^[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}$/;

/** Versions by some property, in the order of their records. */
class Index<K> {
  readonly #versions = new Map<K, Version[]>();

  get(key: K): readonly Version[] {
    return this.#versions.get(key) ?? [];
  }

  add(key: K, version: Version): void {
    const versions = this.#versions.get(key);
    if (versions) versions.push(version);
    else this.#versions.set(key, [version]);
  }

  remove(key: K, version: Version): void {
    const rest = this.get(key).filter((other) => other !== version);
    if (rest.length > 0) this.#versions.set(key, rest);
    else this.#versions.delete(key);
  }
}

/** A version number of a subject that has records in the log. */
interface Slot {
  /** The keys of those records. Redpanda and old versions of Karapace write several keys for one version. */
  readonly keys: Set<string>;
  /** Undefined if the record is unreadable, or was cleared by a CLEAR_SUBJECT record. */
  stored: Version | undefined;
}

export class RegistryState {
  readonly byId = new Index<number>();
  readonly byGuid = new Index<string>();
  readonly byFingerprint = new Index<string>();
  /** The key null holds the global setting. */
  readonly configs = new Map<string | null, Config>();
  readonly modes = new Map<string | null, Mode>();
  /** The offsets of unreadable SCHEMA records whose id is unknown, by key. */
  readonly unknownIds = new Map<string, number>();
  /** The highest id that was ever in use. */
  maxId = 0;

  readonly #subjects = new Map<string, Map<number, Slot>>();
  readonly #referrers = new Index<string>();
  /** All keys under which a CONFIG or MODE record is stored, by the key that this registry writes. */
  readonly #settingKeys = new Map<string, Set<string>>();
  readonly #skippedContexts = new Set<string>();
  readonly #onError: (error: Error) => void;
  #recordedMaxId = 0;

  constructor(onError: (error: Error) => void) {
    this.#onError = onError;
  }

  /** Returns the subjects that have a version, in sorted order. */
  subjects(includeDeleted: boolean): string[] {
    return [...this.#subjects.keys()].filter((subject) => this.versions(subject, includeDeleted).length > 0).sort();
  }

  /** Returns a subject's versions in ascending order. */
  versions(subject: string, includeDeleted: boolean): Version[] {
    const versions: Version[] = [];
    for (const { stored } of this.#subjects.get(subject)?.values() ?? []) {
      if (stored && (includeDeleted || !stored.deleted)) versions.push(stored);
    }
    return versions.sort((a, b) => a.version - b.version);
  }

  /** Returns a version even if it is soft-deleted. */
  version(subject: string, version: number): Version | undefined {
    return this.#subjects.get(subject)?.get(version)?.stored;
  }

  /** Returns the version numbers that have a record, whether or not it holds a usable schema. */
  versionNumbers(subject: string): number[] {
    return [...(this.#subjects.get(subject)?.keys() ?? [])].sort((a, b) => a - b);
  }

  /** Returns the versions that reference a version directly, including soft-deleted ones. */
  referrers({ subject, version }: Version): readonly Version[] {
    return this.#referrers.get(schemaKey(subject, version));
  }

  effectiveConfig(subject: string | null): Config & { readonly compatibilityLevel: CompatibilityLevel } {
    return { compatibilityLevel: "BACKWARD", ...this.configs.get(null), ...this.configs.get(subject) };
  }

  effectiveMode(subject: string | null): Mode {
    const global = this.modes.get(null) ?? "READWRITE";
    return global === "READONLY_OVERRIDE" ? global : (this.modes.get(subject) ?? global);
  }

  /** Returns a tombstone for every key of a version. A key without one would bring it back after compaction. */
  versionTombstones(subject: string, version: number): LogRecord[] {
    return Array.from(this.#subjects.get(subject)?.get(version)?.keys ?? [], tombstone);
  }

  settingTombstones(keytype: "CONFIG" | "MODE", subject: string | null): LogRecord[] {
    return Array.from(this.#settingKeys.get(subjectKey(keytype, subject)) ?? [], tombstone);
  }

  /** Adds a record of the highest id to a write, if compaction could otherwise remove the last trace of that id. */
  preserveMaxId(records: readonly LogRecord[]): readonly LogRecord[] {
    const isAtRisk = this.byId.get(this.maxId).length === 0 || records.some(({ value }) => value === null);
    return isAtRisk && this.maxId > this.#recordedMaxId ? [maxIdRecord(this.maxId), ...records] : records;
  }

  /** Applies a record. One that cannot be read is reported and skipped, but its id is never issued. */
  apply(record: StoredRecord): void {
    const key = textOf(record.key) ?? "";
    const value = textOf(record.value);
    this.unknownIds.delete(key);
    try {
      this.#apply(key, value, record.offset);
    } catch (error) {
      const ids = Array.from(value?.matchAll(/"id"\s*:\s*"?(\d+)[\s",}]/g) ?? [], (match) => Number(match[1]));
      const valid = ids.filter((id) => isIntFrom(0, id));
      for (const id of valid) this.maxId = Math.max(this.maxId, id);
      if (valid.length === 0 && value !== null && key.includes('"SCHEMA"')) this.unknownIds.set(key, record.offset);
      this.#onError(new Error(`skipped the schema record at offset ${record.offset}: ${(error as Error).message}`));
    }
  }

  #apply(keyText: string, value: string | null, offset: number): void {
    const key = parseFields(keyText, "key");
    const subject = key.subject ?? null;
    if (subject !== null && typeof subject !== "string") throw new Error("its subject is not a string");
    if (subject?.startsWith(":.")) {
      this.#skipContext(subject);
      return;
    }
    switch (key.keytype) {
      case "SCHEMA":
        if (subject === null || !isIntFrom(1, key.version)) throw new Error("its key has no subject or no version");
        this.#applySchema(subject, key.version, keyText, value, key.seq !== undefined && key.seq !== offset);
        break;
      case "CONFIG":
        this.#trackSetting(subjectKey("CONFIG", subject), keyText, value);
        this.configs.delete(subject);
        if (value !== null) this.configs.set(subject, readConfig(parseFields(value, "value")));
        break;
      case "MODE":
        this.#trackSetting(subjectKey("MODE", subject), keyText, value);
        this.modes.delete(subject);
        if (value !== null) this.modes.set(subject, readMode(parseFields(value, "value")));
        break;
      case "DELETE_SUBJECT":
        if (subject !== null && value !== null) this.#softDelete(subject, parseFields(value, "value"));
        break;
      case "CLEAR_SUBJECT":
      case "CLEAR_SUBJECTS":
        if (value !== null) this.#clear(subject === null ? [...this.#subjects.keys()] : [subject]);
        break;
      case "NOOP":
        if (subject === MAX_ID_SUBJECT && value !== null) {
          this.#recordedMaxId = readId(parseFields(value, "value"));
          this.maxId = Math.max(this.maxId, this.#recordedMaxId);
        }
        break;
      case "CONTEXT":
        break;
      default:
        throw new Error("its key type is unknown");
    }
  }

  /**
   * @param isDisplaced Whether Redpanda meant to write the record at another offset. Either it lost a race with another
   * writer, in which case it contradicts an earlier record and does not count, or the topic is a copy.
   */
  #applySchema(subject: string, version: number, key: string, value: string | null, isDisplaced: boolean): void {
    const slots = this.#subjects.get(subject) ?? new Map<number, Slot>();
    const slot = slots.get(version) ?? { keys: new Set(), stored: undefined };
    this.#subjects.set(subject, slots.set(version, slot));
    if (value === null) {
      this.#empty(slot);
      slot.keys.delete(key);
      if (slot.keys.size === 0) slots.delete(version);
      if (slots.size === 0) this.#subjects.delete(subject);
      return;
    }
    // Compaction removes the previous record of this key even if the new one is unreadable.
    if (slot.keys.has(key)) this.#empty(slot);
    slot.keys.add(key);
    const stored = readVersion(subject, version, parseFields(value, "value"));
    const isIdTaken = this.byId.get(stored.id).some((other) => other.fingerprint !== stored.fingerprint);
    if (isDisplaced && (isIdTaken || (slot.stored && slot.stored.id !== stored.id))) {
      throw new Error("it lost a race with an earlier record");
    }
    this.#empty(slot);
    slot.stored = stored;
    this.#index("add", stored);
    this.maxId = Math.max(this.maxId, stored.id);
    if (isIdTaken) this.#onError(new Error(`the log holds different schemas with the id ${stored.id}`));
  }

  #softDelete(subject: string, { version }: Fields): void {
    if (!isIntFrom(0, version)) throw new Error("its value has no version");
    for (const stored of this.versions(subject, false)) stored.deleted = stored.version <= version;
  }

  #clear(subjects: readonly string[]): void {
    for (const subject of subjects) {
      for (const slot of this.#subjects.get(subject)?.values() ?? []) if (slot.stored?.deleted) this.#empty(slot);
    }
  }

  #empty(slot: Slot): void {
    if (slot.stored === undefined) return;
    this.#index("remove", slot.stored);
    slot.stored = undefined;
  }

  #index(action: "add" | "remove", stored: Version): void {
    this.byId[action](stored.id, stored);
    this.byGuid[action](stored.guid, stored);
    this.byFingerprint[action](stored.fingerprint, stored);
    for (const { subject, version } of stored.references) this.#referrers[action](schemaKey(subject, version), stored);
  }

  #trackSetting(ownKey: string, key: string, value: string | null): void {
    const keys = this.#settingKeys.get(ownKey) ?? new Set();
    if (value === null) keys.delete(key);
    else keys.add(key);
    if (keys.size > 0) this.#settingKeys.set(ownKey, keys);
    else this.#settingKeys.delete(ownKey);
  }

  /** Each context has its own ids, which would collide with those of the default context. */
  #skipContext(subject: string): void {
    const context = subject.split(":")[1]!;
    if (this.#skippedContexts.has(context)) return;
    this.#skippedContexts.add(context);
    this.#onError(new Error(`skipped the records of context ${JSON.stringify(context)}: contexts are not supported`));
  }
}

function readVersion(subject: string, version: number, fields: Fields): Version {
  const schema = readSchema(fields);
  const guid = typeof fields.guid === "string" && GUID.test(fields.guid) ? fields.guid : guidOf(schema);
  const deleted = fields.deleted === true;
  return { subject, version, id: readId(fields), guid, fingerprint: fingerprintOf(schema), deleted, ...schema };
}

function readId({ id }: Fields): number {
  if (!isIntFrom(0, id)) throw new Error("its value has no valid id");
  return id;
}
