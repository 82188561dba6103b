/** Follows the inputs that a failed check is about through a run. */
import { counted } from "@chronik/common";
import { type Evidence, isEntry, isRecord, locationOf } from "../checks.ts";
import type { Run } from "../run.ts";
import type { TopicRecord } from "../types.ts";
import type { Activity, SentRecord } from "./activity.ts";
import { actorOf } from "./activity-text.ts";
import { hasFailed, isCall, isStored, isWrite, type Produce, transactionEnd } from "./calls.ts";
import { belongsToOthers, isNumeric, mayMention, mentions, mentionsGenerated } from "./mentions.ts";
import { timeText } from "./text.ts";

/** Time within which a record that only the leader has acknowledged becomes visible to consumers. */
const REPLICATION_MS = 1000;

/** What happened to one input. */
interface Trail {
  readonly input: TopicRecord;
  readonly fetches: Activity[];
  /** After each fetch, the commits or acknowledgments that cover the input, up to the first that takes effect. */
  readonly commits: Activity[];
  /** The first time that a process starts reading after the input. */
  skip?: Activity;
}

export interface RecordStory {
  /** Such as `orders-1@17`. */
  readonly subject: string;
  readonly partitions: readonly string[];
  readonly activities: ReadonlySet<Activity>;
  /** What the activities and the check show. It states no cause, because the code of the service is unknown. */
  readonly conclusion: string | undefined;
}

/** Computed once per topic, because a run can have many thousands of sends. */
const logsByContent = new WeakMap<readonly TopicRecord[], ReadonlyMap<string, readonly TopicRecord[]>>();

/** Returns undefined if the evidence names no record. */
export function recordStory(run: Run, all: readonly Activity[], evidence: Evidence): RecordStory | undefined {
  const records = evidence.inputs.filter(isRecord);
  if (records.length < evidence.inputs.length) return idStory(all, evidence);
  const sources = all.filter((each) => each.kind === "produce" && records.some((input) => writes(each, input)));
  const results = withoutOthers(
    all.filter((each) => !sources.includes(each) && isResult(each, evidence)),
    evidence,
  );
  const trails =
    evidence.problem === "lagging"
      ? stuckTrail(run, all, evidence)
      : records.map((input) => withoutIdleFetches(trailOf(input, all), results));
  const inputs = trails.map(({ input }) => input);
  const subjects = inputs.length > 0 ? inputs : evidence.outputs;
  if (subjects.length === 0) return undefined;
  const steps = [...sources, ...results, ...trails.flatMap(({ fetches, commits }) => [...fetches, ...commits])];
  const skips = evidence.problem === "duplicated" ? [] : trails.flatMap(({ skip }) => skip ?? []);
  // A parameter that equals a numeric id may be another record's amount, so no conclusion rests on it.
  const isAmbiguous = evidence.ids?.some(isNumeric);
  const certain = results.filter((each) => !(isAmbiguous && each.kind === "query" && each.parameters.length > 1));
  return {
    subject: subjects.map(locationOf).join(" and "),
    partitions: inputs.map(partitionOf),
    activities: new Set([...steps, ...skips, ...steps.flatMap((step) => transactionEnd(step, all) ?? [])]),
    conclusion:
      trails.length === 1 ? conclusionOf(evidence, trails[0]!, certain, { run, all }) : lateRetry(evidence, certain),
  };
}

/** Follows an input that is not a record, such as a row or a request. Only its id connects it with the run. */
function idStory(all: readonly Activity[], evidence: Evidence): RecordStory {
  const id = evidence.ids![0]!;
  const steps = withoutOthers(
    all.filter((each) => mentionsGenerated(each, id) || isResult(each, evidence)),
    evidence,
  );
  const candidates = all.filter((each) => steps.includes(each) || mayMention(each, id));
  let conclusion: string | undefined;
  if (candidates.length === 0) conclusion = `No statement, HTTP request, store write or sent record mentions ${id}.`;
  else if (evidence.problem === "lost" && !candidates.some(({ kind }) => kind === "produce")) {
    const sends = all.filter((each) => each.kind === "produce");
    if (sends.some((send) => topicOf(send) === evidence.destination)) conclusion = `No sent record mentions ${id}.`;
  }
  return {
    subject: `input ${id}`,
    partitions: [],
    activities: new Set([...steps, ...steps.flatMap((step) => transactionEnd(step, all) ?? [])]),
    conclusion,
  };
}

/** Drops the writes that match a numeric id, but are evidently about another input. A batch may be about both. */
function withoutOthers(steps: Activity[], { ids = [], inputs, allInputs = [] }: Evidence): Activity[] {
  if (!ids.some(isNumeric)) return steps;
  const isForeign = belongsToOthers(inputs, allInputs);
  return steps.filter((each) => (each.kind === "produce" && each.records.length > 1) || !isForeign(each));
}

/**
 * Whether the broker had acknowledged a send before the topics were read, and its records were not at their offsets.
 */
export function isMissingFromLog(activity: Activity, run: Run): boolean {
  if (activity.kind !== "produce" || activity.offset === null || activity.isTransactional) return false;
  // A run that is aborted can continue for long after the last check.
  if (run.contents === null || (activity.respondedAtMs ?? Infinity) > run.readAtMs - REPLICATION_MS) return false;
  return !isInLog(activity, run);
}

/** Whether the check found any record of a send. */
export function isInLog(send: Produce, { contents }: Run): boolean {
  const log = contents?.topics.get(topicOf(send)) ?? [];
  const byContent = logsByContent.getOrInsertComputed(log, () => Map.groupBy(log, contentOf));
  return [...new Set(send.records.map(contentOf))].some((content) =>
    byContent.get(content)?.some((record) => writes(send, record)),
  );
}

function topicOf({ partition }: Produce): string {
  return partition.replace(/-\d+$/, "");
}

function contentOf({ key, value }: SentRecord): string {
  return `${key} ${value}`;
}

/** Of the first uncommitted records of the partitions, follows the one that was fetched most often. */
function stuckTrail({ contents }: Run, all: readonly Activity[], { group }: Evidence): Trail[] {
  const trails = (group?.partitions ?? []).flatMap(({ topic, partition, committed, lag }) => {
    const records = lag > 0 ? contents?.topics.get(topic) : [];
    const input = records?.find((record) => record.partition === partition && record.offset >= (committed ?? 0));
    return input === undefined ? [] : [trailOf(input, all, group?.id)];
  });
  return trails.sort((one, other) => other.fetches.length - one.fetches.length).slice(0, 1);
}

/** Drops the first fetches if nothing came of them, as when a rebalance moved the partition before it was processed. */
function withoutIdleFetches(trail: Trail, results: readonly Activity[]): Trail {
  const [first] = [...results, ...trail.commits].sort((one, other) => one.atMs - other.atMs);
  if (first === undefined) return trail;
  const start = trail.fetches.findLastIndex((fetch) => fetch.atMs <= first.atMs && actorOf(fetch) === actorOf(first));
  return { ...trail, fetches: trail.fetches.slice(Math.max(0, start)) };
}

/** @param group If given, the processes that use only other groups are ignored. */
function trailOf(input: TopicRecord, all: readonly Activity[], group?: string): Trail {
  const trail: Trail = { input, fetches: [], commits: [] };
  const members = new Set(all.flatMap((each) => ("group" in each && each.group === group ? [each.process] : [])));
  /** The processes that have fetched the input, and have not committed it since. */
  const holders = new Set<string>();
  for (const each of all) {
    if (each.kind === "exit") holders.delete(each.process);
    if (!("partition" in each) || each.partition !== partitionOf(input)) continue;
    if (members.size > 0 && !members.has(each.process)) continue;
    const covers = "first" in each && each.first <= input.offset && input.offset <= each.last;
    if (each.kind === "fetch" && covers) {
      trail.fetches.push(each);
      holders.add(each.process);
    } else if ((each.kind === "acknowledge" && covers) || (each.kind === "commit" && each.offset > input.offset)) {
      if (!holders.has(each.process)) continue;
      trail.commits.push(each);
      if (each.error === null && each.response !== "none") holders.delete(each.process);
    } else if (each.kind === "position" && each.offset > input.offset) {
      trail.skip ??= each;
    }
  }
  return trail;
}

/** Whether an activity wrote one of the outputs, or anything else that mentions the id of an input. */
function isResult(activity: Activity, { outputs, ids = [] }: Pick<Evidence, "outputs" | "ids">): boolean {
  if (activity.kind !== "produce" && !isWrite(activity)) return false;
  const wrote = (output: object): boolean => {
    if (activity.kind === "produce") return isRecord(output) && writes(activity, output);
    return activity.kind === "store" && isEntry(output) && activity.writes.some(([key]) => key === output.key);
  };
  return outputs.some(wrote) || ids.some((id) => mentions(activity, id));
}

/** Describes two swapped inputs if the later one was written between a failed write of the earlier one and the next. */
function lateRetry({ ids = [], inputs }: Evidence, results: readonly Activity[]): string | undefined {
  const [[first] = [], [overtaking] = []] = ids.map((id) => results.filter((each) => mentions(each, id)));
  if (first === undefined || overtaking === undefined || !isUnsuccessful(first)) return undefined;
  const retry = results.find((each) => mentions(each, ids[0]!) && !isUnsuccessful(each));
  if (retry === undefined || results.indexOf(retry) <= results.indexOf(overtaking)) return undefined;
  const [earlier, later] = inputs.map(locationOf);
  return `The first attempt for ${earlier} failed, and ${later} was processed before the retry.`;
}

function isUnsuccessful(write: Activity): boolean {
  if (write.kind === "produce") return write.error !== null || write.response === "none";
  return isCall(write) && hasFailed(write);
}

/** Whether a send wrote the record. Without an offset in the response, the contents decide. */
function writes({ partition, offset, records }: Produce, record: TopicRecord): boolean {
  const candidates = offset === null ? records : [records[record.offset - offset]];
  return (
    candidates.some((sent) => sent?.key === record.key && sent.value === record.value) &&
    partition === partitionOf(record)
  );
}

interface History {
  readonly run: Run;
  readonly all: readonly Activity[];
}

function conclusionOf(
  evidence: Evidence,
  trail: Trail,
  results: readonly Activity[],
  history: History,
): string | undefined {
  if (trail.fetches.length === 0) return neverFetchedText(trail, history);
  if (evidence.problem === "duplicated") return duplicateText(trail, results);
  if (evidence.problem === "lost") return lossText(evidence, trail, results, history);
  return `${deliveriesText(trail)}, and ${commitText(trail)}.`;
}

function neverFetchedText({ input, skip }: Trail, { run, all }: History): string {
  const text = `No process ever fetched ${locationOf(input)}.`;
  if (skip?.kind !== "position") return text + subscriptions(run, input);
  const start = `${skip.process} started reading ${skip.partition} at offset ${skip.offset}.`;
  return `${text} ${uncommittedSkipText(skip, all) ?? start}`;
}

/** Describes a consumer that started after an input although nothing had been committed for its partition. */
function uncommittedSkipText(skip: Activity | undefined, all: readonly Activity[]): string | undefined {
  if (skip?.kind !== "position") return undefined;
  const earlier = all.slice(0, all.indexOf(skip));
  const commits = earlier.filter((each) => each.kind === "commit").filter((each) => each.partition === skip.partition);
  // A commit without a response may have taken effect.
  if (commits.some(({ error }) => error === null)) return undefined;
  return (
    `${skip.process} started reading ${skip.partition} at offset ${skip.offset}, before any commit. ` +
    "To read the earlier records, a consumer must ask for the earliest offset."
  );
}

function duplicateText(trail: Trail, results: readonly Activity[]): string | undefined {
  const lastMs = trail.fetches.at(-1)!.atMs;
  if (trail.fetches.length > 1 && lastMs > (results[0]?.atMs ?? 0)) {
    const wasCommitted = trail.commits.some((each) => each.atMs <= lastMs && isAccepted(each));
    return `${deliveriesText(trail)}.${wasCommitted ? "" : " No commit of it was acknowledged before the last delivery."}`;
  }
  const [first, ...later] = results.filter((each) => each.kind === "produce");
  if (first === undefined || (first.error === null && first.response === "received")) return undefined;
  const sent = new Set(first.records.map(contentOf));
  const again = later.find(
    (each) => topicOf(each) === topicOf(first) && each.records.some((record) => sent.has(contentOf(record))),
  );
  if (again === undefined) return undefined;
  const text =
    `${first.process} got no acknowledgment for its send at ${timeText(first.atMs)}, and the same record was sent ` +
    `again at ${timeText(again.atMs)}.`;
  if (first.sequence === null) return `${text} The producer is not idempotent.`;
  return first.sequence === again.sequence ? text : `${text} It had a new producer id or sequence number.`;
}

function lossText(
  { destination, ids = [] }: Evidence,
  trail: Trail,
  results: readonly Activity[],
  { run, all }: History,
): string {
  const missing = results.find((each) => isMissingFromLog(each, run));
  if (missing?.kind === "produce") {
    const acks = missing.acks === -1 ? "all" : missing.acks;
    return `The send at ${timeText(missing.atMs)} was acknowledged with acks=${acks}, but the check did not find it in ${missing.partition}.`;
  }
  const finding =
    destination === undefined
      ? "The check found no output for any input."
      : `The check found no output for it in ${destination}.`;
  const stored = results.findLast((each) => each.atMs > trail.fetches[0]!.atMs && isStored(each, all));
  const write =
    stored === undefined
      ? ""
      : ` ${actorOf(stored)} made the last write to the ${stored.kind === "store" ? "store" : "database"} that mentions ` +
        `${ids[0]}, at ${timeText(stored.atMs)}.`;
  const skip = uncommittedSkipText(trail.skip, all);
  return `${deliveriesText(trail)}, and ${commitText(trail)}. ${finding}${write}${skip === undefined ? "" : ` ${skip}`}`;
}

function deliveriesText({ input, fetches }: Trail): string {
  return `${locationOf(input)} was delivered ${["once", "twice"][fetches.length - 1] ?? counted(fetches.length, "time")}`;
}

function commitText({ commits }: Trail): string {
  const commit = commits.find(isAccepted);
  if (commit === undefined) {
    if (commits.length === 0) return "no process tried to commit it";
    const isUnanswered = commits.some((each) => "response" in each && each.response === "none");
    return isUnanswered
      ? "a commit of it got no response, but may have taken effect"
      : "no commit of it was acknowledged";
  }
  const verb = commit.kind === "acknowledge" ? "acknowledged" : "committed";
  const scope = commit.kind === "commit" && commit.isTransactional ? " in a transaction" : "";
  return `${actorOf(commit)} ${verb} it${scope} at ${timeText(commit.atMs)}`;
}

function isAccepted(commit: Activity): boolean {
  return (
    (commit.kind === "commit" || commit.kind === "acknowledge") && commit.error === null && commit.response !== "none"
  );
}

/** Returns a sentence if the groups subscribe only to other topics, as after a typo. */
function subscriptions({ contents }: Run, input: TopicRecord): string {
  const topics = new Set(contents?.groups.flatMap(({ partitions }) => partitions.map(({ topic }) => topic)));
  if (topics.size === 0 || topics.has(input.topic)) return "";
  return ` No group subscribes to ${input.topic}, only to ${[...topics].join(", ")}.`;
}

function partitionOf({ topic, partition }: TopicRecord): string {
  return `${topic}-${partition}`;
}
