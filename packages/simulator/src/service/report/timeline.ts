/** Converts a run into the data of the HTML timeline, with a lane for each broker and each process. */
import type { Timeline, TimelineEvent, TimelineKind, TimelineSeries } from "@chronik/console/timeline";
import { ratesOf, type Sample, stepsOf } from "@chronik/console/timeline/measure";
import { byTime, mergeReports, type ReportedEvent, withEnds } from "@chronik/console/timeline/reported-events";
import type { Run } from "../run.ts";
import { NODES } from "../world.ts";
import type { Activity } from "./activity.ts";
import { activityText } from "./activity-text.ts";
import { isWrite } from "./calls.ts";
import type { Story } from "./story.ts";
import { linesOf } from "./text.ts";

const KINDS: Readonly<Partial<Record<Activity["kind"], TimelineKind>>> = {
  start: "process",
  exit: "process",
  assignment: "rebalance",
  leave: "rebalance",
  expelled: "rebalance",
  groupError: "rebalance",
};

/** The timeline ends this long after the last event, because a failed run then idles for minutes. */
const MARGIN_MS = 2000;

export function timelineOf(run: Run, activities: readonly Activity[], story: Story | undefined): Timeline {
  const { seed, failure, simulatedMs } = run;
  const inStory = new Set(story?.activities);
  const own = activities.flatMap((each) => eventOf(each, inStory.has(each)) ?? []);
  const work = activities.findLast(
    (each) => each.kind === "fetch" || each.kind === "produce" || each.kind === "http" || isWrite(each),
  );
  const cluster = clusterEvents(run);
  const lastMs = [...own, ...cluster].reduce((most, each) => Math.max(most, each.endMs ?? each.atMs), work?.atMs ?? 0);
  const toMs = Math.min(simulatedMs, lastMs + MARGIN_MS);
  const events = [...withEnds(cluster, toMs), ...own];
  const summary = failure === null ? "passed" : `failed: ${linesOf(failure.message)[0]}`;
  if (failure !== null) events.push({ atMs: toMs, node: null, kind: "violation", text: failure.message });
  const rate = (name: string, countOf: (activity: Activity) => number): TimelineSeries => {
    const samples = activities.map((each): Sample => [each.atMs, countOf(each)]);
    return { name, unit: "records/s", node: null, points: ratesOf(samples, stepsOf(0, toMs)) };
  };
  return {
    title: `Seed ${seed} ${summary}`,
    fromMs: 0,
    toMs,
    isWallClock: false,
    nodes: NODES,
    events: events.sort(byTime),
    series: [
      rate("Fetched", (each) => (each.kind === "fetch" ? each.last - each.first + 1 : 0)),
      rate("Sent", (each) => (each.kind === "produce" ? each.records.length : 0)),
      rate("Stored", (each) => (each.kind === "store" ? each.writes.length : 0)),
      ...(["query", "http"] as const)
        .filter((kind) => activities.some((each) => each.kind === kind))
        .map((kind) => ({
          ...rate(kind === "query" ? "Database" : "HTTP", (each) => Number(each.kind === kind)),
          unit: "requests/s" as const,
        })),
    ],
  };
}

function eventOf(activity: Activity, isInStory: boolean): TimelineEvent | undefined {
  const { atMs } = activity;
  if (activity.kind === "fault") {
    const { fault, phase } = activity;
    if (phase === "ends") return undefined;
    const lane = "process" in fault ? { node: null, process: fault.process } : { node: fault.node };
    return { atMs, endMs: atMs + fault.durationMs, ...lane, kind: "fault", text: activityText(activity) };
  }
  const kind = KINDS[activity.kind] ?? (isInStory ? "record" : undefined);
  return kind && { atMs, node: null, process: activity.process, kind, text: activityText(activity) };
}

/** Each incarnation of a broker reports the history of the cluster from its beginning. */
function clusterEvents({ journal }: Run): ReportedEvent[] {
  const current = new Map<number, ReportedEvent[]>(NODES.map((node) => [node, []]));
  const reports = [...current.values()];
  for (const entry of journal) {
    if (entry.kind === "cluster") current.get(entry.node)!.push(entry.event);
    if (entry.kind === "fault" && entry.phase === "ends" && entry.fault.kind === "brokerCrashes") {
      reports.push([]);
      current.set(entry.fault.node, reports.at(-1)!);
    }
  }
  return mergeReports(reports);
}
