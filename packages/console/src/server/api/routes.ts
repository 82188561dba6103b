import type { Job } from "../thread/messages.ts";
import { ACTION_ROUTES } from "./actions/routes.ts";
import { type ApiRequest, type Handler, RequestError } from "./api-request.ts";
import { readBrokerConfigs } from "./configs.ts";
import { listConsoles } from "./consoles.ts";
import { listAllGroups, readDeliveries, readGroup } from "./groups.ts";
import { readFreshness, readHealth } from "./health.ts";
import {
  downloadJob,
  downloadJobHeader,
  downloadResult,
  readJob,
  readJobHeaders,
  readJobs,
  readOutcomes,
} from "./jobs.ts";
import { readMirror } from "./mirror.ts";
import { readOverview } from "./overview.ts";
import { readPermissions } from "./permissions.ts";
import { produceRecord } from "./produce.ts";
import { listQueues, readDeadLetters, readQueueCounts, readSchedules } from "./queues.ts";
import { downloadContent, downloadDecoded, downloadHeader, readHeaders } from "./records/download.ts";
import { followTopic } from "./records/follow.ts";
import { readRecords } from "./records/records.ts";
import { listSubjects, readSubject } from "./subjects.ts";
import { readTopic } from "./topic-details.ts";
import { readTopicUsage } from "./topic-usage.ts";
import { listTopicNames, listTopics } from "./topics.ts";

interface Route {
  readonly method: string;
  /** The segments after `/api/`. */
  readonly path: readonly string[];
  /** The query parameters that it accepts. Null if it ignores unknown ones. */
  readonly parameters: readonly string[] | null;
  readonly handler: Handler;
}

const ROUTES: readonly Route[] = [
  route("POST session", authenticateViewer),
  route("GET overview", readOverview),
  route("GET health", readHealth),
  route("GET freshness", readFreshness),
  route("GET consoles", listConsoles),
  route("GET permissions", readPermissions),
  route("GET mirror", readMirror),
  route("GET topic-names", listTopicNames),
  route("GET topic-usage", readTopicUsage),
  route("GET topics", listTopics),
  route("GET topics/*", readTopic),
  route("GET topics/*/records", readRecords),
  route("POST topics/*/records", produceRecord),
  route("GET topics/*/records/*/*/headers", readHeaders),
  route("GET topics/*/records/*/*/headers/*", downloadHeader),
  route("GET topics/*/records/*/*/*", downloadContent),
  route("GET topics/*/records/*/*/*/decoded", downloadDecoded),
  route("GET topics/*/follow", followTopic),
  route("GET topics/*/schedules", readSchedules),
  route("GET configs/broker/*", readBrokerConfigs),
  route("GET groups", listAllGroups),
  route("GET groups/*", readGroup),
  route("GET groups/*/deliveries", readDeliveries),
  route("GET queues", listQueues),
  route("GET queues/*/*", readQueueCounts),
  route("GET queues/*/*/dead-letters", readDeadLetters),
  route("GET queues/*/*/jobs", readJobs),
  route("GET queues/*/*/job", readJob),
  route("GET queues/*/*/job/headers", readJobHeaders),
  route("GET queues/*/*/job/headers/*", downloadJobHeader),
  route("GET queues/*/*/job/*", downloadJob),
  route("GET queues/*/*/outcomes", readOutcomes),
  route("GET queues/*/*/result", downloadResult),
  route("GET subjects", listSubjects),
  route("GET subjects/*", readSubject),
  ...Object.entries(ACTION_ROUTES).map(([definition, handler]) => route(definition, handler)),
];

/** A change accepts only the parameters that are listed after `?`, because another may be meant to limit its effect. */
function route(definition: string, handler: Handler): Route {
  const [method, path, query] = definition.split(/[ ?]/) as [string, string, string?];
  const parameters = query?.split("&") ?? (method === "GET" ? null : []);
  return { method, path: path.split("/"), parameters, handler };
}

/**
 * Routes a request to its handler.
 *
 * @throws RequestError if the path is unknown or does not support the method.
 */
export async function dispatch({ method, url }: Pick<Job, "method" | "url">, request: ApiRequest): Promise<unknown> {
  const path = url.split("?")[0]!;
  const parts = path.split("/").slice(1).map(decode);
  const matching = ROUTES.filter((each) => fits(each, parts));
  const chosen = matching.find((each) => each.method === method);
  if (chosen !== undefined) {
    checkParameters(chosen, request.query);
    const names = parts.filter((_, at) => chosen.path[at] === "*");
    return chosen.handler(request, names);
  }
  if (matching.length === 0) throw new RequestError(404, `unknown path /api${path.slice(0, 200)}`);
  throw new RequestError(405, `this path allows only ${matching.map((each) => each.method).join(" and ")}`);
}

function checkParameters({ parameters }: Route, query: URLSearchParams): void {
  const other = parameters && [...query.keys()].find((name) => !parameters.includes(name));
  if (typeof other !== "string") return;
  const known = parameters!.join(" and ") || "none";
  throw new RequestError(400, `there is no parameter "${other.slice(0, 40)}"; this request takes ${known}`);
}

function fits({ path }: Route, parts: readonly string[]): boolean {
  return path.length === parts.length && path.every((part, at) => part === "*" || part === parts[at]);
}

function decode(part: string): string {
  // The page's escape for the segments that a browser would resolve.
  if (part === "$." || part === "$..") return part.slice(1);
  try {
    return decodeURIComponent(part);
  } catch {
    throw new RequestError(
      400,
      `"${part.slice(0, 200)}" is not valid URL encoding: % must be followed by two hexadecimal digits`,
    );
  }
}

/** Verifies the viewer's credentials. Only the success of the request matters, not its result. */
async function authenticateViewer({ cluster }: ApiRequest): Promise<null> {
  await cluster.describe([]);
  return null;
}
