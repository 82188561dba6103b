/** Reverts a write in Confluent, so that a sequence can continue after the registries have treated it differently. */
import type { Version } from "../../../packages/schema-registry/src/state/model.ts";
import type { Endpoint } from "./endpoint.ts";
import { bodyOf, type Observation, REGISTER } from "./observation.ts";

/**
 * Returns whether the write had no effect or was reverted.
 *
 * @param confluent Takes Chronik's ids.
 */
export async function undo(seen: Observation, confluent: Endpoint): Promise<boolean> {
  const { route, state, subject } = seen;
  // A switch to IMPORT can fail after it has deleted some versions.
  if (seen.confluent.status !== 200) return !route.includes("/mode");
  if (route.endsWith("/config") || route.endsWith("/config/{}")) return restoreSetting("config", seen, confluent);
  if (route !== REGISTER) return false;
  const { id, guid, version } = bodyOf(seen.confluent);
  const old = state.version(subject!, version!);
  if (old) return old.id === id && !old.deleted;
  // The registration has removed these versions.
  if (state.versions(subject!, true).some((one) => one.deleted && one.id === id)) return false;
  // Confluent would forget the references and the subject of the other versions with this id.
  if (
    [...state.holders(state.entriesWithId(id!))].some((one) => one.references.length > 0 || one.subject === subject)
  ) {
    return false;
  }
  // It would also forget another id of the same schema.
  if (state.entriesWithGuid(guid!).some((one) => one.id !== id)) return false;
  const path = `/subjects/${encodeURIComponent(subject!)}/versions/${version}`;
  await confluent({ method: "DELETE", path });
  if ((await confluent({ method: "DELETE", path: `${path}?permanent=true` })).status !== 200) return false;
  // A subject loses its settings with its last version.
  if (state.hasVersions(subject!, true)) return true;
  return (await restoreSetting("config", seen, confluent)) && restoreSetting("mode", seen, confluent);
}

async function restoreSetting(
  kind: "config" | "mode",
  { state, subject }: Observation,
  confluent: Endpoint,
): Promise<boolean> {
  const path = subject === null ? `/${kind}` : `/${kind}/${encodeURIComponent(subject)}`;
  const { compatibilityLevel: compatibility, ...others } = state.configs.get(subject) ?? {};
  await confluent({ method: "DELETE", path });
  if (!(kind === "config" ? state.configs : state.modes).has(subject)) return true;
  const body = kind === "config" ? { compatibility, ...others } : { mode: state.modes.get(subject) };
  return (await confluent({ method: "PUT", path: `${path}?force=true`, body })).status === 200;
}

/**
 * Imports a version that another import replaced, once its subject has been deleted. Confluent keeps the id for that
 * schema, and would use it in later sequences, until the subject is deleted with the version in it.
 */
export async function reinstate(replaced: Version, confluent: Endpoint): Promise<void> {
  const { subject, id, version, schemaType, schema, references, metadata } = replaced;
  // A reference names a subject of this sequence, so no later one has the same schema.
  if (references.length > 0) return;
  const name = encodeURIComponent(subject);
  await confluent({ method: "PUT", path: `/mode/${name}?force=true`, body: { mode: "IMPORT" } });
  const body = { id, version, schemaType, schema, metadata };
  await confluent({ method: "POST", path: `/subjects/${name}/versions`, body });
  await confluent({ method: "DELETE", path: `/mode/${name}` });
}
