/** Holds the versions, and finds them by subject, id, GUID, content and reference. A change takes constant time. */
import { Index, VersionTable } from "./collections.ts";
import { footprintOfEntry, footprintOfName } from "./footprint.ts";
import type { Entry, Reference, Version } from "./model.ts";

export class VersionStore {
  /** An id has several entries only if another registry gave it to different schemas. */
  readonly byId = new Index<number, Entry>();
  readonly byGuid = new Index<string, Entry>();
  readonly byFingerprint = new Index<string, Entry>();
  readonly live = new VersionTable();
  readonly deleted = new VersionTable();
  footprint = 0;
  readonly #holders = new Index<Entry, Version>();
  readonly #referrers = new Index<string, Entry>();
  /** The order of the records of ids with several entries. A version without a rank precedes the conflict. */
  readonly #ranks = new WeakMap<Version, number>();
  #lastRank = 0;

  /** Returns the entries of an id in the order in which the compacted log has them, so that all readers agree. */
  entriesWithId(id: number): Entry[] {
    const entries = [...this.byId.get(id)];
    if (entries.length < 2) return entries;
    const rankOf = (entry: Entry): number =>
      [...this.#holders.get(entry)].reduce((min, held) => Math.min(min, this.#ranks.get(held) ?? 0), this.#lastRank);
    const ranks = new Map(entries.map((entry) => [entry, rankOf(entry)]));
    return entries.sort((a, b) => ranks.get(a)! - ranks.get(b)!);
  }

  /** Notes that the latest record of the log is this version's. */
  markWritten(stored: Version): void {
    if (this.byId.count(stored.id) > 1) this.#ranks.set(stored, ++this.#lastRank);
  }

  /** Returns a version even if it is soft-deleted. */
  get(subject: string, version: number): Version | undefined {
    return this.live.get(subject, version) ?? this.deleted.get(subject, version);
  }

  /** Returns the versions that have these entries, including soft-deleted ones. */
  *holders(entries: Iterable<Entry>): Generator<Version> {
    for (const entry of entries) yield* this.#holders.get(entry);
  }

  /** Returns the versions that reference a version directly, including soft-deleted ones. */
  referrers(target: Pick<Version, "subject" | "version">): Version[] {
    return [...this.holders(this.#referrers.get(keyOf(target)))];
  }

  /** Adds a version whose subject and number are free. It shares the strings of an equal entry. */
  add({ subject, version, ts, isLegacy, deleted, ...content }: Version): void {
    const entry = this.#findEntry(content);
    const { id, guid, fingerprint, schemaType, schema, references, metadata, ruleSet } = entry ?? content;
    // A literal with all members is smaller than an object that a spread extends.
    const stored: Version = {
      subject,
      version,
      ts,
      isLegacy,
      deleted,
      id,
      guid,
      fingerprint,
      schemaType,
      schema,
      references,
      metadata,
      ruleSet,
    };
    if (!entry) this.#index("add", stored);
    this.#holders.add(entry ?? stored, stored);
    this.markWritten(stored);
    this.footprint += footprintOfName(subject);
    this.#tableOf(stored).add(stored);
  }

  remove(stored: Version): void {
    const entry = this.#findEntry(stored)!;
    this.#tableOf(stored).remove(stored);
    this.#holders.remove(entry, stored);
    this.footprint -= footprintOfName(stored.subject);
    if (this.#holders.count(entry) === 0) this.#index("remove", entry);
  }

  setDeleted(stored: Version, deleted: boolean): void {
    this.#tableOf(stored).remove(stored);
    stored.deleted = deleted;
    this.#tableOf(stored).add(stored);
  }

  #tableOf({ deleted }: Version): VersionTable {
    return deleted ? this.deleted : this.live;
  }

  #findEntry(wanted: Entry): Entry | undefined {
    const { id, guid } = wanted;
    // Imports can give one schema any number of ids.
    const candidates = this.byId.count(id) <= this.byGuid.count(guid) ? this.byId.get(id) : this.byGuid.get(guid);
    for (const entry of candidates) if (isSameEntry(entry, wanted)) return entry;
    return undefined;
  }

  #index(action: "add" | "remove", entry: Entry): void {
    this.footprint += (action === "add" ? 1 : -1) * footprintOfEntry(entry);
    this.byId[action](entry.id, entry);
    this.byGuid[action](entry.guid, entry);
    this.byFingerprint[action](entry.fingerprint, entry);
    for (const reference of entry.references) this.#referrers[action](keyOf(reference), entry);
  }
}

export function isSameEntry(a: Entry, b: Entry): boolean {
  return a.id === b.id && a.guid === b.guid && a.fingerprint === b.fingerprint;
}

function keyOf({ subject, version }: Omit<Reference, "name">): string {
  return `${version} ${subject}`;
}
