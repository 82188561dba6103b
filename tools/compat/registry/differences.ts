/** The differences from Confluent that the reference lists and that do not belong to one format. */
import type { StoredRecord } from "../../../packages/schema-registry/src/index.ts";
import { RegistryState } from "../../../packages/schema-registry/src/state/registry-state.ts";
import type { Request } from "./endpoint.ts";
import type { Mismatch, Response } from "./schemas/family.ts";

/** A mismatch with Chronik's state before the request. */
export interface Observation extends Mismatch {
  /** The subject in the path, after an alias is resolved. */
  readonly subject: string | null;
  readonly state: RegistryState;
  readonly records: readonly StoredRecord[];
}

export interface Difference {
  /** The bold words of its entry in `docs/reference/schema-registry.md`. */
  readonly name: string;
  explains(observation: Observation): boolean;
}

export function describeMismatch(
  { method, path, body }: Request,
  chronik: Response,
  confluent: Response,
  records: readonly StoredRecord[],
): Observation {
  const state = new RegistryState(() => {});
  for (const record of records) state.apply(record);
  const [, route, segment = ""] = /\/(subjects|config|mode)\/([^/?]+)/.exec(path) ?? [];
  const named = decodeURIComponent(segment).replace(/^:\.:/, "") || null;
  const subject = (route === "subjects" && state.configs.get(named)?.alias) || named;
  const versions = subject === null ? [] : state.versions(subject, false).map(({ schema }) => schema);
  return { method, path, body, versions, chronik, confluent, subject, state, records };
}

export const API_DIFFERENCES: readonly Difference[] = [
  {
    name: "No request fails with an internal error",
    explains: ({ chronik, confluent }) => confluent.status === 500 && chronik.status < 500,
  },
];
