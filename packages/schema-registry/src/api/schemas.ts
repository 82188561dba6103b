/** The routes under `/schemas`. A client may read a schema if it may read one of the schema's subjects. */
import { RegistryError } from "../errors.ts";
import { type Fields, type Version, writeSchema } from "../state/model.ts";
import { type Call, unqualify } from "./call.ts";
import { describeVersion, filterDeleted, formatText } from "./versions.ts";

const responses = new WeakMap<Version, Buffer>();

export async function listSchemas(call: Call): Promise<Fields[]> {
  const prefix = unqualify(call.query.get("subjectPrefix") ?? "");
  const versions = call.state
    .subjects(true)
    .filter((subject) => subject.startsWith(prefix))
    .flatMap((subject) => call.state.versions(subject, call.flag("deleted")).slice(call.flag("latestOnly") ? -1 : 0));
  return call.parser.map(call.page(await call.readable(versions)), (stored) => describeVersion(call, stored));
}

export async function getSchemaById(call: Call): Promise<Buffer | Fields> {
  const stored = await schemaById(call);
  if (call.flag("fetchMaxId")) return { ...describeSchema(call, stored), maxId: call.state.maxId };
  if (call.query.has("format")) return describeSchema(call, stored);
  if (!responses.has(stored)) responses.set(stored, Buffer.from(JSON.stringify(describeSchema(call, stored))));
  return responses.get(stored)!;
}

export async function getSchemaTextById(call: Call): Promise<Buffer> {
  return Buffer.from(formatText(call, await schemaById(call)));
}

export async function getSchemaByGuid(call: Call): Promise<Fields> {
  const stored = (await requireReadable(call, versionsWithGuid(call))).at(-1)!;
  return { id: stored.id, ...describeSchema(call, stored) };
}

export async function listIdsOfGuid(call: Call): Promise<Fields[]> {
  const ids = new Set((await requireReadable(call, versionsWithGuid(call))).map(({ id }) => id));
  return Array.from(ids, (id) => ({ context: ".", id }));
}

export async function listSubjectsOfId(call: Call): Promise<string[]> {
  return call.page([...new Set((await usesOfId(call)).map(({ subject }) => subject))]);
}

export async function listVersionsOfId(call: Call): Promise<Fields[]> {
  return call.page(await usesOfId(call)).map(({ subject, version }) => ({ subject, version }));
}

async function usesOfId(call: Call): Promise<Version[]> {
  return filterDeleted(call, await requireReadable(call, versionsWithId(call))).toSorted((a, b) => {
    if (a.subject === b.subject) return a.version - b.version;
    return a.subject < b.subject ? -1 : 1;
  });
}

async function schemaById(call: Call): Promise<Version> {
  // Only a permanent deletion can outdate a known id, so consumers need not wait for the log.
  if (versionsWithId(call).length === 0 || call.flag("fetchMaxId")) await call.store.catchUp();
  else await call.store.refresh();
  const versions = await requireReadable(call, versionsWithId(call));
  // The subject matters only if another registry gave one id to different schemas.
  const subject = unqualify(call.query.get("subject") ?? "");
  return versions.findLast((stored) => stored.subject === subject) ?? versions.at(-1)!;
}

function versionsWithId({ state, selector }: Call): readonly Version[] {
  if (!/^-?\d+$/.test(selector)) throw new RegistryError("routeNotFound", "HTTP 404 Not Found");
  return state.byId.get(Number(selector));
}

function versionsWithGuid({ state, selector }: Call): readonly Version[] {
  return state.byGuid.get(selector.toLowerCase());
}

async function requireReadable(call: Call, versions: readonly Version[]): Promise<readonly Version[]> {
  if (versions.length === 0) throw new RegistryError("schemaNotFound", `Schema ${call.selector} not found`);
  const readable = await call.readable(versions);
  if (readable.length > 0) return readable;
  throw new RegistryError("forbidden", `User is denied operation read on all subjects of schema ${call.selector}`);
}

function describeSchema(call: Call, stored: Version): Fields {
  return { guid: stored.guid, ...writeSchema(stored), schema: formatText(call, stored) };
}
