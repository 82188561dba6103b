import { randomUUID } from "node:crypto";
import { timeText } from "@chronik/backup";
import type { Cluster } from "@chronik/client";
import { counted } from "@chronik/common";
import { formatBytes } from "@chronik/diagnostics";
import type { RequestInputOf, ResponseOf } from "@chronik/kafka-protocol";
import { describeTopicRestore, restoreTopic as restoreTopicApi } from "@chronik/kafka-protocol/internal";
import { type ConfirmFlags, confirm } from "../confirm.ts";
import { DRY_RUN } from "../destructive-change.ts";
import { type Output, printOutcome } from "../output.ts";
import { type CommandFlags, withCluster } from "../with-cluster.ts";
import type { PointFlags } from "./backup-commands.ts";
import { pollBackup, requestBackup } from "./backup-request.ts";
import { occasionalNotes } from "./progress.ts";

export interface RestoreTopicFlags extends CommandFlags, ConfirmFlags, PointFlags {
  readonly topic: string;
  readonly as?: string;
  readonly recordsOnly?: true;
  readonly config: readonly { readonly name: string; readonly value: string }[];
}

const RETENTION_LIMITS = ["retention.ms", "retention.bytes"];

/** The restore of one topic. */
interface Planned {
  readonly request: RequestInputOf<typeof restoreTopicApi> & { readonly topic: string; readonly name: string };
  readonly plan: ResponseOf<typeof restoreTopicApi>;
}

/** `chronik restore --topic`. The cluster does the work, and continues if the command is interrupted. */
export function restoreTopic(flags: RestoreTopicFlags, output: Output): Promise<number> {
  return withCluster(flags, async (cluster) => {
    const { topic, as: name = topic, at: atMs, allowPartial, recordsOnly, config: configs } = flags;
    const planOf = async (wanted: Planned["request"]): Promise<Planned> => {
      const request = { ...wanted, id: randomUUID(), allowPartial };
      return { request, plan: await requestBackup(cluster, restoreTopicApi, { ...request, dryRun: true }) };
    };
    const main = await planOf({ topic, name, atMs, recordsOnly, configs });
    const companions: Planned[] = [];
    // The plan's warnings advise these, also for a companion. Unlike other settings, they cannot harm one.
    const keeping = configs.filter(({ name, value }) => RETENTION_LIMITS.includes(name) && value === "-1");
    for (const companion of main.plan.companions) companions.push(await planOf({ ...companion, configs: keeping }));
    const lines = [
      `Restore point: ${timeText(main.plan.timeMs)}`,
      ...planLines(main, "Topic"),
      ...companions.flatMap((each) => planLines(each, "Also topic")),
      ...companions.flatMap((each) => warningLines(each, ` for ${each.request.topic}`)),
      ...warningLines(main),
    ];
    const fields = { ...fieldsOf(main), ...(companions.length > 0 && { companions: companions.map(fieldsOf) }) };
    if (flags.dryRun) {
      printOutcome(output, flags, [...lines, DRY_RUN], { ...fields, result: "wouldRestore" });
      return 0;
    }
    if (!flags.json) for (const line of lines) output.line(line);
    output.flush?.();
    const names = [main, ...companions].map(({ request }) => request.name);
    const question = `Create ${names.length === 1 ? "topic" : "topics"} ${names.join(", ")} from the backup?`;
    await confirm(question, flags, { proceedsInScripts: true });
    const start = ({ request, plan }: Planned) =>
      requestBackup(cluster, restoreTopicApi, { ...request, atMs: plan.timeMs, dryRun: false });
    // The topic itself is last, so that its name is still free if an interrupted command has to be repeated.
    const started = new Map<Planned, string>();
    for (const each of [...companions, main]) started.set(each, (await start(each)).topicId);
    for (const [each, topicId] of started) await awaitRestore(cluster, each, topicId);
    const done = names.map((each) => `restored topic ${each}`);
    if (main.plan.groupCount < 0) done.push("Committed offsets are not restored; set them with chronik groups reset.");
    printOutcome(output, flags, done, { ...fields, result: "restored" });
    return 0;
  });
}

async function awaitRestore(cluster: Cluster, { request: { name }, plan }: Planned, topicId: string): Promise<void> {
  const report = occasionalNotes();
  await pollBackup(cluster, describeTopicRestore, { name, topicId }, ({ isDone, finished, restoredBytes, problem }) => {
    const count = `${finished.length} of ${counted(plan.partitions, "partition")}`;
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
