import { randomUUID } from "node:crypto";
import { timeText } from "@chronik/backup";
import { applyConfigs, type Cluster, topicExists, withRetries } from "@chronik/client";
import { counted } from "@chronik/common";
import { formatBytes } from "@chronik/diagnostics";
import { type RequestInputOf, type ResponseOf, ZERO_UUID } from "@chronik/kafka-protocol";
import {
  DELETION_PROTECTION,
  describeTopicRestore,
  restoreTopic as restoreTopicApi,
} from "@chronik/kafka-protocol/internal";
import { type ConfirmFlags, confirm } from "../confirm.ts";
import { DRY_RUN } from "../destructive-change.ts";
import { type Output, printOutcome } from "../output.ts";
import { type CommandFlags, withCluster } from "../with-cluster.ts";
import type { PointFlags } from "./backup-commands.ts";
import { pollBackup, requestBackup } from "./backup-request.ts";
import type { Copy } from "./merge/copies.ts";
import { type MergeResult, mergeQueue } from "./merge/merge-queue.ts";
import { occasionalNotes } from "./progress.ts";

export interface RestoreTopicFlags extends CommandFlags, ConfirmFlags, PointFlags {
  readonly topic: string;
  readonly as?: string;
  readonly recordsOnly?: true;
  readonly config: readonly { readonly name: string; readonly value: string }[];
}

const RETENTION_LIMITS = ["retention.ms", "retention.bytes"];

const UNPROTECTED = { name: DELETION_PROTECTION, value: "false" };
const LISTED_IDS_MAX = 100;
const REPEAT = "repeat each drain, and each removal by an id such as 0:3";

/** The restore of one topic. */
interface Planned {
  readonly request: RequestInputOf<typeof restoreTopicApi> & { readonly topic: string; readonly name: string };
  readonly plan: ResponseOf<typeof restoreTopicApi>;
}

interface Restore {
  /** The topics that the cluster has to restore. The requested one is first, if it is among them. */
  readonly parts: readonly Planned[];
  readonly copies: readonly Copy[];
  /** Those that belong to no part. */
  readonly warnings: readonly string[];
}

/**
 * `chronik restore --topic`. The cluster restores the topics, and continues if the command is interrupted. The command
 * itself merges those of a re-created queue.
 */
export function restoreTopic(flags: RestoreTopicFlags, output: Output): Promise<number> {
  return withCluster(flags, async (cluster) => {
    const restore = await planRestore(cluster, flags);
    const { parts, copies } = restore;
    const [main, ...companions] = parts;
    const lines = describeRestore(flags, restore);
    const fields = {
      ...(main ? fieldsOf(main) : { topic: flags.topic }),
      ...(companions.length > 0 && { companions: companions.map(fieldsOf) }),
      warnings: [...(main?.plan.warnings ?? []), ...restore.warnings],
    };
    if (flags.dryRun) {
      printOutcome(output, flags, [...lines, DRY_RUN], { ...fields, result: "wouldRestore" });
      return 0;
    }
    if (!flags.json) for (const line of lines) output.line(line);
    output.flush?.();
    const names = parts.filter((part) => !isCopy(restore, part)).map(({ request }) => request.name);
    const question =
      copies.length > 0
        ? `Add the deleted jobs to the queue ${flags.topic}?`
        : `Create ${names.length === 1 ? "topic" : "topics"} ${names.join(", ")} from the backup?`;
    await confirm(question, flags, { proceedsInScripts: true });
    // The topic itself is last, so that its name is still free if an interrupted command has to be repeated.
    const started = new Map<Planned, string>();
    for (const each of main ? [...companions, main] : []) {
      const request = { ...each.request, atMs: each.plan.timeMs, dryRun: false };
      started.set(each, (await requestBackup(cluster, restoreTopicApi, request)).topicId);
    }
    for (const [{ request, plan }, topicId] of started)
      await awaitRestore(cluster, request.name, topicId, plan.partitions);
    const done = names.map((each) => `restored topic ${each}`);
    if (main && main.plan.groupCount < 0)
      done.push("Committed offsets are not restored; set them with chronik groups reset.");
    const merged = copies.length > 0 ? await mergeCopies(cluster, flags, copies) : undefined;
    if (merged) done.push(...mergeLines(flags.topic, merged));
    printOutcome(output, flags, done, { ...fields, result: "restored", ...(merged && { merged }) });
    return 0;
  });
}

async function planRestore(cluster: Cluster, flags: RestoreTopicFlags): Promise<Restore> {
  const { topic, as: name = topic, at: atMs, allowPartial, recordsOnly, config: configs } = flags;
  const planOf = async (wanted: Planned["request"]): Promise<Planned> => {
    const request = { ...wanted, id: randomUUID(), allowPartial };
    return { request, plan: await requestBackup(cluster, restoreTopicApi, { ...request, dryRun: true }) };
  };
  const first = await planOf({ topic, name, atMs, recordsOnly, configs, merges: true });
  const { companions, queueExists, warnings } = first.plan;
  const copies = name === topic ? companions.filter((each) => each.name !== each.topic) : [];
  const parts = queueExists ? [] : [first];
  // The plan's warnings advise these, also for a companion. Unlike other settings, they cannot harm one.
  const keeping = configs.filter(({ name, value }) => RETENTION_LIMITS.includes(name) && value === "-1");
  for (const companion of companions) {
    if (!copies.includes(companion)) parts.push(await planOf({ ...companion, configs: keeping }));
    // An interrupted command has left the copy that exists.
    else if (!(await topicExists(cluster, companion.name))) {
      const { request, plan } = await planOf({ ...companion, configs: [...keeping, UNPROTECTED] });
      // The others concern a queue that stays under another name.
      const own = plan.warnings.filter((text) => !text.includes(companion.name));
      parts.push({ request, plan: { ...plan, warnings: own } });
    }
  }
  return { parts, copies, warnings: queueExists ? warnings : [] };
}

async function mergeCopies(cluster: Cluster, flags: RestoreTopicFlags, copies: readonly Copy[]): Promise<MergeResult> {
  for (const { name } of copies) await awaitRestore(cluster, name, ZERO_UUID, null);
  await withRetries(() => applyConfigs(cluster, { type: "topic", name: flags.topic }, flags.config));
  return mergeQueue(cluster, flags.topic, copies);
}

function isCopy({ copies }: Restore, { request }: Planned): boolean {
  return copies.some(({ name }) => name === request.name);
}

function describeRestore({ topic }: RestoreTopicFlags, { parts, copies, warnings }: Restore): string[] {
  const [main, ...companions] = parts;
  return [
    ...(main ? [`Restore point: ${timeText(main.plan.timeMs)}`, ...planLines(main, "Topic")] : []),
    ...companions.flatMap((each) => planLines(each, "Also topic")),
    ...copies.map((copy) => `${copy.topic} was re-created, so ${copy.name} is merged into it, and then deleted`),
    ...companions.flatMap((each) => warningLines(each, ` for ${each.request.topic}`)),
    ...(main ? warningLines(main) : []),
    ...warnings.map((text) => `Warning: ${text}`),
    ...(copies.length > 0 ? [`Warning: a job of ${topic} can return although it was removed since; ${REPEAT}`] : []),
  ];
}

function mergeLines(queue: string, merged: MergeResult): string[] {
  const { waitingJobs, scheduledJobs, deadLetters, outcomes, idPrefix, superseded, warnings } = merged;
  const listed = superseded.slice(0, LISTED_IDS_MAX);
  const counts = [
    counted(waitingJobs, "waiting job"),
    counted(scheduledJobs, "scheduled job"),
    counted(deadLetters, "dead letter"),
    counted(outcomes, "outcome"),
  ];
  return [
    `merged into ${queue}: ${counts.join(", ")}`,
    ...(idPrefix === null ? [] : [`A restored job with an id such as 0:3 now has the id ${idPrefix}0:3.`]),
    ...listed.map((key) => `left out ${key}, which the new queue has already received or canceled`),
    ...(superseded.length > listed.length ? [`left out ${superseded.length - listed.length} more`] : []),
    ...warnings.map((text) => `Warning: ${text}`),
  ];
}

async function awaitRestore(cluster: Cluster, name: string, topicId: string, partitions: number | null): Promise<void> {
  const report = occasionalNotes();
  await pollBackup(cluster, describeTopicRestore, { name, topicId }, ({ isDone, finished, restoredBytes, problem }) => {
    const count = `${partitions === null ? "" : `${finished.length} of `}${counted(partitions ?? finished.length, "partition")}`;
    const state = `restored ${count} of ${name}, ${formatBytes(restoredBytes)}`;
    if (!isDone) report(problem === null ? state : `${state}; retrying: ${problem}`);
    return isDone;
  });
}

function planLines({ request: { topic, name }, plan }: Planned, title: string): string[] {
  const { partitions, offsets, dataBytes, groups, groupCount } = plan;
  const unlisted = groupCount - groups.length;
  return [
    `${title} ${topic}${name === topic ? "" : `, as ${name}`}: ${counted(partitions, "partition")}, ` +
      `${counted(offsets, "offset")}, about ${formatBytes(dataBytes)}`,
    ...groups.map(({ groupId, isShareGroup, partitions, configs }) => {
      const progress = `${isShareGroup ? "progress" : "offsets"} in ${counted(partitions, "partition")}`;
      const parts = [...(partitions > 0 ? [progress] : []), ...configs];
      return `  ${isShareGroup ? "share group" : "group"} ${groupId}: ${parts.join(", ")}`;
    }),
    ...(unlisted > 0 ? [`  ${counted(unlisted, "further group")}`] : []),
  ];
}

function warningLines({ plan: { gaps, warnings } }: Planned, subject = ""): string[] {
  return [...gaps.map((gap) => `the restore point is partial: ${gap}`), ...warnings].map(
    (text) => `Warning${subject}: ${text}`,
  );
}

function fieldsOf({ request: { topic, name }, plan }: Planned): object {
  const { timeMs, partitions, offsets, dataBytes: bytes, gaps, warnings, groupCount } = plan;
  const groups = plan.groups.map(({ groupId, isShareGroup, partitions, configs }) => {
    return { group: groupId, type: isShareGroup ? "share" : "consumer", partitions, configs };
  });
  const fields = { time: timeText(timeMs), topic, name, partitions, offsets, bytes, gaps, warnings };
  return groupCount < 0 ? fields : { ...fields, groupCount, groups };
}
