/** What a listed difference may look at to decide whether it explains a mismatch. */
import type { StoredRecord } from "../../../packages/schema-registry/src/index.ts";
import type { Version } from "../../../packages/schema-registry/src/state/model.ts";
import { RegistryState } from "../../../packages/schema-registry/src/state/registry-state.ts";
import type { Request } from "./endpoint.ts";
import type { Mismatch, Response } from "./schemas/family.ts";

export interface Observation extends Mismatch {
  /** The method and the path with placeholders, such as `GET /subjects/{}/versions/{}`. */
  readonly route: string;
  readonly query: URLSearchParams;
  readonly previous: Request | undefined;
  /** The subject in the path, after an alias is resolved. */
  readonly subject: string | null;
  /** Chronik's state before the request. */
  readonly state: RegistryState;
  /** All of Chronik's versions after each record of its log. */
  readonly snapshots: readonly (readonly Version[])[];
}

export function observe(
  { method, path, body }: Request,
  previous: Request | undefined,
  chronik: Response,
  confluent: Response,
  records: readonly StoredRecord[],
): Observation {
  const state = new RegistryState(() => {});
  const snapshots = records.map((record) => {
    state.apply(record);
    return state.subjects(true).flatMap((subject) => state.versions(subject, true).map((one) => ({ ...one })));
  });
  const [pathname, search] = path.split("?") as [string, string?];
  const route = `${method} ${pathname.replace(/\/(subjects|versions|ids|guids|config|mode)\/[^/]+/g, "/$1/{}")}`;
  const [, resource, segment = ""] = /\/(subjects|config|mode)\/([^/]+)/.exec(pathname) ?? [];
  const named = decodeURIComponent(segment).replace(/^:\.:/, "") || null;
  const subject = (resource === "subjects" && state.configs.get(named)?.alias) || named;
  const versions = subject === null ? [] : state.versions(subject, false).map(({ schema }) => schema);
  const query = new URLSearchParams(search);
  // Confluent checks the version number last, so this error means that it found the schema compatible.
  const isCompatible = chronik.status === 409 && JSON.stringify(confluent.body).includes("Version is not one more");
  const verdict = isCompatible ? { ...confluent, status: 200 } : confluent;
  return {
    method,
    path,
    body,
    versions,
    chronik,
    confluent: verdict,
    route,
    query,
    previous,
    subject,
    state,
    snapshots,
  };
}
