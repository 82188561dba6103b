/** Compares the records of `_schemas` with those that the source's registry amounts to. */
import type { SchemaRecord } from "../../schema-log/index.ts";

const BATCH_BYTES = 256 * 1024;
/** A registry does not continue after a higher id, which only an import can have chosen. */
const FOLLOWED_ID_MAX = 2_000_000_000;

/** The last value of each key that has one. */
export type Entries = ReadonlyMap<string, string>;

/** The value of a SCHEMA record. */
interface StoredVersion {
  readonly subject: string;
  readonly version: number;
  readonly id: number;
  readonly deleted: boolean;
  readonly [member: string]: unknown;
}

const [encoder, decoder] = [new TextEncoder(), new TextDecoder()];

/** Applies records to the entries, and returns those. */
export function entriesOf(records: readonly SchemaRecord[], entries: Map<string, string> = new Map()): Entries {
  for (const { key, value } of records) {
    const name = key === null ? "" : decoder.decode(key);
    if (value === null) entries.delete(name);
    else entries.set(name, decoder.decode(value));
  }
  return entries;
}

/** The values may be from any registry, or may be invalid JSON. Quotes inside the text of a schema are escaped. */
export function highestIdIn(entries: Entries): number {
  const ids = entries.values().flatMap((value) => value.matchAll(/"id"\s*:\s*(\d+)/g).map(([, id]) => Number(id)));
  return ids.reduce((highest, id) => (id > FOLLOWED_ID_MAX ? highest : Math.max(highest, id)), 0);
}

/**
 * Returns the records that bring the copy up to date, or else why it cannot follow. A version that the source no longer
 * has is only soft-deleted, because copied records may refer to its id.
 *
 * @param local Has only what this function has returned before.
 */
export function planChanges(local: Entries, source: Entries): SchemaRecord[] | string {
  const changes = new Map<string, string | null>();
  for (const [key, value] of local) {
    if (source.has(key)) continue;
    const { keytype } = JSON.parse(key);
    if (keytype === "CONFIG" || keytype === "MODE") changes.set(key, null);
    const stored: StoredVersion | null = keytype === "SCHEMA" ? JSON.parse(value) : null;
    if (stored !== null && !stored.deleted) changes.set(key, JSON.stringify({ ...stored, deleted: true }));
  }
  for (const [key, value] of source) if (local.get(key) !== value) changes.set(key, value);
  const conflict = changes.size === 0 ? null : findConflict(versionsIn(local), versionsIn(source));
  const encode = ([key, value]: [string, string | null]): SchemaRecord => ({
    key: encoder.encode(key),
    value: value === null ? null : encoder.encode(value),
  });
  return conflict ?? Array.from(changes, encode);
}

function findConflict(local: Map<string, StoredVersion>, source: Map<string, StoredVersion>): string | null {
  // Some registries have given one id to several schemas, in different subjects.
  const sourceById = Map.groupBy(source.values(), ({ id }) => id);
  const keptIds = new Set(local.entries().flatMap(([key, { id }]) => (source.has(key) ? [] : [id])));
  for (const own of local.values()) {
    const { subject, version, id } = own;
    const others = sourceById.get(id);
    if (others?.some((other) => contentOf(other) === contentOf(own)) === false) {
      return `the source's registry has given id ${id} to another schema`;
    }
    if (others === undefined && !keptIds.has(id)) {
      return `the source's registry has replaced version ${version} of subject ${subject}, the last one with id ${id}`;
    }
  }
  return null;
}

/** Returns whether there is a version that is not deleted. */
export function hasVersions(entries: Entries): boolean {
  return versionsIn(entries)
    .values()
    .some(({ deleted }) => !deleted);
}

function versionsIn(entries: Entries): Map<string, StoredVersion> {
  const versions = entries.entries().filter(([key]) => JSON.parse(key).keytype === "SCHEMA");
  return new Map(versions.map(([key, value]) => [key, JSON.parse(value)]));
}

/** Returns what determines how a record with the schema's id is decoded. */
function contentOf({ schemaType, schema, references }: StoredVersion): string {
  return JSON.stringify([schemaType, schema, references]);
}

export function* inBatches(records: readonly SchemaRecord[]): Generator<readonly SchemaRecord[]> {
  for (let start = 0, end = 0; start < records.length; start = end) {
    for (let bytes = 0; end < records.length && bytes < BATCH_BYTES; end++) {
      bytes += records[end]!.key!.length + (records[end]!.value?.length ?? 0);
    }
    yield records.slice(start, end);
  }
}
