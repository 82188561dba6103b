/** Follows the records that a failed check is about through a run. */
import { groupBy } from "@chronik/common";
import { type Evidence, isEntry, isRecord, locationOf } from "../checks.ts";
import type { Run } from "../run.ts";
import type { TopicRecord } from "../types.ts";
import type { Activity, SentRecord } from "./activity.ts";
import { actorOf } from "./activity-text.ts";
import { hasFailed, isCall, isStored, type Produce, transactionEnd } from "./calls.ts";

/** More deliveries than the faults of a run can explain. */
const RETRIED_FETCHES = 6;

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
  /** What the activities show, in one sentence. */
  readonly conclusion: string | undefined;
}

/** Computed once per topic, because a run can have many thousands of sends. */
const logsByContent = new WeakMap<readonly TopicRecord[], ReadonlyMap<string, readonly TopicRecord[]>>();

/** Returns undefined if the evidence names no record. */
export function recordStory(run: Run, all: readonly Activity[], evidence: Evidence): RecordStory | undefined {
  const sources = all.filter((each) => each.kind === "produce" && evidence.inputs.some((input) => writes(each, input)));
  const results = all.filter((each) => !sources.includes(each) && isResult(each, evidence));
  const trails =
    evidence.problem === "lagging"
      ? stuckTrail(run, all, evidence)
      : evidence.inputs.map((input) => withoutIdleFetches(trailOf(input, all), results));
  const inputs = trails.map(({ input }) => input);
  const subjects = inputs.length > 0 ? inputs : evidence.outputs;
  if (subjects.length === 0) return undefined;
  const steps = [...sources, ...results, ...trails.flatMap(({ fetches, commits }) => [...fetches, ...commits])];
  const skips = evidence.problem === "duplicated" ? [] : trails.flatMap(({ skip }) => skip ?? []);
  // A parameter that equals a numeric id may be another record's amount, so no conclusion rests on it.
  const isNumeric = evidence.ids?.some((id) => !Number.isNaN(Number(id)));
  const certain = results.filter((each) => !(isNumeric && each.kind === "query" && each.parameters.length > 1));
  return {
    subject: subjects.map(locationOf).join(" and "),
    partitions: inputs.map(partitionOf),
    activities: new Set([...steps, ...skips, ...steps.flatMap((step) => transactionEnd(step, all) ?? [])]),
    conclusion:
      trails.length === 1 ? conclusionOf(evidence, trails[0]!, certain, { run, all }) : lateRetry(evidence, certain),
  };
}

/** Whether the broker acknowledged a send whose records the check did not find at their offsets. */
export function isMissingFromLog(activity: Activity, run: Run): boolean {
  const { contents, simulatedMs } = run;
  if (activity.kind !== "produce" || activity.offset === null || activity.isTransactional) return false;
  // The topics were read shortly before the end.
  if (contents === null || activity.atMs > simulatedMs - 1000) return false;
  return !isInLog(activity, run);
}

/** Whether the check found any record of a send. */
export function isInLog(send: Produce, { contents }: Run): boolean {
  const log = contents?.topics.get(send.partition.replace(/-\d+$/, "")) ?? [];
  if (!logsByContent.has(log)) logsByContent.set(log, groupBy(log, contentOf));
  const byContent = logsByContent.get(log)!;
  return [...new Set(send.records.map(contentOf))].some((content) =>
    byContent.get(content)?.some((record) => writes(send, record)),
  );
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
  const mentions = ({ key, value }: SentRecord) =>
    // In a value, a bare number is more likely an amount than an id.
    ids.some((id) => hasWord(key, id) || (Number.isNaN(Number(id)) && hasWord(value, id)));
  if (activity.kind === "store") {
    const isOutput = (key: string) => outputs.some((output) => isEntry(output) && output.key === key);
    return activity.writes.some(([key]) => isOutput(key) || mentions({ key, value: null }));
  }
  if (activity.kind === "http") return activity.isWrite && mentions({ key: activity.url, value: activity.body });
  if (activity.kind === "query") {
    const { sql, parameters, returned, isWrite } = activity;
    const value = [sql, ...parameters, ...returned].join(" ");
    return isWrite && (mentions({ key: null, value }) || ids.some((id) => parameters.includes(id)));
  }
  if (activity.kind !== "produce") return false;
  return outputs.some((output) => isRecord(output) && writes(activity, output)) || activity.records.some(mentions);
}

/** Explains two swapped inputs if the first attempt for the earlier one failed. */
function lateRetry({ ids = [], inputs }: Evidence, results: readonly Activity[]): string | undefined {
  const first = results.find((each) => isResult(each, { outputs: [], ids: ids.slice(0, 1) }));
  const isFailed =
    first?.kind === "produce"
      ? first.error !== null || first.response === "none"
      : first && isCall(first) && hasFailed(first);
  if (!isFailed) return undefined;
  const [earlier, later] = inputs.map(locationOf);
  return `The first attempt for ${earlier} failed, and ${later} was processed before the retry. Finish the retries of a record before the next one.`;
}

function hasWord(text: string | null, word: string): boolean {
  const parts = text === null || word === "" ? [] : text.split(word);
  return parts.some((after, index) => index > 0 && !/[a-z\d]$/i.test(parts[index - 1]!) && !/^[a-z\d]/i.test(after));
}

/** Whether a send wrote the record. Without an offset in the response, the contents decide. */
function writes({ partition, offset, records }: Produce, record: TopicRecord): boolean {
  const candidates = offset === null ? records : [records[record.offset - offset]];
  return (
    candidates.some((sent) => sent?.key === record.key && sent.value === record.value) &&
    partition === partitionOf(record)
  );
}

function conclusionOf(
  { problem, destination }: Evidence,
  trail: Trail,
  results: readonly Activity[],
  { run, all }: { readonly run: Run; readonly all: readonly Activity[] },
): string | undefined {
  const { input, fetches, commits, skip } = trail;
  const name = locationOf(input);
  const output = destination === undefined ? "its output" : `its output in ${destination}`;
  const sends = results.filter((each) => each.kind === "produce");
  if (fetches.length === 0) {
    if (skip === undefined) return `No process ever fetched ${name}.${subscriptions(run, input)}`;
    return (
      `No process ever fetched ${name}. A group without a committed offset starts at the end of the log, unless the ` +
      "consumer asks for the earliest offset."
    );
  }
  const deliveries = `${name} was delivered ${["once", "twice"][fetches.length - 1] ?? `${fetches.length} times`}`;
  const isRetried =
    fetches.length > RETRIED_FETCHES && commits.length === 0 && !all.some(({ kind }) => kind === "expelled");
  const retried = isRetried ? " The handler probably throws; the client's log shows the error." : "";
  if (problem === "lagging") {
    return `${deliveries}, and ${commits.length === 0 ? "no process tried to commit it" : "no commit took effect"}.${retried}`;
  }
  if (problem === "duplicated") {
    const firstWrite = results[0]?.atMs ?? 0;
    const isRedelivered = fetches.length > 1 && fetches.at(-1)!.atMs > firstWrite;
    if (isRedelivered) return `${deliveries}, because its offset was not committed in time, and was processed again.`;
    if (sends.length < 2 || (sends[0]!.error === null && sends[0]!.response === "received")) return undefined;
    return sends[0]!.sequence === null
      ? "The first send reached the log, and so did its retry, because the producer is not idempotent."
      : "The first send reached the log, and so did its retry, which had a new producer id or sequence number.";
  }
  if (sends.some((send) => isMissingFromLog(send, run))) {
    const { acks } = sends[0]!;
    return `The output was acknowledged with acks=${acks}, but is not in the log.${acks === 1 ? " Use acks=all." : ""}`;
  }
  if (results.some((each) => each.kind === "produce" && each.isTransactional)) return undefined;
  if (destination === undefined && results.some((each) => !isCall(each) || isStored(each, all))) {
    const hasFailedCall = all.some((each) => isCall(each) && hasFailed(each));
    if (hasFailedCall)
      return "The check found no output for any input. Review the failed calls, and the check's arguments.";
    return "The check found no output for any input, although the service wrote results. Review the check's arguments.";
  }
  const consumers = new Set(fetches.map(actorOf));
  const handlers = new Set(all.flatMap((each) => (each.kind === "http" ? new URL(each.url).host : [])));
  const relay = results.find(
    (each) => each.atMs > fetches[0]!.atMs && !consumers.has(actorOf(each)) && !handlers.has(actorOf(each)),
  );
  if (relay !== undefined) return `${actorOf(relay)} took over the result of ${name}, but ${output} was never written.`;
  const stored = results.find(
    (each) => each.atMs > fetches[0]!.atMs && consumers.has(actorOf(each)) && isStored(each, all),
  );
  const target = stored?.kind === "store" ? "store" : "database";
  if (stored !== undefined && fetches.at(-1)!.atMs > stored.atMs) {
    return `${name} updated the ${target} and was delivered again, but ${output} was never written.`;
  }
  if (commits.length === 0)
    return `${deliveries}, but ${output} was never written, and it was not committed.${retried}`;
  if (stored !== undefined && stored.atMs < commits[0]!.atMs) {
    return `${name} updated the ${target} and was committed, but ${output} was never written.`;
  }
  return `${name} was committed although ${output} had not been written, so it was not delivered again.`;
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
