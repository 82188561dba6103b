import { unescape as percentDecode } from "node:querystring";
import { RegistryError } from "../errors.ts";
import type { Operation } from "../ports.ts";
import { SCHEMA_TYPES } from "../state/model.ts";
import type { Call } from "./call.ts";
import { testCompatibility } from "./compatibility.ts";
import { deleteSubject, deleteVersion } from "./delete.ts";
import { register } from "./register.ts";
import * as schemas from "./schemas.ts";
import { describeClusters, describeServerVersion, type ServerMetadata } from "./server-metadata.ts";
import * as settings from "./settings.ts";
import * as subjects from "./subjects.ts";

/** Leaves space for a subject of the maximum length. */
const LOGGED_PATH_LENGTH_MAX = 1100;

export interface Route {
  readonly method: string;
  readonly path: string;
  readonly segments: readonly string[];
  /**
   * The operation that the client needs on the subject in the path, or on the registry if the path has none.
   * `filtered`: the handler returns only what the client may read. `constant`: the response reveals no state.
   */
  readonly access: Operation | "filtered" | "constant";
  /** Whether the state catches up with the log before the handler runs. */
  readonly catchesUp: boolean;
  /** Whether an alias stands for its target. */
  readonly followsAlias: boolean;
  /** Whether the handler may go through all subjects. */
  readonly isListing?: boolean;
  /** Returns the response body, or a promise of it. */
  readonly handler: (call: Call, server: ServerMetadata) => unknown;
}

function route(line: string, access: Route["access"], handler: Route["handler"], options?: Partial<Route>): Route {
  const [method, path] = line.split(" ") as [string, string];
  const followsAlias = path.includes("/subjects/");
  const catchesUp = access !== "constant";
  return { method, path, segments: segmentsOf(path), access, handler, catchesUp, followsAlias, ...options };
}

export const ROUTES: readonly Route[] = [
  route("GET /schemas/ids/{id}", "filtered", schemas.getSchemaById, { catchesUp: false }),
  route("GET /schemas/ids/{id}/schema", "filtered", schemas.getSchemaTextById, { catchesUp: false }),
  route("GET /schemas/ids/{id}/subjects", "filtered", schemas.listSubjectsOfId, { isListing: true }),
  route("GET /schemas/ids/{id}/versions", "filtered", schemas.listVersionsOfId, { isListing: true }),
  route("GET /schemas/guids/{guid}", "filtered", schemas.getSchemaByGuid),
  route("GET /schemas/guids/{guid}/ids", "filtered", schemas.listIdsOfGuid, { isListing: true }),
  route("GET /schemas", "filtered", schemas.listSchemas, { isListing: true }),
  route("GET /schemas/types", "constant", () => SCHEMA_TYPES),
  route("GET /subjects", "filtered", subjects.listSubjects, { isListing: true }),
  route("POST /subjects/{subject}", "read", subjects.lookUpSchema),
  route("DELETE /subjects/{subject}", "delete", deleteSubject),
  route("GET /subjects/{subject}/metadata", "read", subjects.getVersionByMetadata),
  route("GET /subjects/{subject}/versions", "read", subjects.listVersions),
  route("POST /subjects/{subject}/versions", "write", register),
  route("GET /subjects/{subject}/versions/{version}", "read", subjects.getVersion),
  route("DELETE /subjects/{subject}/versions/{version}", "delete", deleteVersion),
  route("GET /subjects/{subject}/versions/{version}/schema", "read", subjects.getVersionText),
  route("GET /subjects/{subject}/versions/{version}/referencedby", "read", subjects.listReferrers),
  route("POST /compatibility/subjects/{subject}/versions", "read", testCompatibility),
  route("POST /compatibility/subjects/{subject}/versions/{version}", "read", testCompatibility),
  ...["", "/{subject}"].flatMap((subject) => [
    route(`GET /config${subject}`, "describeConfigs", settings.getConfig),
    route(`PUT /config${subject}`, "alterConfigs", settings.updateConfig),
    route(`DELETE /config${subject}`, "alterConfigs", settings.deleteConfig),
    route(`GET /mode${subject}`, "describeConfigs", settings.getMode),
    route(`PUT /mode${subject}`, "alterConfigs", settings.updateMode),
    route(`DELETE /mode${subject}`, "alterConfigs", settings.deleteMode),
  ]),
  route("GET /contexts", "constant", listContexts),
  route("GET /v1/metadata/id", "constant", (_, server) => describeClusters(server)),
  route("GET /v1/metadata/version", "constant", (_, server) => describeServerVersion(server)),
  route("GET /", "constant", () => ({})),
];

function listContexts(call: Call): string[] {
  return call.page(["."].filter((context) => context.startsWith(call.query.get("contextPrefix") ?? "")));
}

/** Returns the route of a request, and the decoded parameters in its path. */
export function findRoute(method: string, path: string): { route: Route; subject?: string; selector?: string } {
  const segments = withoutDefaultContext(segmentsOf(path));
  const matches = (candidate: Route): boolean =>
    candidate.segments.length === segments.length &&
    candidate.segments.every((segment, index) => segment[0] === "{" || segment === segments[index]);
  const wanted = method === "HEAD" ? "GET" : method;
  const found = ROUTES.find((candidate) => candidate.method === wanted && matches(candidate));
  if (found === undefined) {
    if (ROUTES.some(matches)) throw new RegistryError("methodNotAllowed", "HTTP 405 Method Not Allowed");
    throw new RegistryError("routeNotFound", "HTTP 404 Not Found");
  }
  const match: ReturnType<typeof findRoute> = { route: found };
  for (const [index, segment] of found.segments.entries()) {
    if (segment[0] === "{") match[segment === "{subject}" ? "subject" : "selector"] = decode(segments[index]!);
  }
  return match;
}

/** Returns a method and a path for a log, in which no spelling of the path can push out the subject. */
export function describeRequest(method = "GET", url = "/"): string {
  const segments = segmentsOf(url.split("?", 1)[0]!).map((segment) => percentDecode(segment));
  return `${method} ${`/${segments.join("/")}`.slice(0, LOGGED_PATH_LENGTH_MAX)}`;
}

/** Removes the prefix `/contexts/.`, and turns a setting of the default context into the global one. */
function withoutDefaultContext(segments: string[]): string[] {
  const [first, second] = segments;
  if (first === "contexts" && segments.length > 2 && /^:?\.:?$/.test(decode(second!))) return segments.slice(2);
  const isSetting = (first === "config" || first === "mode") && segments.length === 2;
  return isSetting && decode(second!) === ":.:" ? [first] : segments;
}

/** Ignores a leading double slash and a trailing slash, which clients produce when they join URLs. */
function segmentsOf(path: string): string[] {
  return path.replace(/^\/+|\/$/g, "").split("/");
}

function decode(segment: string): string {
  try {
    return decodeURIComponent(segment);
  } catch {
    throw new RegistryError("badRequest", "The path has an invalid percent-encoding");
  }
}
