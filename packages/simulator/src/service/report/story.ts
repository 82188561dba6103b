/** Selects the few activities that explain a failure. */
import { CheckError } from "../checks.ts";
import { lockWaitText } from "../postgres/wait.ts";
import { REQUEST_SENDER } from "../requests.ts";
import type { Run } from "../run.ts";
import type { Activity } from "./activity.ts";
import { activityText, actorOf, DATABASE_WAIT_MS_MIN } from "./activity-text.ts";
import { type Finding, isCall } from "./calls.ts";
import { clientBugs, clientLoop } from "./client-bugs.ts";
import { faultEffects } from "./fault-effects.ts";
import { isMissingFromLog, type RecordStory, recordStory } from "./record-story.ts";
import { redeliveredWrites, serviceOf } from "./repeated-writes.ts";
import { finishedProcesses, lastOutput, loggedError, stopsOf } from "./stopped.ts";
import { durationText, timeText } from "./text.ts";

export interface Story {
  readonly title: string;
  /** In time order. */
  readonly activities: readonly Activity[];
  /** Lines that follow the activities. */
  readonly remarks: readonly string[];
}

const LINES_MAX = 20;
const MARK_DISTANCE_MS = 1000;
const UNIQUE_VIOLATION = "23505";
/** Number of activities that are shown on each side of a fault, if there is no record to follow. */
const CONTEXT = 3;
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
  const evidence = CheckError.evidenceOf(cause);
  const record = evidence && recordStory(run, all, evidence);
  const faults = all.filter((each) => each.kind === "fault" && each.phase === "begins");
  const isFollowed = record !== undefined && (record.activities.size > 0 || record.partitions.length > 0);
  const details = isFollowed ? aroundRecord(record, all) : aroundFaults(run, all, faults);
  // A bug of the client matters only if it lost the record that the check misses.
  const [bug] = clientBugs(run, all).filter(({ send }) =>
    record === undefined ? run.failure?.kind === "check" : evidence?.problem === "lost" && record.activities.has(send),
  );
  const isAboutRecord = ({ activities }: Finding) =>
    record === undefined || activities.some((each) => record.activities.has(each));
  const effects = faultEffects(all).map(
    (each): Finding => (isAboutRecord(each) ? each : { activities: each.activities }),
  );
  const isUnexplained = run.failure?.kind === "check" && record === undefined && !effects.some(({ remark }) => remark);
  const repeated = isUnexplained ? redeliveredWrites(all) : [];
  const findings = [...(bug === undefined ? [] : [bug]), ...effects, ...repeated, ...databaseWait(run, all)];
  const found = findings.flatMap(({ activities }) => activities);
  const chosen = new Set([...faults, ...details, ...found, all.find(({ kind }) => kind === "undecodable")]);
  const activities = all.filter((each) => chosen.has(each));
  const stops = stopsOf(run, all, activities);
  const witness = run.failure?.kind === "process" ? culpritOf(run, all) : stops[0]?.process;
  const output = lastOutput(all, witness ?? stalledProcess(run, all, activities), stops[0]?.atMs);
  return {
    title: isFollowed ? `What happened to ${record.subject}` : "What happened",
    activities,
    remarks: [
      ...(record?.conclusion === undefined ? [] : [record.conclusion]),
      ...new Set(findings.flatMap(({ remark }) => remark ?? [])),
      ...(run.lockWait === undefined ? [] : [lockWaitText(run.lockWait)]),
      ...(run.sharingWarning === undefined ? [] : [run.sharingWarning]),
      ...clientLoop(run),
      ...missedHeartbeats(run, activities),
      ...stops.slice(0, 3).map(({ remark }) => remark),
      ...(output.length > 0 ? output : loggedError(all, activities)),
    ],
  };
}

/** Formats the activities as a table, in which an activity that repeats appears only once. */
export function storyLines({ activities }: Story, run: Run): string[] {
  const repeats = Map.groupBy(activities, repeatKeyOf);
  const width = Math.max(...new Set(activities.map((each) => actorOf(each).length)));
  const lines = activities.flatMap((each) => {
    const same = repeats.get(repeatKeyOf(each))!;
    const isCollapsed = same.length > 3;
    if (isCollapsed && each !== same[0]) return [];
    const more = isCollapsed ? ` (${same.length} times until ${timeText(same.at(-1)!.atMs)})` : "";
    const missing = isMissingFromLog(each, run) ? "; the broker acknowledges it, but the check did not find it" : "";
    return [
      `${timeText(each.atMs).padStart(9)}  ${actorOf(each).padEnd(width)}  ${activityText(each)}${missing}${more}`,
    ];
  });
  if (lines.length <= LINES_MAX) return lines;
  const omitted = `${"...".padStart(9)}  ${lines.length - LINES_MAX + 1} more in the timeline`;
  return [...lines.slice(0, LINES_MAX - 5), omitted, ...lines.slice(-4)];
}

/** Ignores what varies between the rounds of a loop: the end of a fetch, output offsets, and numbers in errors. */
function repeatKeyOf(activity: Activity): string {
  const text = activityText(activity);
  if (activity.kind === "fetch") return `${activity.process} ${text.replace(/\.\.\d+$/, "")}`;
  if (activity.kind === "produce") return `${activity.process} ${text.replace(/@[\d.]+/, "")}`;
  return `${actorOf(activity)} ${isSetback(activity) ? text.replace(/[\d.]+/g, "") : text}`;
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
  return [
    ...steps,
    ...interruptions,
    ...firstSqlError(between.filter((each) => actors.has(actorOf(each)))),
    ...(sequel !== undefined && isSetback(sequel) ? [sequel] : []),
    ...outboxMark(steps, all),
  ];
}

/** An outbox relay marks its rows by their own ids, which do not name the record. Returns the write beside its send. */
function outboxMark(steps: readonly Activity[], all: readonly Activity[]): Activity[] {
  const send = steps.findLast((each) => each.kind === "produce");
  if (send === undefined || send.response === "received") return [];
  const distanceOf = ({ atMs }: Activity): number => Math.abs(atMs - send.atMs);
  return all
    .filter(
      (each) =>
        each.kind === "query" && each.process === send.process && /^(UPDATE|DELETE) [1-9]/.test(each.result ?? ""),
    )
    .filter((each) => distanceOf(each) < MARK_DISTANCE_MS)
    .sort((one, other) => distanceOf(one) - distanceOf(other))
    .slice(0, 1);
}

/**
 * A failed statement need not name a record or count as a write, for example if it could not be prepared. Unique
 * violations are omitted, because many services cause them on purpose.
 */
function firstSqlError(activities: readonly Activity[]): Activity[] {
  return activities
    .filter((each) => each.kind === "query" && each.error !== null && each.error.code !== UNIQUE_VIOLATION)
    .slice(0, 1);
}

/** Adds the work just before and after each fault and before a fatal error, and everything that went wrong. */
function aroundFaults(run: Run, all: readonly Activity[], faults: readonly Activity[]): Activity[] {
  const workOf = (activities: readonly Activity[], actor: string | undefined) =>
    activities.filter(
      (each) => (isCall(each) ? each.isWrite : WORK.has(each.kind)) && (actor === undefined || actorOf(each) === actor),
    );
  const context = faults.flatMap((fault) => {
    const actor = fault.kind === "fault" && "process" in fault.fault ? fault.fault.process : undefined;
    const at = all.indexOf(fault);
    const after = workOf(all.slice(at), actor);
    const fetch = after.find(({ kind }) => kind === "fetch");
    const writesOf = (work: readonly Activity[]) => work.filter(({ kind }) => kind !== "fetch");
    return [
      ...workOf(all.slice(0, at), actor).slice(-CONTEXT),
      ...writesOf(after).slice(0, CONTEXT - 1),
      // The next fetch often delivers the interrupted record again.
      ...(fetch === undefined
        ? []
        : [
            fetch,
            ...writesOf(after.slice(after.indexOf(fetch)))
              .filter(isCall)
              .slice(0, CONTEXT),
          ]),
    ];
  });
  const culprit = culpritOf(run, all);
  const ending = culprit !== undefined || faults.length === 0 ? workOf(all, culprit).slice(-CONTEXT) : [];
  const missing = all.find((each) => isMissingFromLog(each, run));
  return [
    ...context,
    ...ending,
    ...(missing === undefined ? [] : [missing]),
    ...firstSqlError(all),
    ...all.filter(isSetback),
  ];
}

function isSetback(activity: Activity): boolean {
  if (actorOf(activity) === REQUEST_SENDER) return false;
  if (activity.kind === "exit") return activity.exit.kind !== "killed" || activity.exit.cause !== undefined;
  return activity.kind === "expelled" || activity.kind === "leave";
}

/** Returns the process that ended the run. Others may have exited after it. */
function culpritOf({ failure }: Run, all: readonly Activity[]): string | undefined {
  if (failure?.kind !== "process" && failure?.kind !== "escape") return undefined;
  const isNamed = (name: string) => failure.message.startsWith(`process ${name} `);
  const last = all.findLast((each) => "process" in each && [each.process, serviceOf(each.process)].some(isNamed));
  return last && actorOf(last);
}

/** Rules out the faults as the cause of an expired session, unless one can have held up the heartbeats. */
function missedHeartbeats({ faults }: Run, story: readonly Activity[]): string[] {
  const expelled = story.find((each) => each.kind === "expelled" && each.silence !== null);
  if (expelled === undefined || faults.some(({ kind }) => kind !== "processCrashes")) return [];
  return ["No fault held up the heartbeats."];
}

/** Warns of the longest wait, which a real database might not have had. */
function databaseWait({ failure }: Run, all: readonly Activity[]): Finding[] {
  const [longest] = all.filter((each) => each.kind === "query").sort((one, other) => other.waitedMs - one.waitedMs);
  if (longest === undefined || longest.waitedMs < DATABASE_WAIT_MS_MIN || failure?.kind === "limit") return [];
  const remark =
    `Statements waited up to ${durationText(longest.waitedMs)} for other connections or the check, because the simulated database runs one ` +
    "transaction at a time. A real database does not have this limit.";
  return [{ activities: [longest], remark }];
}

/** If a group is lagging for no visible reason, the last messages of a client that has given up usually explain it. */
function stalledProcess(
  { failure, contents }: Run,
  all: readonly Activity[],
  story: readonly Activity[],
): string | undefined {
  if (story.some(({ kind }) => kind === "expelled" || kind === "position")) return undefined;
  const isLagging = contents?.groups.some(({ partitions }) => partitions.some(({ lag }) => lag > 0));
  const hasNotFetched =
    CheckError.evidenceOf(failure?.cause) !== undefined && !all.some(({ kind }) => kind === "fetch");
  const finished = finishedProcesses(all);
  const last = all.findLast((each) => each.kind === "output" && !finished.has(each.process));
  return last && (isLagging || hasNotFetched || failure?.kind === "limit") ? actorOf(last) : undefined;
}
