/** The routes that read subjects and their versions. */
import { RegistryError } from "../errors.ts";
import { type Fields, propertyOf, type Version } from "../state/model.ts";
import { type Call, unqualify } from "./call.ts";
import { findVersion, readCandidate, resolveCandidate } from "./candidate.ts";
import { describeVersion, filterDeleted, formatText, requireVersion, requireVersions } from "./versions.ts";

export async function listSubjects(call: Call): Promise<string[]> {
  const prefix = unqualify(call.query.get("subjectPrefix") ?? "");
  const subjects = call.state
    .subjects(true)
    .filter((subject) => subject.startsWith(prefix))
    .map((subject) => ({ subject, deleted: call.state.versions(subject, false).length === 0 }));
  return call.page(await call.readable(filterDeleted(call, subjects))).map(({ subject }) => subject);
}

export function listVersions(call: Call): number[] {
  const versions = requireVersions(call.state, call.subject!, call.flag("deleted") || call.flag("deletedOnly"));
  return call.page(filterDeleted(call, versions)).map(({ version }) => version);
}

export function getVersion(call: Call): Fields {
  return describeVersion(call, selectedVersion(call, call.flag("deleted")));
}

export function getVersionText(call: Call): Buffer {
  return Buffer.from(formatText(call, selectedVersion(call, call.flag("deleted"))));
}

export async function listReferrers(call: Call): Promise<number[]> {
  const referrers = filterDeleted(call, call.state.referrers(selectedVersion(call, true)));
  const ids = new Set((await call.readable(referrers)).map(({ id }) => id));
  return call.page([...ids].sort((a, b) => a - b));
}

/** Returns the latest version that has the given metadata properties. */
export function getVersionByMetadata(call: Call): Fields {
  const values = call.query.getAll("value");
  const keys = call.query.getAll("key");
  if (keys.length !== values.length) throw new RegistryError("badRequest", 'Each "key" parameter needs a "value"');
  const found = requireVersions(call.state, call.subject!, call.flag("deleted")).findLast((stored) =>
    keys.every((key, index) => propertyOf(stored, key) === values[index]),
  );
  if (found === undefined) throw new RegistryError("schemaNotFound", "Schema not found");
  return describeVersion(call, found);
}

export async function lookUpSchema(call: Call): Promise<Fields> {
  requireVersions(call.state, call.subject!, call.flag("deleted"));
  const candidate = resolveCandidate(call, await readCandidate(call));
  const found = findVersion(call.parser, candidate, call.state.versions(call.subject!, call.flag("deleted")));
  if (found === undefined) throw new RegistryError("schemaNotFound", "Schema not found");
  return describeVersion(call, found);
}

function selectedVersion(call: Call, includeDeleted: boolean): Version {
  return requireVersion(call.state, call.subject!, call.selector, includeDeleted);
}
