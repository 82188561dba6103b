import { describeMirror, type MirrorDescription } from "@chronik/client";
import type { Mirror, MirrorTopic } from "../../api.ts";
import { type ApiRequest, type Page, pageIn, paginate } from "./api-request.ts";

const TOPICS_MAX = 100;
const PROBLEMS_MAX = 20;
/** The order of the list: what needs attention comes first. */
const STATES: readonly MirrorTopic["state"][] = ["lateWrites", "stopped", "failing", "following", "promoted"];

/** `GET mirror` */
export async function readMirror({ cluster, facts, query }: ApiRequest): Promise<Mirror | null> {
  const page = pageIn(query, TOPICS_MAX);
  // Without a mirror, the response needs no permission, and no controller that knows the operation.
  if (facts.readOnlyTopics === null) return null;
  return mirrorOf(await describeMirror(cluster), query.get("search") ?? "", page);
}

/** Summarizes all topics, and lists one page of those whose names contain `search`. */
export function mirrorOf(described: MirrorDescription, search: string, page: Page): Mirror | null {
  const { state, settings, offsetsAgeMs, lateCheckFailure } = described;
  if (state === "none") return null;
  const unchecked = lateCheckFailure ? [{ message: `late writes may go unnoticed: ${lateCheckFailure}` }] : [];
  const problems = [...unchecked, ...described.problems];
  const topics = described.topics.map(topicOf);
  const matching = topics.filter(({ name }) => name.toLowerCase().includes(search.toLowerCase()));
  matching.sort((a, b) => STATES.indexOf(a.state) - STATES.indexOf(b.state) || (a.name < b.name ? -1 : 1));
  const lags = topics.flatMap(({ lag }) => (lag === undefined ? [] : [lag.ms]));
  return {
    state: state as Mirror["state"],
    sourceClusterId: settings.sourceClusterId,
    lagMs: lags.reduce((max, lag) => (max === null || lag === null ? null : Math.max(max, lag)), 0),
    ...(!settings.skippedParts.includes("groups") && { offsetsAgeMs: orNull(offsetsAgeMs) }),
    counts: STATES.map((state) => ({ state, count: topics.filter((topic) => topic.state === state).length })).filter(
      ({ count }) => count > 0,
    ),
    problemCount: problems.length,
    problems: problems.slice(0, PROBLEMS_MAX).map(({ message }) => message),
    total: matching.length,
    topics: paginate(matching, page),
  };
}

function topicOf({ name, state, reason, lagMs, lagOffsets }: MirrorDescription["topics"][number]): MirrorTopic {
  if (state === "promoted") return { name, state: reason === null ? state : "lateWrites", reason };
  return {
    name,
    state: state as MirrorTopic["state"],
    reason,
    lag: { ms: orNull(lagMs), offsets: orNull(lagOffsets) },
  };
}

function orNull(value: number): number | null {
  return value < 0 ? null : value;
}
