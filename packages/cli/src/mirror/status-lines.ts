import type { MirrorDescription } from "@chronik/client";
import { counted, escapeLine } from "@chronik/common";
import { formatDuration } from "@chronik/diagnostics";
import { totalLag } from "@chronik/kafka-protocol/internal";
import { type Columns, table } from "../table.ts";
import { isUnhealthy, type MirrorTopic } from "./health.ts";
import {
  field,
  formatAge,
  formatOffsets,
  groupOffsetsLine,
  LISTED_TOPICS_MAX,
  section,
  settingLines,
} from "./lines.ts";

const STATES: Readonly<Record<string, string>> = {
  stopped: "stopped; chronik mirror start resumes it",
  promoted: "promoted; the source is checked for late writes until chronik mirror stop",
};

const COLUMNS: Columns<MirrorTopic> = {
  TOPIC: ({ name }) => name,
  PARTITIONS: ({ partitionCount }) => partitionCount,
  STATE: ({ state }) => state,
  "LAG (OFFSETS)": ({ state, lagOffsets }) => (state === "promoted" ? "-" : formatOffsets(lagOffsets)),
  "LAG (TIME)": ({ state, lagMs }) => (state === "promoted" ? "-" : formatAge(lagMs)),
};

export function statusLines(mirror: MirrorDescription, { all }: { readonly all?: true }): string[] {
  const { state, settings, topics, problems, completeAgeMs, offsetsAgeMs, lateCheckFailure } = mirror;
  if (state === "none") return ["this cluster has no mirror; chronik mirror start begins one"];
  const complete = completeAgeMs < 0 ? "not yet" : `as of ${formatDuration(completeAgeMs)} ago`;
  const listed = all || topics.length <= LISTED_TOPICS_MAX ? topics : topics.filter(isUnhealthy);
  const columns = listed.some(isUnhealthy)
    ? { ...COLUMNS, REASON: ({ reason }: MirrorTopic) => reason ?? "" }
    : COLUMNS;
  return [
    field("state", STATES[state] ?? state),
    ...settingLines(settings),
    field(state === "promoted" ? "checked" : "complete", complete),
    ...(state === "promoted" ? [] : [groupOffsetsLine(settings, offsetsAgeMs)]),
    ...(lateCheckFailure === null ? [] : [field("not checked", `late writes may go unnoticed: ${lateCheckFailure}`)]),
    ...(listed.length === 0 ? [] : ["", ...table(listed, columns)]),
    ...(listed.length === topics.length ? [] : ["", ...summarize(topics.filter((topic) => !isUnhealthy(topic)))]),
    ...section(
      "Problems:",
      problems.map(({ message }) => message),
    ),
  ];
}

function summarize(healthy: readonly MirrorTopic[]): string[] {
  const lines = Array.from(
    Map.groupBy(healthy, ({ state }) => state),
    ([state, topics]) => {
      const { lagOffsets, lagMs } = totalLag(topics);
      const lag = `; lag in offsets: ${formatOffsets(lagOffsets)}, longest lag: ${formatAge(lagMs)}`;
      return field(state, counted(topics.length, "healthy topic") + (state === "promoted" ? "" : lag));
    },
  );
  return [...lines, "Add --all to list them."];
}

/** Describes, in one escaped line, what keeps a mirror from catching up. */
export function describeWait({ state, topics, problems, lateCheckFailure }: MirrorDescription): string {
  if (state === "promoted")
    return escapeLine(`waiting for a check of the source${lateCheckFailure ? `: ${lateCheckFailure}` : ""}`);
  const failing = topics.find(({ state }) => state === "failing");
  if (failing !== undefined) return escapeLine(`waiting for ${failing.name}: ${failing.reason}`);
  if (problems.length > 0) return escapeLine(`waiting for a problem to be resolved: ${problems[0]!.message}`);
  const behind = topics.filter(({ state, lagOffsets }) => state === "following" && lagOffsets !== 0);
  if (behind.length === 0) return "waiting for the next copy of topics, group offsets and access rules";
  const { lagOffsets } = totalLag(behind);
  return `waiting for ${lagOffsets < 0 ? "the records" : counted(lagOffsets, "offset")} of ${counted(behind.length, "topic")}`;
}
