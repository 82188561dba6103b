/** The routes under `/schemas`. A client may read a schema if it may read one of the schema's subjects. */
import { RegistryError, responseTooLarge } from "../errors.ts";
import { type Fields, parseInt32 } from "../state/fields.ts";
import { rulesOf } from "../state/metadata.ts";
import { type Entry, parseGuid, type Version } from "../state/model.ts";
import { type Call, unqualify } from "./call.ts";
import { describeVersion, filterDeleted, formatText } from "./versions.ts";

const HOLDERS_PER_CHECK = 250;
/** The total length of the schemas in a list. Many versions can share one large schema. */
const LISTED_CHARACTERS_MAX = 64 * 1024 * 1024;

export async function listSchemas(call: Call): Promise<Fields[]> {
  const prefix = unqualify(call.query.get("subjectPrefix") ?? "");
  const aliases = call.flag("aliases") ? await findAliases(call, prefix) : new Map<string, string[]>();
  const includeDeleted = call.flag("deleted");
  const isLatestOnly = call.flag("latestOnly");
  const ruleType = call.query.get("ruleType");
  const versions = [...new Set([...call.state.subjects(true, prefix), ...aliases.keys()])]
    .sort()
    .flatMap((subject) => call.state.versions(subject, includeDeleted).slice(isLatestOnly ? -1 : 0))
    .filter(({ ruleSet }) => !ruleType || rulesOf(ruleSet).some(({ type }) => type === ruleType));
  const listed = call.parser.map(call.page(await call.readable(versions)), (stored) => {
    // One schema with references that the client may not read must not fail the list.
    const schema =
      call.query.has("format") && call.mayReadReferences(stored) ? formatText(call, stored) : stored.schema;
    return { ...describeVersion(call, stored, schema), aliases: aliases.get(stored.subject) };
  });
  let characters = 0;
  for (const { schema, references, metadata, ruleSet } of listed as Fields[]) {
    characters += (schema as string).length + JSON.stringify([references, metadata, ruleSet]).length;
    if (characters > LISTED_CHARACTERS_MAX) throw responseTooLarge();
  }
  return listed;
}

/** Returns the aliases whose names start with the prefix, by the subject that they stand for. */
async function findAliases(call: Call, prefix: string): Promise<Map<string, string[]>> {
  const all = [...call.state.configs].flatMap(([subject, { alias }]) =>
    alias && subject?.startsWith(prefix) ? [{ subject, target: alias.replace(/^:\.:/, "") }] : [],
  );
  const aliases = new Map<string, string[]>();
  for (const { subject, target } of await call.readable(all.sort((a, b) => (a.subject < b.subject ? -1 : 1)))) {
    aliases.getOrInsert(target, []).push(subject);
  }
  return aliases;
}

export async function getSchemaById(call: Call): Promise<Fields> {
  const stored = await schemaById(call);
  return {
    ...describeVersion(call, stored),
    id: undefined,
    maxId: call.flag("fetchMaxId") ? call.state.maxId : undefined,
  };
}

export async function getSchemaTextById(call: Call): Promise<Buffer> {
  return Buffer.from(formatText(call, await schemaById(call)));
}

export async function getSchemaByGuid(call: Call): Promise<Fields> {
  const stored = await requireHolder(call, entriesWithGuid(call).reverse());
  return { ...describeVersion(call, stored), subject: undefined, version: undefined };
}

export async function listIdsOfGuid(call: Call): Promise<Fields[]> {
  const entries = entriesWithGuid(call);
  const ids = new Set((entries.length === 0 ? [] : await requireHolders(call, entries)).map(({ id }) => id));
  return Array.from(ids, (id) => ({ context: ".", id }));
}

export async function listSubjectsOfId(call: Call): Promise<string[]> {
  return call.page([...new Set((await usesOfId(call)).map(({ subject }) => subject))]);
}

export async function listVersionsOfId(call: Call): Promise<Fields[]> {
  return call.page(await usesOfId(call)).map(({ subject, version }) => ({ subject, version }));
}

async function usesOfId(call: Call): Promise<Version[]> {
  const holders = await requireHolders(call, entriesWithId(call, await preferredHolder(call)));
  return filterDeleted(call, holders).toSorted((a, b) => {
    if (a.subject === b.subject) return a.version - b.version;
    return a.subject < b.subject ? -1 : 1;
  });
}

async function schemaById(call: Call): Promise<Version> {
  // Only a permanent deletion can outdate a known id, so consumers need not wait for the log.
  if (call.state.entriesWithId(readId(call)).length === 0 || call.flag("fetchMaxId")) await call.store.catchUp();
  else await call.store.refresh();
  const preferred = call.query.has("subject") ? await preferredHolder(call) : undefined;
  return preferred ?? requireHolder(call, entriesWithId(call, undefined));
}

/** Returns the version of the subject in the `subject` parameter that has the id, if the client may read it. */
async function preferredHolder(call: Call): Promise<Version | undefined> {
  const id = readId(call);
  const named = unqualify(call.query.get("subject") ?? "");
  const subject = unqualify(call.state.configs.get(named)?.alias ?? named);
  const findIn = (name: string): Version | undefined =>
    call.state.versions(name, true).findLast((one) => one.id === id);
  // Records that were written before the subject became an alias must keep their schema.
  const stored = findIn(subject) ?? (call.state.entriesWithId(id).length > 1 ? findIn(named) : undefined);
  return stored && (await call.readable([stored]))[0];
}

/** If another registry gave the id to different schemas, it means that of `selected`, or else the first one. */
function entriesWithId(call: Call, selected: Entry | undefined): Entry[] {
  const entries = call.state.entriesWithId(readId(call));
  return entries.filter(({ fingerprint }) => fingerprint === (selected ?? entries[0]!).fingerprint);
}

function entriesWithGuid({ state, selector }: Call): Entry[] {
  return state.entriesWithGuid(parseGuid(selector) ?? "");
}

function readId({ selector }: Call): number {
  const id = parseInt32(selector);
  if (id === undefined) throw new RegistryError("routeNotFound", "HTTP 404 Not Found");
  return id;
}

/** Returns a version that has one of the entries. Many subjects can share a schema, so they are tried in batches. */
async function requireHolder(call: Call, entries: readonly Entry[]): Promise<Version> {
  let batch: Version[] = [];
  let count = 0;
  for (const holder of call.state.holders(entries)) {
    batch.push(holder);
    // The first batch has one version.
    if (count++ % HOLDERS_PER_CHECK > 0) continue;
    const [readable] = await call.readable(batch);
    if (readable) return readable;
    batch = [];
  }
  const [readable] = await call.readable(batch);
  if (readable) return readable;
  throw noHolderError(call, count);
}

/** Returns the versions that have one of the entries and that the client may read. There is at least one. */
async function requireHolders(call: Call, entries: readonly Entry[]): Promise<readonly Version[]> {
  const versions = [...call.state.holders(entries)];
  const readable = await call.readable(versions);
  if (readable.length > 0) return readable;
  throw noHolderError(call, versions.length);
}

function noHolderError({ selector }: Call, holderCount: number): RegistryError {
  return holderCount === 0
    ? new RegistryError("schemaNotFound", `Schema ${selector} not found`)
    : new RegistryError("forbidden", `User is denied operation read on all subjects of schema ${selector}`);
}
