/** Explains how a process reacted to a fault. These findings need no record to follow, so they apply to any check. */
import type { Effect } from "../journal.ts";
import type { Activity } from "./activity.ts";
import {
  type Call,
  type CallIdentity,
  endpointOf,
  type Finding,
  hasFailed,
  identityOf,
  isCall,
  isWrite,
} from "./calls.ts";
import { retriedWrites } from "./repeated-writes.ts";
import { timeText } from "./text.ts";

/** Time that the write which a pause has held up takes to arrive. */
const ARRIVAL_MS = 50;
/** Writes that are closer together likely belong to one record. */
const SAME_RECORD_MS = 100;

export function faultEffects(all: readonly Activity[]): Finding[] {
  return all.flatMap((entry, at) => {
    if (entry.kind !== "fault" || entry.phase !== "begins" || !("effects" in entry.fault)) return [];
    const { kind, process, durationMs } = entry.fault;
    const later = all.slice(at + 1);
    const own = later.filter((each) => "process" in each && each.process === process);
    if (kind === "processPauses") return staleWrite(own, entry.atMs + durationMs, all.slice(0, at), later) ?? [];
    if (kind === "processCrashes") return interruptedWork(process, entry.before, all.slice(0, at), later);
    if (kind === "processTerminations" || kind === "lostResponses") return [];
    const calls = own.filter(isCall).filter((each) => (each.kind === "http") === kind.startsWith("http"));
    const call = calls.find((each) => hasFailed(each) || each.response === "lost");
    if (call === undefined) return [];
    // A client that gives up on a slow call loses its response too.
    if (kind.endsWith("Delays")) return hasFailed(call) ? [] : [retriedWrites(call, all)];
    return [kind.endsWith("LostResponses") ? retriedWrites(call, all) : ignoredFailure(call, own, all)];
  });
}

function staleWrite(
  own: readonly Activity[],
  endMs: number,
  earlier: readonly Activity[],
  later: readonly Activity[],
): Finding | undefined {
  const write = own.filter(isWrite).find((each) => each.atMs >= endMs);
  if (write === undefined || write.atMs > endMs + ARRIVAL_MS) return undefined;
  const { process } = write;
  const owned = earlier.filter((each) => each.kind === "assignment").findLast((each) => each.process === process);
  const takeover = later
    .filter((each) => each.kind === "assignment")
    .find(
      (each) =>
        each.process !== process &&
        each.group === owned?.group &&
        each.partitions.some((one) => owned.partitions.includes(one)),
    );
  if (takeover === undefined) return undefined;
  const newer = later.filter(
    (each) => isWrite(each) && each.process === takeover.process && each.atMs > takeover.atMs && each.atMs < endMs,
  );
  const subject = subjectOf(write);
  const overwritten = newer.findLast((each) => subjectOf(each) === subject && !(isCall(each) && hasFailed(each)));
  if (overwritten === undefined) return { activities: [takeover, write] };
  return {
    activities: [takeover, overwritten, write],
    remark:
      `${process} wrote at ${timeText(write.atMs)}, directly after its pause, although ` +
      `${takeover.process} had taken over and had written at ${timeText(overwritten.atMs)}.`,
  };
}

/** The key that a write most likely changes, or the write itself if it shows none. */
function subjectOf(write: Activity): unknown {
  if (write.kind === "query") return write.parameters.length > 0 ? `${write.sql} ${write.parameters[0]}` : write;
  if (write.kind === "http") return write.method === "POST" ? `${write.url} ${write.body}` : write.url;
  return write.kind === "store" && write.writes[0]?.[0];
}

/** Shows how far a process had come when it crashed. */
function interruptedWork(
  process: string,
  next: Effect | undefined,
  earlier: readonly Activity[],
  later: readonly Activity[],
): Finding[] {
  const write = recentWrite(process, earlier, earlier.at(-1)?.atMs ?? 0);
  if (write === undefined) return [];
  const isSkipped = next?.kind === "query" && !includesCall(later, { ...next.statement, kind: "query" });
  const remark =
    isSkipped && mayBeMarker(write, next.statement.sql) && isRedelivered(process, earlier, later)
      ? skippedText(write, "that the crash prevented")
      : undefined;
  return [{ activities: [write], remark }];
}

function ignoredFailure(call: Call, own: readonly Activity[], all: readonly Activity[]): Finding {
  const earlier = all.slice(0, all.indexOf(call));
  const later = all.slice(all.indexOf(call) + 1);
  if (includesCall(later, call)) return { activities: [call] };
  // A generated id differs between attempts too, so the same statement just after the failure may be a retry.
  const sequel = own
    .slice(own.indexOf(call) + 1)
    .find((each) => each.kind === "commit" || (isCall(each) && endpointOf(each) === endpointOf(call)));
  if (sequel !== undefined && isCall(sequel) && repeatsNewValue(sequel, call, earlier)) return { activities: [call] };
  const failed = `that failed at ${timeText(call.atMs)}`;
  if (isRedelivered(call.process, earlier, later)) {
    const write = recentWrite(call.process, earlier, call.atMs);
    return write !== undefined && mayBeMarker(write, endpointOf(call))
      ? { activities: [write, call], remark: skippedText(write, failed) }
      : { activities: [call] };
  }
  const next = own
    .slice(own.indexOf(call))
    .find(({ kind }) => ["exit", "leave", "commit", "acknowledge"].includes(kind));
  if (next === undefined || next.kind === "exit" || next.kind === "leave") return { activities: [call] };
  const what = call.kind === "query" ? "statement" : "request";
  const remark = (ending: string): string =>
    `${call.process} never repeated the ${what} ${failed} with the same values${ending}.`;
  return hasUncommittedRecords(call.process, earlier)
    ? { activities: [call, next], remark: remark(`, and committed an offset at ${timeText(next.atMs)}`) }
    : { activities: [call], remark: remark("") };
}

/** False if a process can only be doing background work. */
function hasUncommittedRecords(process: string, earlier: readonly Activity[]): boolean {
  const ends = new Map<string, number>();
  for (const each of earlier) {
    if (each.kind === "fetch" && each.process === process) ends.set(each.partition, each.last);
    if (each.kind === "commit" && each.offset > (ends.get(each.partition) ?? -1)) ends.delete(each.partition);
  }
  return ends.size > 0;
}

function recentWrite(process: string, earlier: readonly Activity[], nowMs: number): Call | undefined {
  return earlier
    .filter(isCall)
    .findLast((each) => each.process === process && each.isWrite && each.atMs > nowMs - SAME_RECORD_MS);
}

/** Whether a write took effect on its own, and is another step than the one that followed it. */
function mayBeMarker(write: Call, nextEndpoint: string): boolean {
  const isAlone = write.kind === "query" && !write.isInTransaction && !/^(COMMIT|ROLLBACK)$/.test(write.result ?? "");
  return isAlone && !hasFailed(write) && endpointOf(write) !== nextEndpoint;
}

function skippedText(write: Call, which: string): string {
  return (
    `The write at ${timeText(write.atMs)} took effect outside a transaction. Records were delivered again, but the ` +
    `call ${which} was never made with the same values.`
  );
}

/** Whether one of the records that a process fetched last is fetched again. */
function isRedelivered(process: string, earlier: readonly Activity[], later: readonly Activity[]): boolean {
  const fetches = earlier.filter((each) => each.kind === "fetch").filter((each) => each.process === process);
  const ends = new Map(fetches.map(({ partition, last }) => [partition, last]));
  return later.some((each) => each.kind === "fetch" && each.first <= (ends.get(each.partition) ?? -1));
}

function includesCall(activities: readonly Activity[], call: CallIdentity): boolean {
  const identity = identityOf(call);
  return activities.some((each) => isCall(each) && identityOf(each) === identity);
}

/** Returns the words of the parameters or the body, each with its position. */
function valuesOf(call: Call): string[] {
  const words = (call.kind === "query" ? call.parameters.join(" ") : call.body).match(/[\w-]+/g) ?? [];
  return words.map((word, index) => `${index} ${word}`);
}

/** Whether a sequel has a value that `call` was the first to send to its endpoint, such as the id of its record. */
function repeatsNewValue(sequel: Call, call: Call, earlier: readonly Activity[]): boolean {
  const fresh = new Set(valuesOf(call));
  for (const each of earlier.filter(isCall)) {
    if (endpointOf(each) === endpointOf(call)) for (const value of valuesOf(each)) fresh.delete(value);
  }
  return valuesOf(sequel).some((value) => fresh.has(value));
}
