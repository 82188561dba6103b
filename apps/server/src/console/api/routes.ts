import type { Job } from "../thread/messages.ts";
import { readBrokerConfigs } from "./configs.ts";
import { listAllGroups, readGroup } from "./groups.ts";
import { readOverview } from "./overview.ts";
import { produceRecord } from "./produce.ts";
import { type Question, RequestError } from "./question.ts";
import { downloadContent } from "./records/download.ts";
import { followTopic } from "./records/follow.ts";
import { readRecords } from "./records/records.ts";
import { signInAsViewer } from "./sign-in.ts";
import { readTopic } from "./topic-details.ts";
import { listTopicNames } from "./topic-names.ts";
import { listTopics } from "./topics.ts";

/** @param names What stands in the places of `*` in the path. */
type Handler = (question: Question, names: readonly string[]) => Promise<unknown>;

interface Route {
  readonly method: string;
  /** Behind `/api/`. */
  readonly path: readonly string[];
  readonly handler: Handler;
}

const ROUTES: readonly Route[] = [
  route("POST session", signInAsViewer),
  route("GET overview", readOverview),
  route("GET topic-names", listTopicNames),
  route("GET topics", listTopics),
  route("GET topics/*", readTopic),
  route("GET topics/*/records", readRecords),
  route("POST topics/*/records", produceRecord),
  route("GET topics/*/records/*/*/*", downloadContent),
  route("GET topics/*/follow", followTopic),
  route("GET configs/broker/*", readBrokerConfigs),
  route("GET groups", listAllGroups),
  route("GET groups/*", readGroup),
];

function route(words: string, handler: Handler): Route {
  const [method, path] = words.split(" ") as [string, string];
  return { method, path: path.split("/"), handler };
}

/** @throws RequestError where there is no such path, or it does not take the method. */
export async function answerTo({ method, url }: Pick<Job, "method" | "url">, question: Question): Promise<unknown> {
  const path = url.split("?")[0]!;
  const parts = path.split("/").slice(1).map(decode);
  const there = ROUTES.filter((each) => fits(each, parts));
  const chosen = there.find((each) => each.method === method);
  if (chosen !== undefined) {
    const names = parts.filter((_, at) => chosen.path[at] === "*");
    return chosen.handler(question, names);
  }
  if (there.length === 0) throw new RequestError(404, `there is no /api${path.slice(0, 200)}`);
  throw new RequestError(405, `only ${there.map((each) => each.method).join(" and ")} is allowed there`);
}

function fits({ path }: Route, parts: readonly string[]): boolean {
  return path.length === parts.length && path.every((part, at) => part === "*" || part === parts[at]);
}

function decode(part: string): string {
  try {
    return decodeURIComponent(part);
  } catch {
    throw new RequestError(400, `"${part.slice(0, 200)}" is no part of a URL: % stands before two hexadecimal digits`);
  }
}
