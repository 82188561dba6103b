/** Finds writes that took effect twice with the same values. Whether they are idempotent is unknown. */
import { transactionCommandOf } from "../postgres/sql-text.ts";
import type { Activity } from "./activity.ts";
import { offsetsText } from "./activity-text.ts";
import {
  type Call,
  endpointOf,
  type Finding,
  hasFailed,
  identityOf,
  isCall,
  isStored,
  transactionEnd,
} from "./calls.ts";
import { listText, timeText } from "./text.ts";

type Fetch = Extract<Activity, { kind: "fetch" }>;
type Repetition = readonly [first: Call, again: Call];

const REPETITIONS_MAX = 3;
/** Each one takes a pass over the run, and a handler that keeps failing causes thousands. */
const REDELIVERIES_MAX = 20;
const LIMITATION = "The simulator cannot tell whether this repetition is harmless.";

/** @param call A call whose response was lost. */
export function retriedWrites(call: Call, all: readonly Activity[]): Finding {
  if (hasFailed(call)) return { activities: [call] };
  const at = all.indexOf(call);
  const parts = all
    .slice(0, at)
    .filter(isCall)
    .filter((each) => each.isWrite && transactionEnd(each, all) === call);
  const repetitions = repetitionsOf([...parts, call], all.slice(at + 1), all);
  if (repetitions.length === 0) return { activities: [...parts, call] };
  return {
    activities: [call, ...repetitions.flat()],
    remark: `${subjectOf(repetitions)} took effect although ${call.process} got an error, ${againText(repetitions)}. ${LIMITATION}`,
  };
}

/** Returns at most one finding, for the first redelivery after which a write was repeated. */
export function redeliveredWrites(all: readonly Activity[]): Finding[] {
  const fetches = all.filter((each) => each.kind === "fetch");
  // Different services may read the same partition.
  const groups = Map.groupBy(fetches, ({ process, partition }) => `${serviceOf(process)} ${partition}`);
  const redeliveries = [...groups.values()]
    .flatMap((own) => own.slice(1).map((again, index) => [own[index]!, again] as const))
    .filter(([first, again]) => again.first <= first.last);
  for (const [first, again] of redeliveries.slice(0, REDELIVERIES_MAX)) {
    const finding = repeatedAfter(first, again, all);
    if (finding !== undefined) return [finding];
  }
  return [];
}

function repeatedAfter(first: Fetch, again: Fetch, all: readonly Activity[]): Finding | undefined {
  const start = all.indexOf(first);
  const at = all.indexOf(again);
  const callsOf = ({ process }: Fetch, activities: readonly Activity[]): Call[] =>
    activities.filter(isCall).filter((each) => each.process === process);
  const repetitions = repetitionsOf(callsOf(first, all.slice(start, at)), callsOf(again, all.slice(at)), all);
  if (repetitions.length === 0) return undefined;
  return {
    activities: [first, again, ...repetitions.flat()],
    remark: `${subjectOf(repetitions)} took effect before the redelivery of ${offsetsText(again)}, ${againText(repetitions)}. ${LIMITATION}`,
  };
}

/** Returns one repetition per statement or URL. */
function repetitionsOf(earlier: readonly Call[], later: readonly Activity[], all: readonly Activity[]): Repetition[] {
  const tookEffect = (call: Call): boolean => mayChange(call) && (call.kind === "http" || isStored(call, all));
  const candidates = Map.groupBy(later.filter(isCall).filter(tookEffect), identityOf);
  const found = new Map<string, Repetition>();
  for (const first of earlier.filter(tookEffect)) {
    if (found.has(endpointOf(first))) continue;
    const again = candidates.get(identityOf(first))?.find((each) => !isNextPoll(first, each));
    if (again !== undefined) found.set(endpointOf(first), [first, again]);
    if (found.size === REPETITIONS_MAX) break;
  }
  return [...found.values()];
}

function mayChange(call: Call): boolean {
  const isCommit = call.kind === "query" && transactionCommandOf(call.sql) === "commit";
  // Many services run `CREATE TABLE IF NOT EXISTS` at every start.
  const isMigration = call.kind === "query" && /^(CREATE|ALTER|DROP)\b/.test(call.result ?? "");
  return call.isWrite && !hasFailed(call) && !isCommit && !isMigration;
}

/** A polling `DELETE … RETURNING` has the same text every time. It repeats a write only if it returns the same rows. */
function isNextPoll(first: Call, again: Call): boolean {
  if (first.kind !== "query" || again.kind !== "query") return false;
  return first.result?.startsWith("DELETE") === true && first.digest !== again.digest;
}

function subjectOf(repetitions: readonly Repetition[]): string {
  const times = listText(repetitions.map(([first]) => timeText(first.atMs)));
  return `The ${repetitions.length === 1 ? "write" : "writes"} at ${times}`;
}

function againText(repetitions: readonly Repetition[]): string {
  const times = listText(repetitions.map(([, again]) => timeText(again.atMs)));
  return `and ${repetitions.length === 1 ? "was" : "were"} sent again at ${times}`;
}

/** Removes the number of the instance. */
export function serviceOf(process: string): string {
  return process.replace(/-\d+$/, "");
}
