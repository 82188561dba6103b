/** Reads everything that a run has produced: all tables, all records that are not input, the store, and requests. */
import { DEFAULT_DATABASE } from "../service/postgres/engine.ts";
import type { Settings } from "../service/settings.ts";
import type { RunResult, Sql, TopicRecord } from "../service/types.ts";
import { singleRequestsOf } from "./elastic-bulk.ts";
import { effectsOf, type ReceivedRequest } from "./http-effects.ts";
import { EXACT, textOf } from "./item-text.ts";
import type { Collection, Item, Snapshot } from "./items.ts";
import { lastWritesOf } from "./last-writes.ts";
import type { Decode } from "./schema-decoder.ts";
import { dataOf, flatten, InputValues, POSITION } from "./values.ts";

const TABLES = `
  WITH serials AS (
    SELECT attrelid, attnum FROM pg_attribute LEFT JOIN pg_attrdef ON (adrelid, adnum) = (attrelid, attnum)
    WHERE attrelid >= 16384 AND (attidentity <> '' OR pg_get_expr(adbin, adrelid) LIKE '%nextval(%')
  ), generated AS (
    SELECT * FROM serials UNION
    SELECT conrelid, conkey[array_position(confkey, attnum)] FROM pg_constraint JOIN serials ON confrelid = attrelid
  )
  SELECT format('%I.%I', nspname, relname) AS identifier,
    concat(nullif(nspname, 'public') || '.', relname) AS name,
    ARRAY(SELECT attname::text FROM pg_attribute JOIN generated USING (attrelid, attnum) WHERE attrelid = c.oid) AS serials,
    ARRAY(
      SELECT attname::text FROM pg_attribute JOIN pg_constraint ON conrelid = attrelid AND conkey = ARRAY[attnum]
      WHERE attrelid = c.oid AND contype = 'p'
    ) AS keys,
    (
      SELECT string_agg(format(', %1$I::text%2$s AS %1$I', attname, CASE typcategory WHEN 'A' THEN '[]' END), '')
      FROM pg_attribute JOIN pg_type t ON t.oid = atttypid
      WHERE attrelid = c.oid AND ARRAY[t.oid, typelem, typbasetype] &&
        ARRAY['json', 'jsonb', 'date', 'timestamp', 'timestamptz']::regtype[]::oid[]
    ) AS casts
  FROM pg_class c JOIN pg_namespace n ON n.oid = relnamespace
  WHERE relkind IN ('r', 'p') AND NOT relispartition AND nspname !~ '^(pg_|information_schema$)'
  ORDER BY name`;

/**
 * @param settings Those of the whole simulation, which declare the input topics even if this run has no input.
 * @param ignore The rows of these tables may be missing, so a reference to one is like any other UUID.
 * @param constants The UUIDs that are the same in every run, and so are not masked.
 */
export async function snapshotOf(
  result: RunResult,
  settings: Settings,
  ignore: readonly string[],
  decode: Decode | undefined,
  received: ReadonlyMap<string, readonly ReceivedRequest[]>,
  constants: readonly string[] = [],
): Promise<Snapshot> {
  const inputTopics = settings.topics.filter(({ input }) => input.length > 0).map(({ name }) => name);
  const declared = new Set(
    settings.topics.flatMap(({ name, input }) =>
      typeof input === "function" ? [] : input.map(({ key = null, value }) => idOf(name, key, value)),
    ),
  );
  // A service may write its own records to an input topic.
  const isInput = (record: TopicRecord) =>
    inputTopics.includes(record.topic) && declared.has(idOf(record.topic, record.keyBytes, record.valueBytes));
  const requests = settings.requests.flatMap(({ name }) => result.requests(name));
  const input = new InputValues(
    [
      ...inputTopics
        .flatMap((topic) => result.records(topic))
        .filter(isInput)
        .map((each) => [each, contentOf(each)] as const),
      ...requests.map((each) => [each, [each.path.split(/[/?&=]/), each.headers, each.body]] as const),
    ],
    [constants, [...settings.topics, ...settings.requests].map((each) => each.input)],
  );
  const tables = await tablesOf(result, settings);
  const keys = new Set(tables.filter(({ name }) => !ignore.includes(name)).flatMap((table) => table.keys));
  const mask = (text: string) => input.mask(text, keys);
  const itemOf = (source: object, content: object = source) => ({ source, content, keys, ...flatten(content, mask) });
  const all = tables.map(
    ({ name, rows, serials, key }): Collection => ({
      kind: "table",
      name,
      items: rows.map((row) => itemOf(row)),
      serials,
      key,
    }),
  );
  for (const name of result.topics) {
    const items: Item[] = [];
    for (const record of result.records(name).filter((each) => !isInput(each))) {
      items.push(itemOf(record, contentOf(record, await decode?.(record, "key"), await decode?.(record, "value"))));
    }
    if (items.length > 0 || !inputTopics.includes(name)) all.push({ kind: "topic", name, items, serials: [] });
  }
  all.push({ kind: "store", name: "store", items: result.store.entries().map((each) => itemOf(each)), serials: [] });
  for (const [name, given] of received) {
    const list = (await Promise.all(given.map(singleRequestsOf))).flat();
    const effects = await effectsOf(list, (content) => keyOf(itemOf(content)));
    const items = effects.map((effect) => ({ ...effect, ...itemOf(effect.content) }));
    const hasReads = list.some(({ method, isRead }) => isRead && method === "GET");
    all.push({ kind: "http", name, items, serials: [], hasReads, lastWrites: await lastWritesOf(list, input, itemOf) });
  }
  return { collections: new Map(all.map((each) => [titleOf(each), each])), input, requests };
}

function keyOf(item: Item): string {
  return textOf(item, EXACT);
}

function titleOf({ kind, name }: Collection): string {
  return { store: "the store", http: name, table: `table ${name}`, topic: `topic ${name}` }[kind];
}

/** Removes the requests that the service also sends without input, because each restart repeats them. */
export function withoutIdleRequests(snapshot: Snapshot, idle: Snapshot): Snapshot {
  const collections = [...snapshot.collections].map(([title, collection]): [string, Collection] => {
    if (collection.kind !== "http") return [title, collection];
    const known = Map.groupBy(idle.collections.get(title)?.items ?? [], keyOf);
    const [ambiguousRequest] =
      [...Map.groupBy(collection.items, keyOf)].find(
        ([key, { length }]) => length > (known.get(key)?.length ?? Infinity),
      ) ?? [];
    const items = collection.items.filter((item) => !known.has(keyOf(item)));
    const urls = new Set(idle.collections.get(title)?.lastWrites?.map(({ url }) => url));
    return [
      title,
      {
        ...collection,
        items,
        ambiguousRequest,
        lastWrites: collection.lastWrites!.filter(({ url }) => !urls.has(url)),
      },
    ];
  });
  return { ...snapshot, collections: new Map(collections) };
}

interface Table extends Pick<Collection, "name" | "serials" | "key"> {
  readonly rows: readonly object[];
  /** The values of its primary key in lowercase, unless that has several columns. */
  readonly keys: readonly string[];
}

async function tablesOf(result: RunResult, { postgres }: Settings): Promise<Table[]> {
  const tables: Table[] = [];
  for (const database of postgres ? [DEFAULT_DATABASE, ...Object.keys(postgres.databases ?? {})] : []) {
    const sql: Sql = result.database(database).sql;
    const prefix = database === DEFAULT_DATABASE ? "" : `${database}.`;
    for (const { identifier, name, serials, keys: columns, casts } of await sql(TABLES)) {
      // JSON and times are read as text, because the driver would round numbers and drop microseconds.
      const rows = await sql(`SELECT *${casts ?? ""} FROM ${identifier}`);
      const keys = rows.flatMap((row) => columns.map((column: string) => String(row[column]).toLowerCase()));
      tables.push({ name: prefix + name, rows, serials, keys, key: columns[0] });
    }
  }
  return tables;
}

function idOf(topic: string, ...data: (string | Uint8Array | null)[]): string {
  return JSON.stringify([topic, ...data.map((each) => (each === null ? null : Buffer.from(each).toString("latin1")))]);
}

function contentOf(
  { keyBytes, valueBytes, headerList = [] }: TopicRecord,
  keyJson?: string,
  valueJson?: string,
): object {
  const headers = [...Map.groupBy(headerList, ({ key }) => key)].map(([name, all]) => {
    const values = all.map(({ value }) => dataOf(value));
    return [name, values.length === 1 ? values[0] : values];
  });
  return {
    key: keyJson ?? dataOf(keyBytes),
    value: valueJson ?? dataOf(valueBytes),
    ...(headers.length > 0 && { headers: Object.fromEntries(headers) }),
  };
}

/** Removes the collections and fields that the user has listed. A name also covers the fields below it. */
export function without(snapshot: Snapshot, ignore: readonly string[]): Snapshot {
  if (ignore.length === 0) return snapshot;
  const isIgnored = (path: string) => ignore.some((name) => covers(name, path));
  const collections = [...snapshot.collections]
    .filter(([, { name }]) => !ignore.includes(name))
    .map(([title, collection]): [string, Collection] => {
      const reduced = (item: Item) => ({
        ...item,
        fields: new Map([...item.fields].filter(([path]) => !isIgnored(`${collection.name}.${path}`))),
      });
      const lastWrites = collection.lastWrites?.map((write) => ({ ...write, item: reduced(write.item) })) ?? [];
      return [title, { ...collection, items: collection.items.map(reduced), lastWrites }];
    });
  const ignored = [...snapshot.collections.values()]
    .filter(({ name, items }) => ignore.includes(name) && items.length > 0)
    .map(titleOf);
  return { ...snapshot, ignored, collections: new Map(collections) };
}

/** Whether an entry of `ignore` names any collection or field of the snapshot. */
export function hasName({ collections }: Snapshot, name: string): boolean {
  return [...collections.values()].some(
    (each) =>
      each.name === name ||
      each.items.some(({ fields }) => [...fields.keys()].some((path) => covers(name, `${each.name}.${path}`))),
  );
}

/** Returns the full names of the fields that end with a name, such as `events.value.host` for `host`. */
export function fullNamesOf({ collections }: Snapshot, name: string): string[] {
  const all = [...collections.values()].flatMap((each) =>
    each.items.flatMap(({ fields }) => [...fields.keys()].map((path) => `${each.name}.${path}`)),
  );
  return [...new Set(all)].filter((path) => path.replace(/(\[\])+$/, "").endsWith(`.${name}`));
}

/**
 * A name may omit the backslashes of a path. `tags[]` also covers the order of the elements, and `tags`, which is the
 * path of an empty array.
 */
function covers(name: string, path: string): boolean {
  return [path, path.replace(/\\(.)/g, "$1")]
    .flatMap((each) => [each, each.replace(POSITION, "[]")])
    .some(
      (each) => each === name || `${each}[]` === name || each.startsWith(`${name}.`) || each.startsWith(`${name}[`),
    );
}
