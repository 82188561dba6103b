/** What a listed difference may look at to decide whether it explains a mismatch. */
import type { StoredRecord } from "../../../packages/schema-registry/src/index.ts";
import type { Config, Version } from "../../../packages/schema-registry/src/state/model.ts";
import { RegistryState } from "../../../packages/schema-registry/src/state/registry-state.ts";
import type { Request } from "./endpoint.ts";
import type { Mismatch, Response } from "./schemas/family.ts";

export const REGISTER = "POST /subjects/{}/versions";
export const LOOK_UP = "POST /subjects/{}";

export interface Observation extends Mismatch {
  /** The method and the path with placeholders, such as `GET /subjects/{}/versions/{}`. */
  readonly route: string;
  readonly query: URLSearchParams;
  readonly previous: Request | undefined;
  /** The subject in the path, after an alias is resolved. */
  readonly subject: string | null;
  /** The version, id or GUID in the path. */
  readonly selector: string | undefined;
  /** Chronik's state before the request. */
  readonly state: RegistryState;
  /** Chronik's state after the request. */
  readonly after: RegistryState;
  /** Whether Chronik wrote a record for the request. */
  readonly isChanged: boolean;
  /** All of Chronik's versions after each record that precedes the request. */
  readonly snapshots: readonly (readonly Version[])[];
}

/** The members that the body of a response can have. */
export interface Body extends Partial<Version>, Config {
  readonly error_code?: number;
  readonly message?: string;
  readonly is_compatible?: boolean;
  readonly mode?: string;
}

/** @param written The records that Chronik appended to `records` for this request. */
export function observe(
  { method, path, body }: Request,
  previous: Request | undefined,
  chronik: Response,
  confluent: Response,
  records: readonly StoredRecord[],
  written: readonly StoredRecord[] = [],
): Observation {
  const state = new RegistryState(() => {});
  const after = new RegistryState(() => {});
  const snapshots = records.map((record) => {
    state.apply(record);
    return allVersions(state).map((one) => ({ ...one }));
  });
  for (const record of [...records, ...written]) after.apply(record);
  const [pathname, search] = path.replace(/^\/contexts\/:\.:/, "").split("?") as [string, string?];
  const route = `${method} ${pathname.replace(/\/(subjects|versions|ids|guids|config|mode)\/[^/]+/g, "/$1/{}")}`;
  const [, resource, segment = ""] = /\/(subjects|config|mode)\/([^/]+)/.exec(pathname) ?? [];
  const named = decodeURIComponent(segment).replace(/^:\.:/, "") || null;
  const subject = (resource === "subjects" && state.configs.get(named)?.alias) || named;
  const selector = /\/(?:versions|ids|guids)\/([^/]+)/.exec(pathname)?.[1];
  return {
    method,
    path,
    body,
    versions: subject === null ? [] : state.versions(subject, false).map(({ schema }) => schema),
    chronik,
    confluent,
    route,
    query: new URLSearchParams(search),
    previous,
    subject,
    selector: selector && decodeURIComponent(selector).trim().toLowerCase(),
    state,
    after,
    isChanged: written.length > 0,
    snapshots,
  };
}

export function allVersions(state: RegistryState): Version[] {
  return state.subjects(true).flatMap((subject) => state.versions(subject, true));
}

export function isSet({ query }: Observation, flag: string): boolean {
  return query.get(flag)?.toLowerCase() === "true";
}

export function isWrite({ method, route }: Observation): boolean {
  return method === "POST" ? route === REGISTER : method !== "GET";
}

export function isBothOk({ chronik, confluent }: Observation): boolean {
  return chronik.status === 200 && confluent.status === 200;
}

/** Returns a body that is only the text of a schema as the member `schema`. */
export function bodyOf({ body }: Response): Body {
  return typeof body === "string" ? { schema: body } : (body as Body);
}

export function codeOf(response: Response): number | undefined {
  return bodyOf(response).error_code;
}

/** Returns whether a response rejects the schema as invalid, for a reason that matches. */
export function isInvalid(response: Response, reason = /./): boolean {
  const text = JSON.stringify(response.body);
  const isVerbose = bodyOf(response).is_compatible === false && text.includes("Invalid schema");
  return (codeOf(response) === 42201 || isVerbose) && reason.test(text);
}

/** Returns whether a registration or a check found the schema compatible, or undefined if it did not get that far. */
export function verdictOf(response: Response): boolean | undefined {
  // Both registries check the version number last.
  if (isInvalid(response)) return isInvalid(response, /Version is not one more|the next version of/) || undefined;
  if (response.status === 200) return bodyOf(response).is_compatible ?? true;
  return codeOf(response) === 40901 ? false : undefined;
}
