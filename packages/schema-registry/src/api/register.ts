/** Registers a schema, either with the next free id and version, or in IMPORT mode with the client's. */
import { RegistryError } from "../errors.ts";
import {
  type Fields,
  fingerprintOf,
  guidOf,
  invalidSchema,
  isIntFrom,
  MAX_INT32,
  type Schema,
  type Version,
  writeSchema,
} from "../state/model.ts";
import { schemaRecord } from "../state/records.ts";
import type { RegistryState } from "../state/registry-state.ts";
import type { Decision } from "../state/store.ts";
import type { Call } from "./call.ts";
import { type Candidate, findVersion, readCandidate, resolveCandidate } from "./candidate.ts";
import { findIncompatibilities } from "./compatibility.ts";
import { requireWritable } from "./settings.ts";

export async function register(call: Call): Promise<Fields> {
  const subject = call.subject!;
  const id = readNumber(call.body, "id");
  const version = readNumber(call.body, "version");
  const requested = await readCandidate(call);
  // All subjects share the ids, so permissions on one subject are not enough to choose an id.
  const isImport = id !== undefined && call.state.effectiveMode(subject) === "IMPORT";
  if (isImport) await call.authorize("alterConfigs", [null]);

  return call.store.write((state) => {
    const candidate = resolveCandidate(call, requested);
    const matching = state
      .versions(subject, false)
      .filter((stored) => (id ?? stored.id) === stored.id && (version ?? stored.version) === stored.version);
    const existing = findVersion(call.parser, candidate, matching);
    if (existing) return { records: [], result: describe(existing) };

    requireWritable(state, subject);
    const isImportMode = state.effectiveMode(subject) === "IMPORT";
    if (isImport && isImportMode) return importVersion(call, subject, candidate, id, version);
    if (id !== undefined) throw new RegistryError("notPermitted", `Subject ${subject} is not in import mode`);
    if (isImportMode) throw new RegistryError("notPermitted", `Subject ${subject} is in import mode; specify an id`);
    return addVersion(call, subject, candidate, version);
  });
}

/** Clients send 0 or -1 for a number that the registry should choose. */
function readNumber(body: Fields, name: "id" | "version"): number | undefined {
  const value = body[name] ?? 0;
  if (!isIntFrom(-1, value)) throw new RegistryError("invalidBody", `"${name}" must be a positive 32-bit integer`);
  return value > 0 ? value : undefined;
}

function addVersion(
  call: Call,
  subject: string,
  candidate: Candidate,
  expectedVersion: number | undefined,
): Decision<Fields> {
  const { state } = call;
  const { schema } = candidate;
  const version = nextVersion(state, subject);
  if ((expectedVersion ?? version) !== version) {
    throw invalidSchema(`the next version of subject '${subject}' is ${version}, not ${expectedVersion}`);
  }
  const deleted = schema.references.find((reference) => state.version(reference.subject, reference.version)?.deleted);
  if (deleted) throw invalidSchema(`the referenced version ${deleted.version} of '${deleted.subject}' was deleted`);
  const reasons = findIncompatibilities(call, candidate, state.versions(subject, false));
  if (reasons.length > 0) {
    throw new RegistryError(
      "incompatible",
      `Schema being registered is incompatible with an earlier schema for subject "${subject}" ` +
        `(compatibility level ${state.effectiveConfig(subject).compatibilityLevel}), details: [${reasons.join("; ")}]`,
    );
  }
  // Another registry may have given one id to different schemas. Such an id is not reused.
  const same = state.byFingerprint
    .get(fingerprintOf(schema))
    .find(({ id, fingerprint }) => state.byId.get(id).every((other) => other.fingerprint === fingerprint));
  return store(schema, subject, version, same?.id ?? nextId(state), same?.guid ?? freeGuid(state, schema));
}

function importVersion(
  { state, parser }: Call,
  subject: string,
  candidate: Candidate,
  id: number,
  version = nextVersion(state, subject),
): Decision<Fields> {
  const holders = state.byId.get(id);
  const same = findVersion(parser, candidate, holders);
  if (holders.length > 0 && !same) {
    throw new RegistryError("notPermitted", `Overwrite new schema with id ${id} is not permitted.`);
  }
  if ((state.version(subject, version)?.id ?? id) !== id) {
    throw new RegistryError("notPermitted", `Version ${version} of subject ${subject} already has another schema`);
  }
  return store(same ?? candidate.schema, subject, version, id, same?.guid ?? freeGuid(state, candidate.schema));
}

function store(schema: Schema, subject: string, version: number, id: number, guid: string): Decision<Fields> {
  const stored = { ...schema, subject, version, id, guid, deleted: false };
  return { records: [schemaRecord(stored)], result: describe(stored) };
}

function describe(stored: Omit<Version, "fingerprint">): Fields {
  return { id: stored.id, version: stored.version, guid: stored.guid, ...writeSchema(stored) };
}

function nextVersion(state: RegistryState, subject: string): number {
  const last = state.versionNumbers(subject).at(-1) ?? 0;
  if (last === MAX_INT32) throw new RegistryError("notPermitted", `Subject ${subject} has no version numbers left`);
  return last + 1;
}

function nextId(state: RegistryState): number {
  const [offset] = state.unknownIds.values();
  if (offset !== undefined) {
    throw new RegistryError(
      "storeFailed",
      `Cannot issue a schema id, because the id in the record at offset ${offset} of the schema log is unreadable; ` +
        "write a valid record or a tombstone with the same key",
    );
  }
  if (state.maxId === MAX_INT32) throw new RegistryError("notPermitted", "The registry has no schema ids left");
  return state.maxId + 1;
}

/** Avoids the GUID of a different schema, such as one with the same text and another type. */
function freeGuid(state: RegistryState, schema: Schema): string {
  const fingerprint = fingerprintOf(schema);
  const guid = guidOf(schema);
  const isTaken = state.byGuid.get(guid).some((other) => other.fingerprint !== fingerprint);
  return isTaken ? guidOf(schema, fingerprint) : guid;
}
