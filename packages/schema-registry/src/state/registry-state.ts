/**
 * The state that the records of the log add up to. It depends only on the last record of each key and on the order of
 * those records, so compaction does not change it.
 */
import { LIMITS } from "../formats/limits.ts";
import type { LogRecord, StoredRecord } from "../ports.ts";
import { Index } from "./collections.ts";
import { type Fields, isIntFrom } from "./fields.ts";
import { footprintOfConfig, footprintOfName } from "./footprint.ts";
import {
  type CompatibilityLevel,
  type Config,
  type Entry,
  type Mode,
  type Reference,
  readConfig,
  readMode,
  type Schema,
  type Version,
} from "./model.ts";
import {
  MAX_ID_SUBJECT,
  maxIdRecord,
  parseFields,
  readId,
  readVersion,
  schemaKey,
  subjectKey,
  textOf,
  tombstone,
} from "./records.ts";
import { isSameEntry, VersionStore } from "./version-store.ts";

const WITHOUT_METADATA = Object.fromEntries(
  ["metadata", "ruleSet", "defaultMetadata", "overrideMetadata", "defaultRuleSet", "overrideRuleSet"].map((name) => [
    name,
    null,
  ]),
);

/** New ids follow any id up to this one, and a higher one only if it is close to the last. */
export const FOLLOWED_ID_MAX = 2_000_000_000;
const FOLLOWED_GAP_MAX = 100;

/** The context whose settings Confluent applies if the default context has none. Only a migrated log has them. */
const GLOBAL_CONTEXT = ":.__GLOBAL:";

export class RegistryState {
  /** The key null holds the global setting. */
  readonly configs = new Map<string | null, Config>();
  readonly modes = new Map<string | null, Mode>();
  /** The offsets of unreadable SCHEMA records whose id is unknown, by key. */
  readonly unknownIds = new Map<string, number>();
  /** The contexts of the skipped SCHEMA records, by key. */
  readonly skippedVersions = new Map<string, string>();
  /** The highest id that was ever in use. */
  maxId = 0;

  readonly #versions = new VersionStore();
  /**
   * The keys of the records of a version number, unless that is just a stored version with the key that this registry
   * writes. Redpanda and old versions of Karapace write several keys for one version, and a key holds no version if its
   * record is unreadable or was cleared by a CLEAR_SUBJECT record.
   */
  readonly #unusualKeys = new Map<string, Map<number, Set<string>>>();
  /** All keys under which a CONFIG or MODE record is stored, by the key that this registry writes. */
  readonly #settingKeys = new Index<string, string>();
  /**
   * By Confluent's key, the other spellings that its tombstone did not cover. A tombstone of another spelling leaves no
   * orphans, because an operator may have written it to remove just that record.
   */
  readonly #orphanedKeys = new Map<string, readonly string[]>();
  /** The settings of {@link GLOBAL_CONTEXT}, which is not a subject. */
  readonly #fallback = { configs: new Map<string | null, Config>(), modes: new Map<string | null, Mode>() };
  readonly #skippedContexts = new Set<string>();
  readonly #onError: (error: Error) => void;
  #recordedMaxId = 0;
  #settingsFootprint = 0;

  constructor(onError: (error: Error) => void) {
    this.#onError = onError;
  }

  /** An estimate of the bytes in memory. */
  get footprint(): number {
    return this.#versions.footprint + this.#settingsFootprint;
  }

  /** Returns the subjects that have a version, in sorted order. */
  subjects(includeDeleted: boolean, prefix = ""): string[] {
    const { live, deleted } = this.#versions;
    const onlyDeleted = includeDeleted ? [...deleted.subjects()].filter((subject) => !live.has(subject)) : [];
    return [...live.subjects(), ...onlyDeleted].filter((subject) => subject.startsWith(prefix)).sort();
  }

  hasVersions(subject: string, includeDeleted: boolean): boolean {
    return this.#versions.live.has(subject) || (includeDeleted && this.#versions.deleted.has(subject));
  }

  /** Returns a subject's versions in ascending order. */
  versions(subject: string, includeDeleted: boolean): Version[] {
    const { live, deleted } = this.#versions;
    return live
      .list(subject)
      .concat(includeDeleted ? deleted.list(subject) : [])
      .sort((a, b) => a.version - b.version);
  }

  /** Returns a version even if it is soft-deleted. */
  version(subject: string, version: number): Version | undefined {
    return this.#versions.get(subject, version);
  }

  /** Returns the version numbers that have a record, whether or not it holds a usable schema. */
  versionNumbers(subject: string): number[] {
    const stored = this.versions(subject, true).map(({ version }) => version);
    return [...new Set([...stored, ...(this.#unusualKeys.get(subject)?.keys() ?? [])])].sort((a, b) => a - b);
  }

  /** Returns the schemas that have an id, in log order. There are several only if another registry reused the id. */
  entriesWithId(id: number): Entry[] {
    return this.#versions.entriesWithId(id);
  }

  entriesWithGuid(guid: string): Entry[] {
    return [...this.#versions.byGuid.get(guid)];
  }

  entriesWithFingerprint(fingerprint: string): Entry[] {
    return [...this.#versions.byFingerprint.get(fingerprint)];
  }

  /** Returns the versions that have these entries, including soft-deleted ones. The iteration sees later changes. */
  holders(entries: readonly Entry[]): Iterable<Version> {
    return this.#versions.holders(entries);
  }

  /** Returns the versions that reference a version directly, including soft-deleted ones. */
  referrers(stored: Pick<Version, "subject" | "version">): Version[] {
    return this.#versions.referrers(stored);
  }

  /** Returns the direct and indirect references of a schema, or null if there are too many to parse it. */
  allReferences(schema: Schema): Reference[] | null {
    const references: Reference[] = [];
    const visited = new Set([schema]);
    for (const referrer of visited) {
      for (const reference of referrer.references) {
        references.push(reference);
        visited.add(this.version(reference.subject, reference.version) ?? schema);
        if (visited.size > LIMITS.references + 1) return null;
      }
    }
    return references;
  }

  get fallbackConfig(): Config | undefined {
    return this.#fallback.configs.get(GLOBAL_CONTEXT);
  }

  get globalConfig(): Config | undefined {
    return this.configs.get(null) ?? this.fallbackConfig;
  }

  /** A subject's configuration replaces the global one, except that it inherits the compatibility level and policy. */
  effectiveConfig(subject: string | null): Config & { readonly compatibilityLevel: CompatibilityLevel } {
    const global = this.globalConfig;
    const { compatibilityLevel = "BACKWARD", compatibilityPolicy } = global ?? {};
    return {
      compatibilityLevel,
      ...(compatibilityPolicy && { compatibilityPolicy }),
      ...(this.configs.get(subject) ?? global),
    };
  }

  effectiveMode(subject: string | null): Mode {
    const global = this.modes.get(null) ?? this.#fallback.modes.get(GLOBAL_CONTEXT) ?? "READWRITE";
    return global === "READONLY_OVERRIDE" ? global : (this.modes.get(subject) ?? global);
  }

  /** Returns a tombstone for every key of a version. A key without one would bring it back after compaction. */
  versionTombstones(subject: string, version: number): LogRecord[] {
    return Array.from(this.#keysOf(subject, version), tombstone);
  }

  settingTombstones(keytype: "CONFIG" | "MODE", subject: string | null): LogRecord[] {
    return Array.from(this.#settingKeys.get(subjectKey(keytype, subject)), tombstone);
  }

  /**
   * Returns the tombstones without which compaction would undo another registry's deletions. They do not cover a
   * version that Redpanda later wrote again, or a tombstone whose own key has an old spelling.
   */
  missingTombstones(countMax: number): LogRecord[] {
    const records: LogRecord[] = [];
    for (const keys of this.#orphanedKeys.values()) {
      for (const key of keys) if (records.push(tombstone(key)) === countMax) return records;
    }
    return records;
  }

  /** Adds a record of the highest id to a write, if compaction could otherwise remove the last trace of that id. */
  preserveMaxId(records: readonly LogRecord[]): readonly LogRecord[] {
    const isAtRisk = this.#versions.byId.count(this.maxId) === 0 || records.some(({ value }) => value === null);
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
      if (key.includes("SCHEMA") || value?.includes('"schema"')) for (const id of valid) this.#raiseMaxId(id);
      if (valid.length === 0 && value !== null && key.includes('"SCHEMA"')) this.unknownIds.set(key, record.offset);
      this.#onError(new Error(`skipped the schema record at offset ${record.offset}: ${(error as Error).message}`));
    }
  }

  #apply(keyText: string, value: string | null, offset: number): void {
    const key = parseFields(keyText, "key");
    const subject = key.subject ?? null;
    if (subject !== null && typeof subject !== "string") throw new Error("its subject is not a string");
    const isFallback = subject === GLOBAL_CONTEXT && key.keytype !== "SCHEMA";
    if (subject?.startsWith(":.") && !isFallback) {
      const context = subject.split(":")[1]!;
      if (value === null) this.skippedVersions.delete(keyText);
      else if (key.keytype === "SCHEMA") this.skippedVersions.set(keyText, context);
      this.#skipContext(context);
      return;
    }
    const { configs, modes } = isFallback ? this.#fallback : this;
    switch (key.keytype) {
      case "SCHEMA":
        if (subject === null || !isIntFrom(1, key.version)) throw new Error("its key has no subject or no version");
        this.#applySchema(subject, key.version, keyText, value, offset, key.seq !== undefined && key.seq !== offset);
        break;
      case "CONFIG":
        this.#trackSetting(subjectKey("CONFIG", subject), keyText, value);
        this.#settingsFootprint -= footprintOfConfig(subject, configs.get(subject));
        configs.delete(subject);
        if (value !== null) configs.set(subject, this.#read(readConfig, value, offset));
        this.#settingsFootprint += footprintOfConfig(subject, configs.get(subject));
        break;
      case "MODE":
        this.#trackSetting(subjectKey("MODE", subject), keyText, value);
        if (modes.delete(subject)) this.#settingsFootprint -= footprintOfName(subject);
        if (value !== null) modes.set(subject, readMode(parseFields(value, "value")));
        if (value !== null) this.#settingsFootprint += footprintOfName(subject);
        break;
      case "DELETE_SUBJECT":
        if (subject !== null && value !== null) this.#softDelete(subject, parseFields(value, "value"));
        break;
      case "CLEAR_SUBJECT":
      case "CLEAR_SUBJECTS":
        if (value !== null) this.#clear(subject === null ? [...this.#versions.deleted.subjects()] : [subject]);
        break;
      case "NOOP":
        if (subject === MAX_ID_SUBJECT && value !== null) {
          this.#recordedMaxId = readId(parseFields(value, "value"));
          this.#raiseMaxId(this.#recordedMaxId);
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
  #applySchema(
    subject: string,
    version: number,
    key: string,
    value: string | null,
    offset: number,
    isDisplaced: boolean,
  ): void {
    const keys = this.#keysOf(subject, version);
    const previous = this.version(subject, version);
    let stored: Version | undefined;
    try {
      if (value === null) return;
      stored = this.#read((fields) => readVersion(subject, version, fields), value, offset);
      if (previous && keys.has(key) && !isSameEntry(previous, stored)) this.#versions.remove(previous);
      this.#store(stored, isDisplaced);
    } finally {
      // Compaction removes the previous record of this key even if the new one is unreadable.
      if (previous && !stored && (value === null || keys.has(key))) this.#versions.remove(previous);
      keys[value === null ? "delete" : "add"](key);
      this.#trackOrphans(schemaKey(subject, version), key, value === null ? [...keys] : []);
      this.#setKeys(subject, version, keys);
    }
  }

  #store(stored: Version, isDisplaced: boolean): void {
    const previous = this.version(stored.subject, stored.version);
    if (previous && isSameEntry(previous, stored)) {
      this.#versions.setDeleted(previous, stored.deleted);
      this.#versions.markWritten(previous);
      return;
    }
    const [first = stored] = this.#versions.byId.get(stored.id);
    const isIdTaken = first.fingerprint !== stored.fingerprint;
    if (isDisplaced && (isIdTaken || (previous && previous.id !== stored.id))) {
      throw new Error("it lost a race with an earlier record");
    }
    if (previous) this.#versions.remove(previous);
    this.#versions.add(stored);
    this.#raiseMaxId(stored.id);
    if (isIdTaken) this.#onError(new Error(`the log holds different schemas with the id ${stored.id}`));
  }

  /** One imported id must not use up all others, because the highest id never decreases. */
  #raiseMaxId(id: number): void {
    if (id <= Math.max(FOLLOWED_ID_MAX, this.maxId + FOLLOWED_GAP_MAX)) this.maxId = Math.max(this.maxId, id);
  }

  /** Reads a value. Malformed metadata and rules are reported and left out, so that the rest is still served. */
  #read<T>(read: (fields: Fields) => T, value: string, offset: number): T {
    const fields = parseFields(value, "value");
    try {
      return read(fields);
    } catch (error) {
      const rest = read({ ...fields, ...WITHOUT_METADATA });
      const reason = (error as Error).message;
      this.#onError(new Error(`skipped the metadata and rules of the schema record at offset ${offset}: ${reason}`));
      return rest;
    }
  }

  #softDelete(subject: string, { version }: Fields): void {
    if (!isIntFrom(0, version)) throw new Error("its value has no version");
    for (const stored of this.#versions.live.list(subject)) {
      if (stored.version <= version) this.#versions.setDeleted(stored, true);
    }
  }

  #clear(subjects: readonly string[]): void {
    for (const stored of subjects.flatMap((subject) => this.#versions.deleted.list(subject))) {
      const keys = this.#keysOf(stored.subject, stored.version);
      this.#versions.remove(stored);
      this.#setKeys(stored.subject, stored.version, keys);
    }
  }

  #keysOf(subject: string, version: number): Set<string> {
    const unusual = this.#unusualKeys.get(subject)?.get(version);
    return unusual ?? new Set(this.version(subject, version) ? [schemaKey(subject, version)] : []);
  }

  #setKeys(subject: string, version: number, keys: Set<string>): void {
    const isUsual = keys.size === 1 && keys.has(schemaKey(subject, version)) && this.version(subject, version);
    const unusual = this.#unusualKeys.get(subject);
    if (keys.size > 0 && !isUsual) this.#unusualKeys.set(subject, (unusual ?? new Map()).set(version, keys));
    else if (unusual?.delete(version) && unusual.size === 0) this.#unusualKeys.delete(subject);
  }

  #trackSetting(ownKey: string, key: string, value: string | null): void {
    this.#settingKeys[value === null ? "remove" : "add"](ownKey, key);
    this.#trackOrphans(ownKey, key, value === null ? [...this.#settingKeys.get(ownKey)] : []);
  }

  /** @param remaining The keys that still have a record after a tombstone of `key`. Empty after any other record. */
  #trackOrphans(ownKey: string, key: string, remaining: readonly string[]): void {
    if (remaining.length === 0) this.#orphanedKeys.delete(ownKey);
    else if (key === ownKey || this.#orphanedKeys.has(ownKey)) this.#orphanedKeys.set(ownKey, remaining);
  }

  /** Each context has its own ids, which would collide with those of the default context. */
  #skipContext(context: string): void {
    if (this.#skippedContexts.has(context)) return;
    this.#skippedContexts.add(context);
    this.#onError(new Error(`skipped the records of context ${JSON.stringify(context)}: contexts are not supported`));
  }
}
