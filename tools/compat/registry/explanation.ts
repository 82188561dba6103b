/** Decides whether listed differences account for all that two responses differ in. */
import { isDeepStrictEqual } from "node:util";
import { comparable } from "./comparable.ts";
import type { Endpoint, Request } from "./endpoint.ts";
import { type Body, bodyOf, isBothOk, type Observation } from "./observation.ts";
import type { Response } from "./schemas/family.ts";
import { agreesWithState } from "./stored.ts";

/** A difference that the reference lists. It has one of the methods, each of which first tests a precondition. */
export interface Difference {
  /** The bold words of its entry in `docs/reference/schema-registry.md` or `tools/compat/registry/README.md`. */
  readonly name: string;
  /** Returns a request that means to Confluent what this one means to Chronik. The responses are then compared. */
  rephrase?(seen: Observation): Request | false;
  /** Returns Confluent's response as it would be without this difference. The responses are then compared. */
  correct?(seen: Observation): Response | false;
  /** For responses that have nothing in common. It must therefore check Chronik's against the request and the state. */
  explains?(seen: Observation): boolean;
}

/** An internal error of Chronik is never acceptable, not even if Confluent has the same one. */
export function isSame(chronik: Response, confluent: Response): boolean {
  return chronik.status < 500 && isDeepStrictEqual(comparable(chronik), comparable(confluent));
}

export interface Judgment {
  /** The listed differences that occurred. */
  readonly listed: readonly string[];
  /** Undefined if the responses are the same, possibly after the request was rephrased. */
  readonly mismatch?: Observation;
  readonly isUnlisted?: boolean;
}

/**
 * @param look Observes a form of the request, with Confluent's response to it.
 * @param resend Sends a rephrased request to Confluent.
 */
export async function judge(
  request: Request,
  [ours, first]: readonly [chronik: Response, confluent: Response],
  differences: readonly Difference[],
  look: (request: Request, confluent: Response) => Observation,
  resend: Endpoint,
): Promise<Judgment> {
  if (isSame(ours, first)) return { listed: [] };
  const listed: string[] = [];
  let seen = look(request, first);
  for (const { name, rephrase } of differences) {
    const rephrased = rephrase?.(seen);
    if (!rephrased) continue;
    listed.push(name);
    const sent = { ...request, ...rephrased };
    const theirs = await resend(sent);
    if (isSame(ours, theirs)) return { listed };
    seen = look(sent, theirs);
  }
  const mismatch = look(request, seen.confluent);
  const names = explain(mismatch, differences);
  return { listed: [...new Set([...listed, ...(names ?? [])])], mismatch, isUnlisted: names === undefined };
}

/** Returns the names of the differences that explain the responses, or undefined if something remains unexplained. */
function explain(observation: Observation, differences: readonly Difference[]): string[] | undefined {
  if (observation.chronik.status >= 500 || !agreesWithState(observation)) return undefined;
  const names: string[] = [];
  let seen = observation;
  for (const difference of differences) {
    const confluent = difference.correct?.(seen);
    if (!confluent || isSame(confluent, seen.confluent)) continue;
    names.push(difference.name);
    seen = { ...seen, confluent };
    if (isSame(seen.chronik, confluent)) return names;
  }
  const difference = differences.find((candidate) => candidate.explains?.(observation));
  return difference && [difference.name];
}

/** Returns Confluent's successful response with these members as in Chronik's. */
export function adopt(seen: Observation, ...members: (keyof Body | "compatibility")[]): Response | false {
  if (!isBothOk(seen)) return false;
  if (typeof seen.confluent.body === "string") return members.includes("schema") && seen.chronik;
  const entriesOf = (response: Response, isAdopted: boolean): [string, unknown][] =>
    Object.entries(bodyOf(response)).filter(([name]) => (members as string[]).includes(name) === isAdopted);
  const body = Object.fromEntries([...entriesOf(seen.confluent, false), ...entriesOf(seen.chronik, true)]);
  return { status: 200, body };
}
