/** Selects the few activities that explain a failure. */
import { counted, groupBy } from "@chronik/common";
import { CheckError } from "../checks.ts";
import type { Run } from "../run.ts";
import type { Activity } from "./activity.ts";
import { activityText, actorOf } from "./activity-text.ts";
import { isMissingFromLog, type RecordStory, recordStory } from "./record-story.ts";
import { clipped, exitText, linesOf, timeText } from "./text.ts";

export interface Story {
  readonly title: string;
  /** In time order. */
  readonly activities: readonly Activity[];
  /** Lines that follow the activities. */
  readonly remarks: readonly string[];
}

const LINES_MAX = 14;
/** Number of activities that are shown on each side of a fault, if there is no record to follow. */
const CONTEXT = 2;
const OUTPUT_LINES = 3;
const WORK: ReadonlySet<Activity["kind"]> = new Set([
  "fetch",
  "store",
  "produce",
  "commit",
  "acknowledge",
  "endTransaction",
]);

export function storyOf(run: Run, all: readonly Activity[]): Story {
  const cause = run.failure?.cause;
  const record = cause instanceof CheckError ? recordStory(run, all, cause.evidence) : undefined;
  const faults = all.filter((each) => each.kind === "fault" && each.phase === "begins");
  const details = record === undefined ? aroundFaults(run, all, faults) : aroundRecord(record, all);
  const chosen = new Set([...faults, ...details, all.find(({ kind }) => kind === "undecodable")]);
  const conclusion = record?.conclusion === undefined ? [] : [record.conclusion];
  return {
    title: record === undefined ? "What happened" : `What happened to ${record.subject}`,
    activities: all.filter((each) => chosen.has(each)),
    remarks: [...conclusion, ...processRemarks(run, all)],
  };
}

/** Formats the activities as a table, in which an activity that repeats appears only once. */
export function storyLines({ activities }: Story, run: Run): string[] {
  const repeats = groupBy(activities, repeatKeyOf);
  const width = Math.max(...new Set(activities.map((each) => actorOf(each).length)));
  const lines = activities.flatMap((each) => {
    const same = repeats.get(repeatKeyOf(each))!;
    const isCollapsed = same.length > 3;
    if (isCollapsed && each !== same[0]) return [];
    const more = isCollapsed ? ` (${same.length} times until ${timeText(same.at(-1)!.atMs)})` : "";
    const missing = isMissingFromLog(each, run) ? "; the broker acknowledges it, but it is not in the log" : "";
    return [
      `${timeText(each.atMs).padStart(9)}  ${actorOf(each).padEnd(width)}  ${activityText(each)}${missing}${more}`,
    ];
  });
  if (lines.length <= LINES_MAX) return lines;
  const omitted = `${"...".padStart(9)}  ${lines.length - LINES_MAX + 1} more in the timeline`;
  return [...lines.slice(0, LINES_MAX - 5), omitted, ...lines.slice(-4)];
}

/** Activities have the same key if they differ only in numbers, such as the end of a fetch. Faults never repeat. */
function repeatKeyOf(activity: Activity): string {
  const text = activityText(activity);
  const isExact = activity.kind === "fault" || activity.kind === "store";
  return `${actorOf(activity)} ${isExact ? text : text.replace(/\d+(\.+\d+)?/g, "")}`;
}

/** Adds what interrupted the processes that handled the record, and the changes of its partition's owner. */
function aroundRecord({ activities, partitions }: RecordStory, all: readonly Activity[]): Activity[] {
  const actors = new Set([...activities].map(actorOf));
  const steps = all.filter((each) => activities.has(each));
  const between = all.slice(all.indexOf(steps[0]!), all.indexOf(steps.at(-1)!) + 1);
  let owner = steps[0] && actorOf(steps[0]);
  const interruptions = between.filter((each) => {
    if (!actors.has(actorOf(each))) return false;
    if (each.kind !== "assignment") return each.kind === "start" || isSetback(each);
    if (each.process === owner || !each.partitions.some((partition) => partitions.includes(partition))) return false;
    owner = each.process;
    return true;
  });
  // The error that ends the story, such as the expulsion that a rejected commit reveals, comes after the last step.
  const last = steps.at(-1);
  const sequel = last && all.slice(all.indexOf(last) + 1).find((each) => actorOf(each) === actorOf(last));
  return [...steps, ...interruptions, ...(sequel !== undefined && isSetback(sequel) ? [sequel] : [])];
}

/** Adds the work just before and after each fault and before a fatal error, and everything that went wrong. */
function aroundFaults(run: Run, all: readonly Activity[], faults: readonly Activity[]): Activity[] {
  const workOf = (activities: readonly Activity[], actor: string | undefined) =>
    activities.filter((each) => WORK.has(each.kind) && (actor === undefined || actorOf(each) === actor));
  const context = faults.flatMap((fault) => {
    const actor = fault.kind === "fault" && "process" in fault.fault ? fault.fault.process : undefined;
    const at = all.indexOf(fault);
    return [...workOf(all.slice(0, at), actor).slice(-CONTEXT), ...workOf(all.slice(at), actor).slice(0, CONTEXT)];
  });
  const culprit = culpritOf(run, all);
  const ending = culprit !== undefined || faults.length === 0 ? workOf(all, culprit).slice(-2 * CONTEXT) : [];
  const missing = all.find((each) => isMissingFromLog(each, run));
  return [...context, ...ending, ...(missing === undefined ? [] : [missing]), ...all.filter(isSetback)];
}

function isSetback(activity: Activity): boolean {
  return activity.kind === "expelled" || (activity.kind === "exit" && activity.exit.kind !== "killed");
}

/** Returns the process that ended the run. */
function culpritOf({ failure }: Run, all: readonly Activity[]): string | undefined {
  if (failure?.kind !== "process" && failure?.kind !== "escape") return undefined;
  const exit = all.findLast(({ kind }) => kind === "exit");
  return exit && actorOf(exit);
}

/** Describes the processes that have stopped working, with the last output of the first of them. */
function processRemarks(run: Run, all: readonly Activity[]): string[] {
  const remarks = new Map<string, string>();
  for (const [name, own] of groupBy(all, actorOf)) {
    const exits = own.flatMap((each) => (each.kind === "exit" && each.exit.kind !== "killed" ? [each] : []));
    const last = exits.at(-1);
    if (last?.exit.kind === "exited" && last.exit.code === 0) {
      // A producer that has sent its records is expected to exit.
      if (own.some(({ kind }) => kind === "produce") && !own.some(({ kind }) => kind === "position")) continue;
      remarks.set(name, `${name} exited with code 0 at ${timeText(last.atMs)}, so it was not restarted.`);
    } else if (last !== undefined && exits.length > 2) {
      remarks.set(name, `${name} failed ${counted(exits.length, "time")}. The last time, it ${exitText(last.exit)}.`);
    }
  }
  const name = culpritOf(run, all) ?? [...remarks.keys()][0] ?? stalledProcess(run, all);
  const output = all.flatMap((each) => (each.kind === "output" && each.process === name ? [each] : []));
  const lines = output.slice(-OUTPUT_LINES).flatMap(({ atMs, text }) =>
    linesOf(text)
      .slice(0, 1)
      .map((line) => `  ${timeText(atMs).padStart(9)}  ${clipped(line, 200)}`),
  );
  return [...[...remarks.values()].slice(0, 3), ...(lines.length > 0 ? [`Last output of ${name}:`, ...lines] : [])];
}

/** If a group is lagging, the last message of a client that has given up usually gives the reason. */
function stalledProcess({ failure, contents }: Run, all: readonly Activity[]): string | undefined {
  const isLagging = contents?.groups.some(({ partitions }) => partitions.some(({ lag }) => lag > 0));
  const last = all.findLast(({ kind }) => kind === "output");
  return last && (isLagging || failure?.kind === "limit") ? actorOf(last) : undefined;
}
