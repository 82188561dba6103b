/** Reads a registry through Confluent's REST API, and converts its content to the records of a `_schemas` topic. */
import type { LogRecord } from "../ports.ts";
import { type Fields, isFields, isIntFrom } from "../state/fields.ts";
import { guidOf, readConfig, readMode, type Version } from "../state/model.ts";
import { configRecord, maxIdRecord, modeRecord, readVersion, schemaKey, schemaRecord } from "../state/records.ts";
import { requestJson } from "./registry-client.ts";
import { RegistryError, type Transport } from "./transport.ts";

const VERSIONS_PER_PAGE = 200;
const SUBJECTS_AT_ONCE = 4;
/** Bounds the memory that a listing takes. */
const CHARACTERS_MAX = 256 * 1024 * 1024;

/** The content of a registry. */
export interface RegistryExport {
  /** All versions, including soft-deleted ones, and then the configurations and modes. Each has a different key. */
  readonly records: readonly LogRecord[];
  /** The contexts besides the default one. Their schemas are left out. */
  readonly otherContexts: readonly string[];
}

type Listed = Fields & { readonly subject: string; readonly version: number };

/**
 * Returns what the client may read of a registry, as records from which another one serves the same ids. It sends only
 * GET requests: one per 200 versions, and two per subject. Rejects if a request fails or a response is invalid.
 */
export async function exportRegistry(transport: Transport): Promise<RegistryExport> {
  const listed = await listVersions(transport, "deleted=true&aliases=true");
  // Older registries do not mark the soft-deleted versions.
  const isMarked = listed.values().every(({ deleted }) => typeof deleted === "boolean");
  const live = isMarked ? null : await listVersions(transport, "deleted=false");
  const contexts = new Set(await getOptional<string[]>(transport, "/contexts", isTextList, [403]));
  const subjects = new Set<string>();
  const versions: Version[] = [];
  for (const [key, fields] of listed) {
    const { subject, version, aliases } = fields;
    if (isInOtherContext(subject)) {
      contexts.add(subject.split(":")[1]!);
      continue;
    }
    versions.push(readVersion(subject, version, { ...fields, ...(live && { deleted: !live.has(key) }) }));
    for (const name of [subject, ...(isTextList(aliases) ? aliases : [])]) subjects.add(name);
  }
  const records = [...versions.map(versionRecord), ...(await readHighestId(transport, versions))];
  const owners = [null, ...subjects.values().filter((subject) => !isInOtherContext(subject))];
  for (let at = 0; at < owners.length; at += SUBJECTS_AT_ONCE) {
    const reads = owners.slice(at, at + SUBJECTS_AT_ONCE).map((subject) => readSettings(transport, subject));
    records.push(...(await Promise.all(reads)).flat());
  }
  contexts.delete(".");
  return { records, otherContexts: [...contexts].sort() };
}

/** Pages overlap by one version, because a deletion between two requests would otherwise hide another version. */
async function listVersions(transport: Transport, query: string): Promise<Map<string, Listed>> {
  const found = new Map<string, Listed>();
  const isPage = (body: unknown) => Array.isArray(body) && body.every(isListed);
  for (let offset = 0, characters = 0, last: string | undefined; ;) {
    const path = `/schemas?${query}&offset=${offset}&limit=${VERSIONS_PER_PAGE}`;
    const page = await requestJson<Listed[]>(transport, "GET", path, isPage);
    const keys = page.map(({ subject, version }) => schemaKey(subject, version));
    if (last !== undefined && !keys.includes(last)) throw new RegistryError("the schemas changed while they were read");
    const countBefore = found.size;
    for (const [at, fields] of page.entries()) found.set(keys[at]!, fields);
    // This also ends the listing of a registry that ignores the offset.
    if (found.size === countBefore) return found;
    characters += JSON.stringify(page).length;
    if (characters > CHARACTERS_MAX) throw new RegistryError(`the schemas exceed ${CHARACTERS_MAX} characters`);
    offset += page.length - 1;
    last = keys.at(-1);
  }
}

/** A record with a GUID but no time would count as one from an early release, so a derived GUID is left out then. */
function versionRecord(stored: Version): LogRecord {
  const isDerived = stored.ts === undefined && stored.guid === guidOf(stored);
  return schemaRecord(isDerived ? { ...stored, guid: undefined } : stored);
}

/** The listing lacks the ids of permanently deleted schemas, and those that the registry has skipped. */
async function readHighestId(transport: Transport, [first]: readonly Version[]): Promise<LogRecord[]> {
  if (first === undefined) return [];
  const { maxId } = (await getOptional(transport, `/schemas/ids/${first.id}?fetchMaxId=true`, isFields)) ?? {};
  return isIntFrom(0, maxId) ? [maxIdRecord(maxId)] : [];
}

async function readSettings(transport: Transport, subject: string | null): Promise<LogRecord[]> {
  const suffix = subject === null ? "?defaultToGlobal=true" : `/${encodeURIComponent(subject)}`;
  const config = await getOptional(transport, `/config${suffix}`, isFields);
  const mode = await getOptional(transport, `/mode${suffix}`, isFields);
  return [
    ...(config === null ? [] : [configRecord(subject, readConfig(config))]),
    ...(mode === null ? [] : [modeRecord(subject, readMode(mode))]),
  ];
}

/** Returns null if the resource is not set, or if the registry does not have it. */
async function getOptional<Body = Fields>(
  transport: Transport,
  path: string,
  isExpected: (body: unknown) => boolean,
  moreStatuses: readonly number[] = [],
): Promise<Body | null> {
  try {
    return await requestJson<Body>(transport, "GET", path, isExpected);
  } catch (error) {
    if (error instanceof RegistryError && [404, ...moreStatuses].includes(error.status ?? 0)) return null;
    throw error;
  }
}

function isListed(value: unknown): value is Listed {
  return isFields(value) && typeof value.subject === "string" && isIntFrom(1, value.version);
}

function isTextList(value: unknown): value is string[] {
  return Array.isArray(value) && value.every((each) => typeof each === "string");
}

function isInOtherContext(subject: string): boolean {
  return subject.startsWith(":.");
}
